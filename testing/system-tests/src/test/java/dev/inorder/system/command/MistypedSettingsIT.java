package dev.inorder.system.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packaged services and commands, with settings as people type them. */
@Tag("proof")
class MistypedSettingsIT extends StackTest {
  @Test
  void operatorTokenOfTheDocumentedRecipeCanResume() throws Exception {
    var page = Files.readString(HOME.resolve("docs/deploy/security.md"));
    shell(page.substring(page.indexOf("mkdir -m 700 secrets"), page.indexOf("for host in")));
    var settings =
        Map.of(
            "PRODUCER_TOKENS_FILE",
            "'secrets/tokens'\r",
            "PRODUCER_DB",
            "jdbc:sqlite:producer.db ");
    stack.start(Service.PRODUCER, settings);
    stack.start(Service.CONSUMER);
    stack.start(Service.RELAY, Map.of("RELAY_PRODUCER_TOKEN_FILE", "secrets/relay"));
    var exports =
        "export PRODUCER_URL='%s ' CONSUMER_URL=%s PRODUCER_DB=jdbc:sqlite:producer.db CONSUMER_DB=consumer.db INORDER_TOKEN_FILE=secrets/operator;"
            .formatted(producer().url(), consumer().url());
    shell(exports + "inorder backup copy && inorder advance A reserved --amount 3 --wait applied");
    stack.process(Service.PRODUCER).stop();
    shell(exports + "inorder restore producer copy");
    stack.start(Service.PRODUCER, settings);
    stack.process(Service.PRODUCER).url();
    assertThat(shell(exports + "inorder resume"))
        .contains("Recommitted 1 events", "The producer resumed");
  }

  @Test
  void libpqUrlOpensTheDatabase() {
    stack.start(
        Service.PRODUCER,
        Map.of(
            "PRODUCER_DB",
            PostgresServer.newPlace().replace("jdbc:postgresql://", "postgres://:madeup@") + "\r"));
    assertThat(producer().get("/flows").status()).isEqualTo(200);
    assertThat(log).noneMatch(line -> line.contains("madeup"));
  }

  @ParameterizedTest
  @CsvSource({
    "PRODUCER_DB,jdbc:postgresql://127.0.0.1/a/b?password=madeup",
    "PRODUCER_TOKEN,read:madeup0123456789",
    "OTEL_EXPORTER_OTLP_HEADERS,Authorization: Bearer madeup"
  })
  void refusalIsOneLineWithoutTheSecret(String name, String value) {
    stack.start(
        Service.PRODUCER,
        Map.of(name, value, "OTEL_EXPORTER_OTLP_ENDPOINT", "\"http://127.0.0.1:1\"\r"));
    var process = stack.process(Service.PRODUCER);
    await().until(() -> !process.isAlive());
    assertThat(process.stop()).isEqualTo(2);
    assertThat(log).singleElement().asString().doesNotContain("madeup", "127.0.0.1:1");
  }

  @Test
  void helpDoesNotShowTheDatabasePassword() throws Exception {
    assertThat(shell("PRODUCER_DB='jdbc:postgresql:d?password=madeup' inorder check --help"))
        .contains("$PRODUCER_DB")
        .doesNotContain("madeup");
  }

  private String shell(String script) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("bash", "-c", script).directory(folder.toFile());
    builder.environment().put("PATH", HOME.toAbsolutePath() + ":" + System.getenv("PATH"));
    var process = builder.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
