package dev.inorder.system.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.NeedsPython;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands that newcomers are shown, in their order, as somebody would type them. They stand in
 * blocks of the type {@code console}, each behind a {@code $}, with what it prints below. A block
 * without a command continues the output of the last process that was left running. A YAML or SQL
 * block that starts with a file name in a comment is saved as that file.
 */
@Tag("proof")
public class ShownCommandsIT {
  private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)\n```");
  private static final Pattern FILE =
      Pattern.compile("(?s)```(?:yaml|sql)\n((?:#|--) (\\S+\\.(?:yaml|sql))\n.*?)```");
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```");
  private static final Pattern NODE_PORTS = Pattern.compile("ports: (\\d+)");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
  private static final int LONGEST_SECONDS = 60;

  @TempDir Path folder;
  private final Map<String, String> ports = new LinkedHashMap<>();
  private final Map<String, String> environment = new LinkedHashMap<>();
  private final List<Process> terminals = new ArrayList<>();

  @BeforeEach
  void prepareTheFolder() throws IOException {
    var script = StackTest.HOME.resolve("inorder").toRealPath();
    var command =
        Files.writeString(folder.resolve("inorder"), "exec '%s' \"$@\"\n".formatted(script));
    assertThat(command.toFile().setExecutable(true)).isTrue();
    Files.createSymbolicLink(folder.resolve("examples"), script.resolveSibling("examples"));
    for (var documented : List.of("8081", "8082", "8083", "8090", "9110", "9120")) {
      ports.put(documented, Integer.toString(FreePort.find()));
    }
  }

  @AfterEach
  void closeTheTerminals() {
    terminals.forEach(Process::destroy);
    terminals.forEach(terminal -> terminal.onExit().join());
  }

  @Test
  void tutorialPrintsWhatIsShown() throws Exception {
    assumeTrue(PostgresServer.isInstalled());
    try (var server = PostgresServer.with("fsync=off")) {
      environment.put("PG", "postgres://inorder@127.0.0.1:" + server.port());
      environment.put("PSQLRC", "/dev/null");
      try {
        follow("docs/start/tutorial.md");
      } finally {
        closeTheTerminals();
      }
    }
  }

  @Test
  @ExtendWith(NeedsPython.class)
  void webhookReceiverPrintsWhatIsShown() throws Exception {
    eachPrintsWhatIsShown("docs/develop/webhooks.md");
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/develop/flow-types.md"})
  void eachPrintsWhatIsShown(String page) throws Exception {
    Map.of("PRODUCER_PORT", "8081", "CONSUMER_PORT", "8082", "RELAY_PORT", "8083")
        .forEach((name, port) -> environment.put(name, ports.get(port)));
    follow(page);
  }

  private void follow(String page) throws Exception {
    var text = Files.readString(StackTest.HOME.resolve(page));
    for (var file : FILE.matcher(text).results().toList()) {
      save(file.group(2), file.group(1));
    }
    var all = shown(text);
    assertThat(all).isNotEmpty();
    for (var shown : all) {
      if (shown.command().equals("./inorder up")) {
        startServices();
      } else if (shown.command().startsWith("./inorder node")) {
        openTerminal(shown.command().replace(" &", ""));
        StackTest.await().untilAsserted(() -> assertThat(lastTerminal()).contains("is ready"));
      } else if (shown.command().equals("kill -9 $!")) {
        terminals.getLast().destroyForcibly().waitFor();
      } else if (shown.command().contains("receiver.py")) {
        openTerminal(shown.command());
      } else if (shown.command().isEmpty()) {
        StackTest.await()
            .untilAsserted(() -> assertThat(lastTerminal().strip()).isEqualTo(shown.output()));
      } else if (shown.command().endsWith("handle.sql")) {
        StackTest.await()
            .untilAsserted(() -> assertThat(run(shown.command())).isEqualTo(shown.output()));
        assertThat(run(shown.command())).as("a repeated handler").isEqualTo(shown.output());
      } else {
        assertThat(run(shown.command())).as(shown.command()).isEqualTo(shown.output());
      }
    }
  }

  @Test
  void bothLanguagesShowTheSame() throws IOException {
    assertThat(code("README.zh-CN.md")).isNotEmpty().isEqualTo(code("README.md"));
  }

  private static List<String> code(String page) throws IOException {
    return CODE.matcher(Files.readString(StackTest.HOME.resolve(page)))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  public record Shown(String command, String output) {}

  public static List<Shown> shown(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .map(block -> block.group(1).startsWith("$ ") ? block.group(1) : "\n" + block.group(1))
        .flatMap(block -> Stream.of(block.split("(?m)^\\$ ")))
        .filter(text -> !text.isEmpty())
        .map(text -> text.split("\n", 2))
        .map(parts -> new Shown(parts[0], parts.length == 1 ? "" : withoutTimes(parts[1])))
        .toList();
  }

  /** Starts services and waits until they serve. */
  private void startServices() throws IOException {
    openTerminal("./inorder up");
    int services = Service.values().length;
    StackTest.await().until(() -> lastTerminal().split("serving http://", -1).length > services);
  }

  private void openTerminal(String command) throws IOException {
    terminals.add(start("exec env " + command, folder.resolve("terminal-" + terminals.size())));
  }

  private String lastTerminal() throws IOException {
    return Files.readString(folder.resolve("terminal-" + (terminals.size() - 1)));
  }

  /** Of a node's three consecutive ports, only the first is known to be free. */
  private void save(String name, String text) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(
        file,
        NODE_PORTS
            .matcher(onOurPorts(text))
            .replaceAll("ports: { producer: $1, consumer: 0, console: 0 }"));
  }

  private String run(String command) throws Exception {
    var printed = folder.resolve("printed");
    var process = start(command, printed);
    assertThat(process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS)).as(command).isTrue();
    return withoutTimes(Files.readString(printed));
  }

  private Process start(String command, Path output) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-c", onOurPorts(command))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    return builder.start();
  }

  private String onOurPorts(String command) {
    var ours = command;
    for (var port : ports.entrySet()) {
      ours = ours.replaceAll("(?<=[: ])" + port.getKey() + "\\b", port.getValue());
    }
    return ours;
  }

  private static String withoutTimes(String text) {
    return TIME.matcher(text.strip()).replaceAll("(time)");
  }
}
