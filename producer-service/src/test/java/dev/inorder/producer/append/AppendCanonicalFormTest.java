package dev.inorder.producer.append;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.producer.append.AppendFixture.Call;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** SQL and Java write the same bytes for generated events, however those are spelled. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class AppendCanonicalFormTest {
  private static final long SEED = Long.getLong("inorder.seed", 35);
  private static final int EVENTS = Integer.getInteger("inorder.events", TestSize.of(600, 150));

  /** Where sort orders and escapes differ, and text that looks like an escape. */
  private static final List<String> CONTROLS =
      List.of("\0", "\1", "\2", "\b", "\t", "\n", "\f", "\r", "\037", "\177", "\u0085");

  private static final List<String> PRINTABLE =
      List.of(
          "a",
          "B",
          "aa",
          "1",
          " ",
          "!",
          "\"",
          "\\",
          "/",
          "'",
          "%s",
          ":",
          ",",
          "{",
          "u0000",
          "u0001",
          "\\u0000",
          "é",
          "订",
          "\u2028",
          "\ud7ff",
          "\ue000",
          "\uffff",
          "\ud800\udc00",
          "😀",
          "\udbff\udfff");

  private final Random random = new Random(SEED);

  @Test
  void sqlAndHttpStoreTheSameBodiesAndDigests(@TempDir Path folder) throws SQLException {
    try (var sql = new AppendFixture(folder);
        var http = new AppendFixture(folder)) {
      var flows = Stream.generate(() -> "f" + text(PRINTABLE)).limit(20).toList();
      for (int i = 0; i < EVENTS; i++) {
        var call =
            Call.of(pick(flows), "log.line")
                .id(i + "-" + text(PRINTABLE))
                .payload(object(names(), 4));
        assertThat(sql.bySql(call))
            .as("seed %d: %s", SEED, call)
            .matches("\\d+")
            .isEqualTo(http.byHttp(call));
      }

      var events = "SELECT body || history FROM outbox ORDER BY position";
      assertThat(sql.column(events)).hasSize(EVENTS).containsExactlyElementsOf(http.column(events));
      var states = "SELECT own::text FROM flow AS own ORDER BY flow_id";
      assertThat(sql.column(states)).isEqualTo(http.column(states));
      assertThat(digests(sql)).isNotEmpty().isEqualTo(digests(http));
    }
  }

  private static List<String> digests(AppendFixture fixture) {
    return fixture.claim().json().findValuesAsText("digest").stream().sorted().toList();
  }

  private String value(int depth) {
    var names = names();
    return space()
        + switch (random.nextInt(depth > 0 ? 8 : 5)) {
          case 0, 1 -> spell(anyText());
          case 2, 3 -> number();
          case 4 -> pick(List.of("true", "false", "null", "{}", "[ ]"));
          case 5 -> object(names, depth - 1);
          case 6 -> array(() -> value(depth - 1));
          default ->
              array(() ->
                  object(
                      random.nextInt(3) > 0 ? names : names.stream().skip(1).toList(), depth - 1));
        };
  }

  private List<String> names() {
    return Stream.generate(this::anyText).limit(random.nextInt(6)).distinct().toList();
  }

  private String object(List<String> names, int depth) {
    return names.stream()
        .map(name -> space() + spell(name) + space() + ":" + value(depth))
        .collect(joining(",", "{", "}"));
  }

  private String array(Supplier<String> item) {
    return Stream.generate(item).limit(random.nextInt(4)).collect(joining(",", "[", "]"));
  }

  private String number() {
    return pick(List.of("", "-"))
        + pick(List.of("0", "1", "10", "9007199254740993", "" + random.nextInt(100_000)))
        + pick(List.of("", "", ".0", ".50", ".000", "." + random.nextInt(100_000)))
        + pick(List.of("", "", "e0", "E+2", "e-3", "e1", "e" + random.nextInt(-300, 300)));
  }

  private String anyText() {
    return text(PRINTABLE) + (random.nextInt(4) == 0 ? text(CONTROLS) + text(PRINTABLE) : "");
  }

  private String text(List<String> pieces) {
    return Stream.generate(() -> pick(pieces)).limit(random.nextInt(3)).collect(joining());
  }

  private String spell(String text) {
    return text.codePoints().mapToObj(this::spell).collect(joining("", "\"", "\""));
  }

  private String spell(int c) {
    int shortForm = "\"\\/\b\f\n\r\t".indexOf(c);
    if (shortForm >= 0 && random.nextBoolean()) {
      return "\\" + "\"\\/bfnrt".charAt(shortForm);
    }
    var plain = Character.toString(c);
    return c < ' ' || c == '"' || c == '\\' || random.nextInt(5) == 0
        ? plain
            .chars()
            .mapToObj(unit -> pick(List.of("\\u%04x", "\\u%04X")).formatted(unit))
            .collect(joining())
        : plain;
  }

  private String space() {
    return pick(List.of("", "", "", " ", "\n\t"));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
