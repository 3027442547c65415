package dev.inorder.flowtypes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.inorder.event.Data;
import dev.inorder.event.Kind;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
"""
^(?!-)[0-9.]+$ ; 1.5 ; -1
^(?!^[-+.]*$)[+-]?0*\\d*\\.?\\d*$ ; -1.5 ; +.
^(?!^[-+.]*$)[+-]?0*(?:\\d{0,3}|(?=[\\d.]{1,6}0*$)\\d{0,3}\\.\\d{0,2}0*)$ ; 123.45 ; 1.234
^(?=.*[a-z])(?=.*\\d).{3,}$ ; é1a ; abc
^(?!a)b|a$ ; aa ; ac
^\\p{Letter}\\p{Script=Greek}$ ; aα ; aa
^\\u{1F600}\\ud83d\\ude00$ ; 😀😀 ; 😀
^[^\\ud800-\\udbff\\udc00-\\udfff]$ ; 😀 ; ab
^[^]\\cJ?$ ; a ; ab
""")
  void patternsOfGeneratorsDecide(String pattern, String valid, String invalid) {
    assertThat(matches(type(pattern), valid)).isTrue();
    assertThat(matches(type(pattern), invalid)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
"""
(?<!a)b ; lookbehind
(a)\\1 ; backreference
(?<a>.)\\k<a> ; backreference
(?>a) ; atomic group
a++ ; possessive
a\\Z ; write $
\\p{Emoji} ; Unicode property
a{1001} ; maxLength
(a ; missing closing )
""")
  void refusedPatternNamesItsPlaceAndConstruct(String pattern, String construct) {
    assertThatThrownBy(() -> type(pattern))
        .hasMessageContainingAll("/events/e/1/properties/v/pattern", construct);
    assertThatThrownBy(() ->
            PayloadSchemaTest.faults(
                "{ additionalProperties: false, patternProperties: { '%s': {} } }"
                    .formatted(pattern),
                "1"))
        .hasMessageContainingAll("/patternProperties/" + pattern, construct);
  }

  @Test
  void lookaheadAtEveryPositionReadsTheTextOnce() {
    var type = type("^(?:(?=(a+)+$)a)+$");
    assertThat(matches(type, "a".repeat(200_000))).isTrue();
    assertThat(matches(type, "a".repeat(200_000) + "!")).isFalse();
  }

  @Test
  void randomLookaheadsAgreeWithABacktrackingEngine() {
    var random = new Random(7);
    for (int i = 0; i < 400; i++) {
      var pattern =
          part(random, 2)
              + (random.nextBoolean() ? "(?=" : "(?!")
              + part(random, 3)
              + ")"
              + part(random, 2);
      var type = type(pattern);
      for (int j = 0; j < 20; j++) {
        var text =
            random
                .ints(random.nextInt(7), 0, 3)
                .mapToObj(c -> "ab-".substring(c, c + 1))
                .collect(joining());
        assertThat(matches(type, text))
            .as("%s on %s", pattern, text)
            .isEqualTo(Pattern.compile(pattern).matcher(text).find());
      }
    }
  }

  private static String part(Random random, int depth) {
    var leaves = List.of("a", "b", ".", "[^a]", "^", "$", "\\b", "\\B", "\\x2d", "");
    var forms =
        List.of(
            "%s%s",
            "(?:%s|%s)",
            "(a%s)*%s",
            "(?:%s.)+?%s",
            "(b%s){1,2}%s",
            "(.%s){2,}%s",
            "(%s)?%s",
            "(?!%s)%s",
            "(?=%s|%s)");
    return depth == 0 || random.nextInt(4) == 0
        ? leaves.get(random.nextInt(leaves.size()))
        : forms
            .get(random.nextInt(forms.size()))
            .formatted(part(random, depth - 1), part(random, depth - 1));
  }

  private static FlowType type(String pattern) {
    return DefinitionTest.parse(
        "type: t\nevents: { e: { 1: { properties: { v: { pattern: '%s' } } } } }"
            .formatted(pattern));
  }

  private static boolean matches(FlowType type, String text) {
    return type.validate(new Kind("t.e"), 1, Data.of("{\"v\":" + new TextNode(text) + "}"))
        .faults()
        .isEmpty();
  }
}
