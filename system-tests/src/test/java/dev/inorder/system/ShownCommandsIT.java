package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.scratch.FreePort;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands that newcomers are shown, in their order, as somebody would type them. They stand in
 * blocks of the type {@code console}, each behind a {@code $}, with what it prints below.
 */
class ShownCommandsIT {
  private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)\n```");
  private static final Pattern FLOW_FILE = Pattern.compile("(?s)```yaml\n# flows/(\\S+)\n(.*?)```");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
  private static final Pattern FLOW = Pattern.compile("\"flow_id\":\"[\\w:]+\"");
  private static final int LONGEST_SECONDS = 60;

  @TempDir Path folder;
  private final Map<String, String> ports = new LinkedHashMap<>();
  private final List<Process> terminals = new ArrayList<>();

  @BeforeEach
  void prepareTheFolder() throws IOException {
    var script = StackTest.HOME.resolve("inorder").toRealPath();
    var command =
        Files.writeString(folder.resolve("inorder"), "exec '%s' \"$@\"\n".formatted(script));
    assertThat(command.toFile().setExecutable(true)).isTrue();
    for (var documented : List.of("8081", "8082", "8083")) {
      ports.put(documented, Integer.toString(FreePort.find()));
    }
  }

  @AfterEach
  void closeTheTerminals() {
    terminals.forEach(Process::destroy);
    terminals.forEach(terminal -> terminal.onExit().join());
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/tutorial.md", "docs/flow-types.md"})
  void eachPrintsWhatIsShown(String page) throws Exception {
    var text = Files.readString(StackTest.HOME.resolve(page));
    for (var file : FLOW_FILE.matcher(text).results().toList()) {
      Files.writeString(
          Files.createDirectories(folder.resolve("flows")).resolve(file.group(1)), file.group(2));
    }
    var all = shown(text);
    assertThat(all).isNotEmpty();
    for (var shown : all) {
      if (shown.command().startsWith("./inorder up")) {
        openTerminal(shown.command());
      } else {
        assertThat(run(shown.command())).as(shown.command()).isEqualTo(shown.output());
      }
    }
  }

  @Test
  void bothLanguagesShowTheSame() throws IOException {
    assertThat(shown(Files.readString(StackTest.HOME.resolve("README.zh-CN.md"))))
        .isEqualTo(shown(Files.readString(StackTest.HOME.resolve("README.md"))));
  }

  /** What the README had somebody do may still be in the databases. */
  @Test
  void theTutorialTakesOtherFlowsThanTheReadme() throws IOException {
    assertThat(flows("docs/tutorial.md"))
        .isNotEmpty()
        .doesNotContainAnyElementsOf(flows("README.md"));
  }

  private static List<String> flows(String page) throws IOException {
    return FLOW.matcher(Files.readString(StackTest.HOME.resolve(page)))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private record Shown(String command, String output) {}

  private static List<Shown> shown(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .flatMap(block -> Stream.of(block.group(1).split("(?m)^\\$ ")))
        .filter(text -> !text.isEmpty())
        .map(text -> text.split("\n", 2))
        .map(parts -> new Shown(parts[0], parts.length == 1 ? "" : withoutTimes(parts[1])))
        .toList();
  }

  /** Starts programs that run on, and waits until they serve. */
  private void openTerminal(String command) throws IOException {
    var log = folder.resolve("terminal-" + terminals.size());
    terminals.add(start("exec " + command, log));
    int named = command.split(" ").length - 2;
    int programs = named == 0 ? ports.size() : named;
    StackTest.await()
        .until(() -> Files.readString(log).split("serving http://", -1).length > programs);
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
    var names = List.of("PRODUCER", "CONSUMER", "RELAY").iterator();
    ports.values().forEach(port -> builder.environment().put(names.next() + "_PORT", port));
    return builder.start();
  }

  private String onOurPorts(String command) {
    var ours = command;
    for (var port : ports.entrySet()) {
      ours = ours.replace(":" + port.getKey(), ":" + port.getValue());
    }
    return ours;
  }

  private static String withoutTimes(String text) {
    return TIME.matcher(text.strip()).replaceAll("(time)");
  }
}
