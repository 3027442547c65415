package dev.inorder.flowtypes;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import dev.inorder.types.Registration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
type: string | pattern: "(?=a)" | 11 | (?=
type: string | pattern: "(?i)a" | 11 | inline flags
type: string | pattern: "((a{999}[(]){999}){999}" | 11 | repetitions
type: string | $ref: "other.json" | 11 | remote $ref
type: string | $ref: "#/$defs/none" | 11 | /$defs/none
type: string | $ref: "#/properties/by" | 11 | cycle
type: string | minimum: 1e999999999 | 11 | 400 digits
type: string | enum: &a [*a] | 11 | no complete anchor
""")
  void faultNamesLineAndCause(String right, String wrong, int line, String cause) {
    assertThatThrownBy(() -> parse(DOOR.replace(right, wrong)))
        .isInstanceOf(InvalidFlowType.class)
        .hasMessageStartingWith("line " + line + ": ")
        .hasMessageContaining(cause);
  }

  @Test
  void sizeDepthAndAliasesAreLimited() {
    var doubling =
        IntStream.range(0, 24)
            .mapToObj(i -> "a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i + 1, i))
            .collect(joining("", "a0: &a0 x\n", ""));
    assertThatThrownBy(() -> parse(doubling)).hasMessageContaining("65536 bytes");
    assertThatThrownBy(() -> parse(DOOR + "#".repeat(65_536))).hasMessageContaining("65536 bytes");
    assertThatThrownBy(() -> parse("a: " + "[".repeat(60_000))).hasMessageContaining("32 levels");
  }

  @Test
  void encodingsAndJsonGiveTheSameDefinition() {
    var json = parse(DOOR).json();
    assertThat(
            List.of(
                parse("\uFEFF" + DOOR.replace("\n", "\r\n")),
                parse("---\n" + DOOR),
                FlowType.parse(DOOR.getBytes(UTF_16)),
                parse(json),
                parse(json.replace("{", "{\n\t")),
                FlowType.ofStored(json)))
        .extracting(FlowType::json)
        .containsOnly(json);
  }

  @Test
  void folderLoadsEveryExtensionAndNamesAFaultyFile(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("a.yml"), "type: a");
    Files.writeString(folder.resolve("b.JSON"), "{\"type\":\"b\"}");
    Files.writeString(folder.resolve("._a.yml"), "junk");
    Files.writeString(folder.resolve("README.md"), "junk");
    assertThat(FlowFiles.readAll(folder).values())
        .extracting(FlowType::name)
        .containsExactly("a", "b");
    var third = Files.writeString(folder.resolve("c.yaml"), "type: c\nstate: {}");
    assertThatThrownBy(() -> FlowFiles.readAll(folder))
        .hasMessageStartingWith(third + ":2: unknown key");
    Files.writeString(third, "type: a");
    assertThatThrownBy(() -> FlowFiles.readAll(folder)).hasMessageContainingAll("c.yaml", "a.yml");
  }

  @Test
  void shippedDefinitionsLoad() {
    assertThat(FlowFiles.readAll(Path.of("../../flows")).values())
        .extracting(FlowType::name)
        .contains("agent_run", "order");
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
          closed: shut | '' | SUBSET | transition closed from state open
closed: shut | slammed: shut | INCOMPATIBLE | closed from state open is removed
closed: shut | closed: gone | INCOMPATIBLE | from "shut" to "gone"
final: true | on: { opened: open } | INCOMPATIBLE | state gone
initial: shut | initial: open | INCOMPATIBLE | initial state
type: string | type: number | INCOMPATIBLE | schema 1 of event opened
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
                .toList());
    assertThat(outcome.result()).isEqualTo(result);
    assertThat(outcome.detail()).contains(detail);
    assertThat(Registration.ofUnused(parse(DOOR), next).isRefused()).isFalse();
  }
}
