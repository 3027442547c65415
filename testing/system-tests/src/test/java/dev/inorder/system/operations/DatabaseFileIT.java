package dev.inorder.system.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The services and the commands with the database's URL in a file, or under a wrong name. */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class DatabaseFileIT extends StackTest {
  @Test
  void servicesAndCommandsUseTheDatabasesThatTheFilesName() throws Exception {
    Map<String, String> files = new HashMap<>();
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      var file =
          Files.writeString(folder.resolve(service.word()), PostgresServer.newPlace() + "\n");
      files.put(service.prefix() + "DB_FILE", file.toString());
      stack.start(
          service,
          Map.of(service.prefix() + "DB", "", service.prefix() + "DB_FILE", file.toString()));
    }
    assertThat(advance(Step.of("A", AMOUNT).getFirst()).status()).isEqualTo(201);
    assertThat(consumer().get("/health/ready").status()).isEqualTo(200);

    assertThat(run(files, "check")).startsWith("0 ").contains("postgresql://");
    assertThat(folder).isDirectoryNotContaining("glob:**{.db,/data}");
  }

  @Test
  void nearMissStopsAServiceAndACommand() throws Exception {
    var mistyped =
        Map.of("PRODUCER_DATABASE_URL", "postgres://me:hunter2@db/shop", "PRODUCER_PORT", "0");
    assertThat(run(mistyped, "up", "producer"))
        .startsWith("1 ")
        .contains("PRODUCER_DATABASE_URL is not a setting")
        .doesNotContain("hunter2");
    assertThat(run(mistyped, "check")).startsWith("2 ").contains("rename or unset it");
    assertThat(folder.resolve("data/producer.db")).doesNotExist();
  }

  /** The exit code, a space and the output. */
  private String run(Map<String, String> variables, String... arguments)
      throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder(HOME.resolve("inorder").toAbsolutePath().toString())
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    builder.environment().putAll(variables);
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return process.waitFor() + " " + output;
  }
}
