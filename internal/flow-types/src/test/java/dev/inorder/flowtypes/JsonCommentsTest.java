package dev.inorder.flowtypes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.types.FlowType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCommentsTest {
  @Test
  void commentsAndTrailingCommasDoNotChangeADefinition() {
    var commented =
        """
        /* A door's "life".
           It has two lines. */
        { // It's "type": first.
        \t"type": /**/ "door",// {
          // "initial": "open",
          "events": { "shut": { "1": { "enum": [{}, ], "title": "a \\" // b /* c */", "minimum": 1/* one */, }, }, },
        } // The end.\
        """;
    var plain =
        """
        {"type":"door","events":{"shut":{"1":{"enum":[{}],"title":"a \\" // b /* c */","minimum":1}}}}\
        """;

    assertThat(parse(commented).json()).isEqualTo(parse(plain).json()).contains("// b /* c */");
    assertThat(parse(commented.replace("\n", "\r\n")).json()).isEqualTo(parse(plain).json());
  }

  @Test
  void yamlInFlowStyleKeepsItsSlashes() {
    var type = parse("{type: t, events: {e: {1: {title: http://a//b, description: 'c // d'}}}}");

    assertThat(type.json()).contains("http://a//b", "c // d");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"type": "t"~/* open~}                    | 3 | end-of-input in a comment
          {"type": "t",~"events": {}                | 2 | expected close marker for Object;
          {"type":~t}                               | 2 | is read as JSON
          {"type": "t",~"type": "u"}                | 2 | is given twice
          {"type": "t"}~{}                          | 2 | a second document
          /*~*/ {"type": "t",~"typo": 1}            | 3 | unknown key "typo"
          type: t~// states: none                   | 2 | this comment is read as a key
          {"type": "t",~"//": "a note"}             | 2 | this comment is read as a key
          {"type": ["t"]}                           | 1 | type must be followed by a name, but is a list
          {"type": "t",~"events": 1}                | 2 | events must be a mapping of keys to values, but is a number
          {type: t, states: {a: {final: "true"}}}   | 1 | final must be true or false, but is a string
          """)
  void faultNamesItsCauseAndLine(String text, int line, String cause) {
    assertThatThrownBy(() -> parse(text.replace('~', '\n')))
        .hasMessageContainingAll("line " + line, cause);
  }

  private static FlowType parse(String text) {
    return FlowType.parse(text.getBytes(UTF_8));
  }
}
