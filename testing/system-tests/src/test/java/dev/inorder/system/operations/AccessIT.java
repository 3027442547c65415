package dev.inorder.system.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.PemFiles;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The three programs with tokens, asked by {@code ./inorder} as somebody would. */
@Tag("proof")
class AccessIT extends StackTest {
  private static final String ANNA = "anna-0123456789abcdef";
  private static final String OLAF = "olaf-0123456789abcdef";
  private static final String RELAY = "relay-0123456789abcdef";
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final int REFUSED = 1;

  /** Whom the commands believe. */
  private String authorities = "";

  private record Run(int exitCode, String output) {}

  @Override
  public Surroundings surroundings() {
    return super.surroundings()
        .with(
            Map.of(
                "PRODUCER_TOKENS_FILE", "tokens",
                "CONSUMER_TOKENS_FILE", "tokens",
                "RELAY_TOKENS_FILE", "tokens",
                "RELAY_PRODUCER_TOKEN_FILE", "relay-token",
                "RELAY_CONSUMER_TOKEN_FILE", "relay-token"));
  }

  @BeforeEach
  void giveTokens() throws IOException {
    write("tokens", "write:%s\noperate:%s\nrelay:%s\n".formatted(ANNA, OLAF, RELAY));
    write("relay-token", RELAY);
  }

  @Test
  void whoeverHasATokenDoesWhatItIsForAndNobodyElseDoes() throws Exception {
    stack.startAll();
    assertThat(run("", "advance", "A", "reserved", "--amount", "3"))
        .isEqualTo(
            new Run(
                REFUSED,
                "inorder: the producer requires a valid token; set the environment variable"
                    + " INORDER_TOKEN\n"));
    assertThat(run("short", "advance", "A", "reserved", "--amount", "3").output())
        .contains("INORDER_TOKEN", "a token of 16 to 256 characters");
    assertThat(run(OLAF, "advance", "A", "reserved", "--amount", "3").output())
        .contains("requires a token with the role write");
    assertThat(run(ANNA, "advance", "A", "reserved", "--amount", "3", "--wait", "applied").output())
        .startsWith("committed")
        .endsWith("it is applied\n");
    assertThat(producer().get("/flows/A").status()).isEqualTo(401);
    assertThat(producer().get("/health/ready").status()).isEqualTo(200);
    assertThat(producer().get("/").status()).isEqualTo(200);
    var console = stack.client(Service.RELAY);
    assertThat(console.get("/console/api/producer/flows/A").status()).isEqualTo(401);
    assertThat(log).noneMatch(line -> line.contains("0123456789abcdef"));
  }

  @Test
  void tokensChangeWhileTheProgramsRun() throws Exception {
    stack.startAll();
    var later = "later-0123456789abcdef";
    write("tokens", "write:%s,relay:%s,relay:%s".formatted(ANNA, RELAY, later));
    write("relay-token", later);
    await().until(() -> log.stream().filter(line -> line.contains("has changed")).count() >= 2);
    write("tokens", "write:%s,relay:%s".formatted(ANNA, later));
    assertThat(run(ANNA, "advance", "A", "reserved", "--amount", "3", "--wait", "applied").output())
        .endsWith("it is applied\n");
    await().until(() -> run(OLAF, "flow", "A").exitCode() == REFUSED);
  }

  @Test
  void aRelayThatTheConsumerDoesNotKnowIsExplained() throws Exception {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER);
    write("wrong", OLAF.toUpperCase(Locale.ROOT));
    stack.start(Service.RELAY, Map.of("RELAY_CONSUMER_TOKEN_FILE", "wrong"));
    run(ANNA, "advance", "A", "reserved", "--amount", "3");
    await().until(() -> explain("A").contains("Delivery to the consumer is failing: status 401"));
    write("wrong", RELAY);
    await().until(() -> explain("A").contains("All committed events are"));
  }

  /** Tokens, TLS and seals together. */
  @Test
  void overTlsAndSealedItIsTheSameForWhoeverBelievesTheCertificate() throws Exception {
    var pem = PemFiles.make(folder, "server", "EC");
    write("secrets", SECRET);
    for (var service : Service.values()) {
      stack.start(
          service,
          Map.of(
              service.prefix() + "TLS_CERTIFICATE",
              pem.certificate().toString(),
              service.prefix() + "TLS_KEY",
              pem.key().toString(),
              "RELAY_TLS_AUTHORITIES",
              pem.certificate().toString(),
              "CONSUMER_SECRETS_FILE",
              "secrets",
              "RELAY_CONSUMER_SECRET",
              SECRET));
      assertThat(stack.client(service).url()).hasScheme("https");
    }
    assertThat(run(ANNA, "advance", "A", "reserved", "--amount", "3").output())
        .contains("PKIX path building failed");
    authorities = pem.certificate().toString();
    assertThat(run(ANNA, "advance", "A", "reserved", "--amount", "3", "--wait", "applied").output())
        .endsWith("it is applied\n");

    write("secrets", SECRET.toLowerCase(Locale.ROOT));
    // What comes within a second of the change may still be taken by the old secret.
    var flows = new AtomicInteger();
    await()
        .until(() -> {
          var flow = "B" + flows.incrementAndGet();
          run(ANNA, "advance", flow, "reserved", "--amount", "3");
          return explain(flow).contains("Delivery to the consumer is failing: status 401");
        });
    write("secrets", SECRET + "," + SECRET.toLowerCase(Locale.ROOT));
    await().until(() -> explain("B" + flows).contains("All committed events are"));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  /** The explanation with its wrapped lines joined. */
  private String explain(String flow) throws IOException, InterruptedException {
    return run(ANNA, "explain", flow).output().replace("\n  ", " ");
  }

  /** Both outputs of a command, which is given the token as it should be. */
  private Run run(String token, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(HOME.resolve("inorder").toAbsolutePath().toString());
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("INORDER_TOKEN", token);
    builder.environment().put("INORDER_TLS_AUTHORITIES", authorities);
    builder.environment().put("PRODUCER_URL", producer().url().toString());
    builder.environment().put("CONSUMER_URL", consumer().url().toString());
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return new Run(process.exitValue(), output);
  }
}
