package dev.inorder.flowtypes;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import dev.inorder.types.Registration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionTest {
  static final String DOOR =
"""
type: door
initial: shut
states:
  shut: { on: { opened: open, removed: gone } }
  open: { on: { closed: shut } }
  gone: { final: true }
events:
  opened:
    1:
      properties:
        by: { type: string }
""";

  static FlowType parse(String text) {
    return FlowType.parse(text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
initial: | inital: | 2 | unknown key "inital"
final: | finale: | 6 | unknown key "finale"
final: true | final: yes | 6 | true or false
final: true | final: true, on: { x: shut } | 6 | cannot have transitions
closed: shut | closed: shot | 5 | unknown state "shot"
closed: shut | closed: shut, closed: open | 5 | given twice
closed: shut | was closed: shut | 5 | event name
closed: shut | closed: ] | 5 | syntax error
initial: shut | initial: x | 2 | unknown state "x"
removed: gone | removed: open | 6 | "gone" is unreachable
opened: open | pushed: open | 8 | not used by any transition
type: door | type: a.b | 1 | 1 to 64 characters
closed: shut | door.closed: shut | 5 | without its type
          type: string | type: [string, null] | 11 | must be quoted
          type: string | enum: [01234] | 11 | leading zero
          1: | v1: | 9 | not a schema version
type: string | type: strng | 11 | invalid schema
type: string | minLenght: 1 | 11 | unknown keyword "minLenght"
type: string | $defs: { a: { typ: x } } | 11 | unknown keyword "typ"
type: string | pattern: "(?i)a" | 11 | inline flags
type: string | pattern: "((a{999}[(]){999}){999}" | 11 | repetitions
type: string | $ref: "other.json" | 11 | types register
type: string | $ref: "#/$defs/none" | 11 | /$defs/none
type: string | $ref: "#/properties/by" | 11 | cycle
type: string | minimum: 1e999999999 | 11 | 400 digits
type: string | required: true | 11 | beside properties
type: string | additionalProperties: no | 11 | write true or false
type: string | pattern: "^\\d+$" | 11 | single quotes
type: string | pattern: [a-z]+ | 11 | single quotes
type: string | items: !include a.json | 11 | !include
type: string | items: !custom { a: 1 } | 11 | !include
type: string | minimum: !!int x | 11 | does not fit its tag
type: string | <<: 1 | 11 | needs a mapping
type: string | "<<": {} | 11 | unknown keyword "<<"
type: string | items: | 11 | has no value
type: string | $ref: , title: a | 11 | starts with #
type: string | enum: [*] | 11 | quote text that starts with *
type: string | title: {{ name }} | 11 | template
type: string | enum: &a [*a] | 11 | no complete anchor
""")
  void faultNamesLineAndCause(String right, String wrong, int line, String cause) {
    assertThatThrownBy(() -> parse(DOOR.replace(right, wrong)))
        .isInstanceOf(InvalidFlowType.class)
        .hasMessageStartingWith("line " + line + ": ")
        .hasMessageContaining(cause);
  }

  @Test
  void sizeAndDepthAreLimited() {
    var doubling =
        IntStream.range(0, 24)
            .mapToObj(i -> "a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i + 1, i))
            .collect(joining("", "a0: &a0 x\n", ""));
    assertThatThrownBy(() -> parse(doubling)).hasMessageContaining("65536 bytes");
    assertThatThrownBy(() -> parse(DOOR + "#".repeat(65_536))).hasMessageContaining("65536 bytes");
    assertThatThrownBy(() -> parse("a: " + "[".repeat(60_000))).hasMessageContaining("32 levels");
  }

  @Test
  void utf16IsRefusedWithItsCause() {
    assertThatThrownBy(() -> FlowType.parse(DOOR.getBytes(UTF_16)))
        .hasMessage("line 1: the text is not valid UTF-8; save the file as UTF-8");
  }

  @Test
  void encodingsAndJsonGiveTheSameDefinition() {
    var json = parse(DOOR).json();
    assertThat(
            List.of(
                parse("\uFEFF" + DOOR.replace("\n", "\r\n")),
                parse("---\n" + DOOR),
                parse("---\n# empty\n---\n" + DOOR + "...\n---\n"),
                parse(
                    "x-text: &text !!map { type: !!str string }\n"
                        + DOOR.replace("{ type: string }", "*text")),
                parse(
                    "x-a: [&a { type: string }, &b { type: array }]\n"
                        + DOOR.replace("type: string", "<<: [*a, *b]")),
                parse(
                    "x-b: &b { type: array }\n"
                        + DOOR.replace("type: string", "type: string, <<: *b")),
                parse(json),
                parse(json.replace("{", "{\n\t")),
                FlowType.ofStored(json)))
        .extracting(FlowType::json)
        .containsOnly(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
closed: shut | closed:   shut | UNCHANGED | unchanged
closed: shut | closed: shut, removed: gone | UPDATED | updated
1: | 2: true~    1: | UPDATED | updated
events: | events:~  removed: { 1: {} } | UPDATED | updated
events: | events:~  closed: { 1: {} } | INCOMPATIBLE | closed gets its first schema
type: string | type: string, description: who | UPDATED | updated
closed: shut | '' | INCOMPATIBLE | transition closed from state open is removed; put back
closed: shut | slammed: shut | INCOMPATIBLE | closed from state open is removed
closed: shut | closed: gone | INCOMPATIBLE | from "shut" to "gone"
final: true | on: { opened: open } | INCOMPATIBLE | state gone
initial: shut | initial: open | INCOMPATIBLE | initial state
by: { | note: { type: string }~        by: { | UPDATED | updated
by: { type: string } | {} | INCOMPATIBLE | schema 1 of event opened is changed at #/properties/by
type: string | type: number | INCOMPATIBLE | schema 1 of event opened is changed at #/properties/by/type
events: | projection: merge~events: | INCOMPATIBLE | projection
""")
  void usedTypeAllowsOnlyAdditions(
      String before, String after, Registration.Result result, String detail) {
    var next = parse(DOOR.replace(before, after.replace('~', '\n')));
    var outcome =
        Registration.ofUsed(
            parse(DOOR),
            next,
            next.firstSchemasSince(parse(DOOR)).stream()
                .filter(kind -> !kind.name().equals("removed"))
                .toList(),
            () -> false);
    assertThat(outcome.result()).isEqualTo(result);
    assertThat(outcome.detail()).contains(detail);
    assertThat(Registration.ofUnused(parse(DOOR), next).isRefused()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
closed: shut | closed: shut, removed: gone | transition removed from state open
1: | 2: true~    1: | schema 2 of event opened
events: | events:~  removed: { 1: {} } | schema 1 of event removed
by: { | note: { type: string }~        by: { | schema 1 of event opened
""")
  void missingPartIsRefusedUnlessTheDefinitionIsAnOlderOne(
      String before, String after, String part) {
    var stored = parse(DOOR.replace(before, after.replace('~', '\n')));

    var edit = Registration.ofUsed(stored, parse(DOOR), List.of(), () -> false);
    var rollback = Registration.ofUsed(stored, parse(DOOR), List.of(), () -> true);

    assertThat(edit.result()).isEqualTo(Registration.Result.INCOMPATIBLE);
    assertThat(rollback.result()).isEqualTo(Registration.Result.SUBSET);
    assertThat(List.of(edit.detail(), rollback.detail())).allMatch(text -> text.contains(part));
  }

  @Test
  void storedJsonWithCharactersThatYamlEscapesIsReadBack() {
    var json =
        parse(DOOR.replace("type: string", "const: \"a\\x7F \\x85 \\u2028 \\uFFFE \\t😀\"")).json();
    assertThat(parse(json).json()).isEqualTo(json);
  }
}
