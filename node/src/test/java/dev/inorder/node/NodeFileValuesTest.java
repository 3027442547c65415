package dev.inorder.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every value in a node's file is taken as it is written, or refused with a message. */
@Tag("proof")
class NodeFileValuesTest {
  private static final String SECRET = "whsec_" + "A".repeat(32);
  private static final String WEBHOOK =
      "subscriptions:\n  s:\n    webhook:\n      url: http://app\n      secrets: [%s]\n      "
          .formatted(SECRET);
  private static final String UPSTREAM = "upstreams:\n  b:\n    from: now\n    ";
  private static final List<String> PLACES =
      List.of(
          "database: ",
          "database: postgres://",
          "database: postgres://h/o?",
          "database: jdbc:postgresql://h/o?sslrootcert=",
          "database_file: ",
          "schemas:\n  inbox: ",
          "connections: ",
          "flows: ",
          "retention: ",
          "ports: ",
          "host: ",
          "guarded: ",
          "tokens: ",
          "tokens:\n  read: ",
          "tokens:\n  feed:\n    b:\n      token: 0123456789abcdef\n      types: ",
          "tokens_file: ",
          "tls:\n  key: inorder.yaml\n  certificate: ",
          "webhook_hosts: ",
          "? ",
          UPSTREAM + "url: ",
          UPSTREAM + "url: b\n    token: ",
          UPSTREAM + "url: b\n    types: ",
          "subscriptions:\n  s:\n    kinds: ",
          "subscriptions:\n  s:\n    kinds:\n    - ",
          "subscriptions:\n  s:\n    roles: ",
          "subscriptions:\n  s:\n    webhook:\n      url: http://",
          "subscriptions:\n  s:\n    webhook:\n      secrets:\n      - whsec_",
          WEBHOOK + "rate_limit: ",
          WEBHOOK + "timeout_ms: ",
          WEBHOOK + "headers:\n        X-Key: ");
  private static final List<String> PIECES =
      List.of(
          ("a|a.|a,|a-|a+|a/|a:|a=&|9|1e|1d|1 d |0|.|,|:|:/|/|../| |\u00a0|@|%|%a|$|${|${A:-a}|[|{a: |- |<|*"
                  + "|!a|&a |'|\\0|\\ud800|\\U|é|😀|\uE000|//|#|\n|read:|1e999999999|null")
              .split("\\|"));

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1234567890123456e12",
        "0012345678901234567",
        "0x1234567890abcdef",
        "1_000_000_000_000_000",
        "1234567e999999999",
        "+1234567890123456",
        ".1234567890123450",
        "2026-01-01T10.00.00"
      })
  void tokenThatLooksLikeANumberIsTakenAsWritten(String token) throws IOException {
    var settings =
        read("tokens: { read: %s }\n%surl: b\n    token: %1$s".formatted(token, UPSTREAM));

    assertThat(
            NodeFile.read(folder, new Settings(Map.of()))
                .variables()
                .all()
                .get("PRODUCER_TOKENS", "")
                .text())
        .isEqualTo("read:" + token);
    var upstream = settings.consumer().upstreams().all().getFirst().remote().orElseThrow();
    assertThat(upstream.token().orElseThrow().get()).isEqualTo(token);
  }

  @ParameterizedTest
  @ValueSource(strings = {"007", "1e3", "true", "null", "2026-01-01"})
  void namesAndHeadersAreTakenAsWritten(String text) throws IOException {
    var file =
        "name: x%1$s\n%2$sheaders: { X-Key: %1$s, concurrency: %1$s }\n      rate_limit: .5e1\n      temporary: True"
            .formatted(text, WEBHOOK);
    var name = text.matches("[a-z]+") ? text : "x" + text;

    var settings =
        RunningNode.settings(
            folder, file.replace("x" + text, name), Map.of("PRODUCER_RELAY", "on"));

    assertThat(settings.name()).isEqualTo(name);
    var webhook = settings.consumer().subscriptions().getFirst().webhook().orElseThrow();
    assertThat(webhook.headers().values()).containsExactly(text, text);
    assertThat(webhook.rateLimit()).hasValue(5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          database: postgres//localhost/orders  | must be a URL such as
          database: postgres//u:hunter2@h/o     | must be a URL such as
          database: localhost/orders            | must be a URL such as
          database: host=h password=hunter2     | must be a URL such as
          database: undefined                   | must be a URL such as
          database: null                        | has no value
          database: "{{ database_url }}"        | has a placeholder
          database: <url>                       | has a placeholder
          database: $DATABASE_URL               | write ${DATABASE_URL}
          database: data/$STAGE                 | write ${STAGE}
          database: $(DATABASE_URL)             | write ${DATABASE_URL}
          database: "%DATABASE_URL%"            | write ${DATABASE_URL}
          database: postgres://$DB_HOST/o       | write ${DB_HOST}
          database: "a\\0b"                     | must be a URL such as
          tokens: { read: $hunter2 }            | write ${NAME}
          tokens: { read: $HUNTER2 }            | write ${NAME}
          tokens: { read: *hunter2 }            | quote text that starts with *
          tokens: { read: !hunter2!x y }        | syntax error
          tokens: { hunter2-hunter2-hunter2 }   | is not a key
          tokens: { hunter2, hunter2 }          | is given twice
          tokens: { feed: { hunter2hunter2hunter2 } } | has no value
          """)
  void mistakeIsRefusedWithAdviceAndWithoutASecret(String line, String advice) {
    assertThatThrownBy(() -> read(line))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContaining(advice)
        .message()
        .doesNotContainIgnoringCase("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "postgres//localhost/orders, postgres/localhost/orders",
    "\"{{ database_url }}\", {{ database_url }}",
    "data/$STAGE, data/$STAGE",
    "undefined, undefined",
    "1E+3, 1E+3"
  })
  void databaseThatExistsAtAnOddPathOpens(String typed, String created) throws IOException {
    var file = Files.createDirectories(folder.resolve(created)).resolve("producer.db");
    Files.createFile(file);

    assertThat(read("database: " + typed).producer().database())
        .isEqualTo(new Storage.LocalFile(file));
  }

  @ParameterizedTest
  @CsvSource({
    "1e3, 1E+3, as it is on disk",
    "TRUE, true, as it is on disk",
    "~/orders, ~/orders, exact name of an existing database"
  })
  void databaseUnderAnotherSpellingIsNotReplacedByAnEmptyOne(
      String typed, String created, String advice) throws IOException {
    Files.createFile(Files.createDirectories(folder.resolve(created)).resolve("producer.db"));

    assertThatThrownBy(() -> read("database: " + typed))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContaining(advice);
  }

  @Test
  void aliasesCannotExpandBeyondTheLimit() {
    var text = new StringBuilder("x-0: &a0 [x, x]\n");
    for (int i = 1; i < 40; i++) {
      text.append("x-%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i, i - 1));
    }
    assertThatThrownBy(() -> read(text.toString())).hasMessageContaining("at most 65536 bytes");
  }

  @Test
  void noValueEndsInAnotherException() throws IOException {
    long seed = Long.getLong("inorder.seed", 1);
    var random = new Random(seed);
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < 10 * PLACES.size(); i++) {
      var line = PLACES.get(i % PLACES.size()) + value(random);
      try {
        read(line);
      } catch (SettingsInvalid e) {
        assertThat(e).message().isNotBlank();
      } catch (RuntimeException | StackOverflowError e) {
        failures.add("%.120s: %.100s".formatted(line, e));
      }
    }
    assertThat(failures).as("seed %d", seed).isEmpty();
  }

  private static String value(Random random) {
    var piece = piece(random);
    int size = List.of(1, 30, 3_000, 60_000).get(random.nextInt(4));
    var text =
        (random.nextBoolean() ? "a" : piece(random))
            + piece.repeat(Math.max(1, size / piece.getBytes(UTF_8).length))
            + piece(random);
    return random.nextInt(3) == 0 ? '"' + text + '"' : text;
  }

  private static String piece(Random random) {
    return PIECES.get(random.nextInt(PIECES.size()));
  }

  private NodeSettings read(String lines) throws IOException {
    return RunningNode.settings(folder, "name: a\n" + lines, Map.of());
  }
}
