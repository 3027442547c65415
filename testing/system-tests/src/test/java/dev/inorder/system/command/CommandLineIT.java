package dev.inorder.system.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.kit.service.Version;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.system.MixedStack;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./inorder}, as a user calls it. */
@Tag("proof")
class CommandLineIT {
  private static final Path COMMAND =
      StackTest.HOME.resolve("inorder").toAbsolutePath().normalize();

  private static final Map<String, String> ON_FREE_PORTS =
      Map.of("PRODUCER_PORT", "0", "CONSUMER_PORT", "0", "RELAY_PORT", "0");
  private static final int LONGEST_SECONDS = 120;

  @TempDir Path folder;
  @TempDir Path logs;
  @TempDir Path scratch;
  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void leaveNothingRunning() {
    started.stream().flatMap(ProcessHandle::descendants).forEach(ProcessHandle::destroyForcibly);
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void theDemoEndsWellAndShowsTheThreeLedgersWhateverTheEnvironmentSays() throws Exception {
    var meantForOthers =
        Map.of(
            "CONSUMER_APPLY", "manual",
            "CONSUMER_SCHEMAS", "2",
            "PRODUCER_HOST", "nowhere.invalid",
            "LOG_LEVEL", "loud");
    var run = run(meantForOthers, "demo");
    assertThat(run.output())
        .contains("gap, awaits 1", "gap, awaits 2", "(down)", "reserved confirmed released")
        .endsWith("Every event of every flow was applied exactly once and in order.");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void versionNamesTheBuildAndTheCommitOfTheSources() throws Exception {
    var script = new ProcessBuilder(COMMAND.resolveSibling("build/commit").toString()).start();
    try (var commit = script.inputReader()) {
      assertThat(run(Map.of(), "--version").output())
          .contains("inorder " + Version.CURRENT + " (commit ")
          .contains("commit " + commit.readLine());
    }
  }

  @Test
  void aDemoThatIsToldToStopLeavesNothingBehind() throws Exception {
    var demo = start(Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + scratch), "demo");
    StackTest.await().until(() -> output().contains("2. Flow B"));
    demo.descendants().forEach(started::add);
    assertThat(scratch).isDirectoryContaining("glob:**/inorder-demo-*");
    demo.destroy();
    assertThat(exitCode(demo)).isEqualTo(128 + 15);
    assertThat(started).noneMatch(ProcessHandle::isAlive);
    assertThat(scratch).isDirectoryNotContaining("glob:**/inorder-*");
  }

  @Test
  void aDemoThatCannotStartSaysWhatTheProgramSaid() throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var launcher = StackTest.HOME.resolve("launcher/target/launcher.jar").toAbsolutePath();
    var home = "-Dinorder.home=" + folder;
    var demo = start(List.of(java, home, "-jar", launcher.toString(), "demo"), Map.of());
    assertThat(exitCode(demo)).isEqualTo(1);
    assertThat(output().strip())
        .contains("producer | ", folder.resolve("producer-service/target").toString())
        .endsWith("inorder: producer did not start");
  }

  @Test
  void theExperimentComparesWhatItSeesWithTheFrozenResults() throws Exception {
    var results = folder.resolve("results.json");
    var run = run("experiment", "--check", "--output", results.toString(), "naive-consumer");
    assertThat(run.output()).endsWith("The results match the golden file.");
    assertThat(run.exitCode()).isZero();
    assertThat(results).content().contains("A 2 confirmed 3");

    var unknown = run("experiment", "perpetual-motion");
    assertThat(unknown.exitCode()).isEqualTo(2);
    assertThat(unknown.output()).contains("unknown scenario [perpetual-motion]");
  }

  @Test
  void anExperimentThatIsToldToStopLeavesNothingBehind() throws Exception {
    var options = Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + scratch);
    var experiment = start(options, "experiment", "schema-2-blocked");
    StackTest.await()
        .until(() -> experiment.descendants().filter(CommandLineIT::isProgram).count() == 3);
    experiment.descendants().forEach(started::add);
    experiment.destroy();
    assertThat(exitCode(experiment)).isEqualTo(128 + 15);
    assertThat(started).noneMatch(ProcessHandle::isAlive);
    assertThat(scratch).isDirectoryNotContaining("glob:**/inorder-*");
  }

  @Test
  void helpExplainsEveryCommand() throws Exception {
    var run = run("--help");
    assertThat(run.exitCode()).isZero();
    assertThat(run.output())
        .contains("up", "demo", "until Ctrl-C", "under a minute", "check", "experiment", "relay");
  }

  @Test
  void oneRoundOfTheRelayIsOneWordAndItsExitCode() throws Exception {
    try (var stack = new MixedStack(folder, Service.values())) {
      stack.start(Service.PRODUCER);
      stack.start(Service.CONSUMER);
      var producer = stack.client(Service.PRODUCER);
      var step = Step.of("A", 3).getFirst();
      assertThat(producer.post(step.advancePath(), step.advance()).status()).isEqualTo(201);
      var urls =
          Map.of(
              "RELAY_PRODUCER_URL", producer.url().toString(),
              "RELAY_CONSUMER_URL", stack.client(Service.CONSUMER).url().toString());
      assertThat(run(urls, "relay", "--once")).isEqualTo(new Run(0, "accepted"));
      assertThat(run(urls, "relay", "--once")).isEqualTo(new Run(11, "idle"));
      assertThat(run(urls, "relay", "--once", "--event-id", "A1"))
          .isEqualTo(new Run(10, "duplicate"));
      assertThat(run(urls, "relay", "--once", "--event-id", "Z1"))
          .isEqualTo(new Run(23, "not_found"));
    }
  }

  @Test
  void bashCompletesCommandsOptionsAndTheirValues() throws Exception {
    var script =
        """
        source <('%s' completion bash)
        compopt() { :; }
        complete_words() { COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _complete_inorder; echo "${COMPREPLY[*]}"; }
        complete_words ./inorder expl
        complete_words ./inorder flow --show quar
        complete_words ./inorder advance A conf
        complete_words ./inorder subscriptions sk
        complete_words ./inorder listen --from b
        complete_words ./inorder schema con
        complete_words ./inorder experiment --
        complete_words ./inorder relay --
        """
            .formatted(COMMAND);
    var bash = start(List.of("bash", "-c", script), Map.of());
    assertThat(exitCode(bash)).isZero();
    assertThat(output())
        .isEqualTo(
            """
            explain
            quarantined
            confirmed
            skip
            beginning
            consumer
            --check --help --output
            --once --help --event-id
            """);
  }

  @Test
  void tailPrintsWhatHappensToAFlowAsItHappens() throws Exception {
    try (var stack = new MixedStack(folder, Service.values())) {
      stack.start(Service.PRODUCER);
      var producer = stack.client(Service.PRODUCER);
      var steps = Step.of("A", 3);
      var tail = start(Map.of("PRODUCER_URL", producer.url().toString()), "tail", "A");
      StackTest.await().until(() -> output().contains("no events yet"));
      producer.post(steps.get(0).advancePath(), steps.get(0).advance());
      StackTest.await().until(() -> output().matches("(?s).* committed +A +1\n.*"));
      stack.process(Service.PRODUCER).stop();
      StackTest.await().until(() -> output().contains("no response from the producer"));
      stack.start(Service.PRODUCER);
      stack.client(Service.PRODUCER).post(steps.get(1).advancePath(), steps.get(1).advance());
      StackTest.await().until(() -> output().matches("(?s).* committed +A +2\n.*"));
      tail.destroy();
      assertThat(exitCode(tail)).isEqualTo(128 + 15);
    }
  }

  @Test
  void tailEndsWhenNobodyReadsItAnyMore() throws Exception {
    try (var stack = new MixedStack(folder, Service.values())) {
      stack.start(Service.PRODUCER);
      var producer = stack.client(Service.PRODUCER);
      var read = List.of("bash", "-c", "'%s' tail | head -n 1".formatted(COMMAND));
      var tail = start(read, Map.of("PRODUCER_URL", producer.url().toString()));
      var flows = IntStream.iterate(1, flow -> flow + 1).iterator();
      StackTest.await()
          .until(() -> {
            var step = Step.of("A" + flows.next(), 3).getFirst();
            producer.post(step.advancePath(), step.advance());
            return !tail.isAlive();
          });
      assertThat(output()).contains(" committed ").hasLineCount(1);
    }
  }

  @Test
  void wrongUseGetsOneClearLineAndExitCodeTwo() throws Exception {
    assertThat(run(Map.of("PRODUCER_PORT", "abc"), "flow").output())
        .startsWith("inorder: PRODUCER_PORT gives the invalid address http://127.0.0.1:abc");
    for (var wrong : List.of(List.of("fly"), List.of("demo", "--fast"), List.of("up", "now"))) {
      var run = run(wrong.toArray(String[]::new));
      assertThat(run.exitCode()).as(wrong.toString()).isEqualTo(2);
      assertThat(run.output().lines()).as(wrong.toString()).hasSize(1);
      assertThat(run.output()).containsPattern("see ./inorder( demo| up)? --help");
    }
  }

  @Test
  void upRunsAllThreeWithDataUnderTheWorkingFolderUntilItIsToldToStop() throws Exception {
    var up = start(ON_FREE_PORTS, "up");
    waitUntilAllServe(up);
    assertThat(folder.resolve("data/producer.db")).exists();
    assertThat(folder.resolve("data/consumer.db")).exists();

    var pidFile = folder.resolve("data/consumer.pid");
    var pid = Files.readString(pidFile);
    assertThat(run(ON_FREE_PORTS, "up", "consumer").exitCode()).isEqualTo(1);
    assertThat(pidFile).hasContent(pid);

    up.destroy();
    assertThat(exitCode(up)).isEqualTo(128 + 15);
    assertThat(started).noneMatch(ProcessHandle::isAlive);
    assertThat(pidFile).doesNotExist();

    var inOrder = run("check");
    assertThat(inOrder.output()).endsWith("No inconsistencies found.");
    assertThat(inOrder.exitCode()).isZero();
  }

  @Test
  void upNamesTheFileAndLineOfAFaultyFlowType() throws Exception {
    var flows = Files.createDirectory(folder.resolve("flows"));
    Files.writeString(flows.resolve("ticket.yaml"), "type: ticket\nstats: {}\n");
    for (var service : List.of("producer", "consumer")) {
      var up = run(ON_FREE_PORTS, "up", service);
      assertThat(up.output())
          .contains("flows/ticket.yaml:2: ", "stats")
          .doesNotContain("Exception");
      assertThat(up.exitCode()).isEqualTo(1);
    }
  }

  @Test
  void upThatCannotKeepWhichProcessItStartedEndsAndStopsIt() throws Exception {
    Files.createDirectories(folder.resolve("data/producer.pid"));
    var up = run(ON_FREE_PORTS, "up", "producer");
    assertThat(up.exitCode()).isEqualTo(1);
    assertThat(up.output())
        .contains(
            "failed to write "
                + folder.toRealPath().resolve("data/producer.pid")
                + "; stopping the other services")
        .contains("failed to delete " + folder.toRealPath().resolve("data/producer.pid"));
    SqliteDatabase.open(
            folder.resolve("data/producer.db"),
            ProducerSchema.SQLITE,
            InstantSource.system(),
            ignored -> {})
        .close();
  }

  @Test
  void checkSaysWhatIsNotInOrderAndWhatItCannotRead() throws Exception {
    var producer = folder.resolve("p.db");
    var consumer = folder.resolve("c.db");
    try (var database =
        SqliteDatabase.open(
            producer, ProducerSchema.SQLITE, InstantSource.system(), ignored -> {})) {
      database.write(tx ->
          tx.change(
              "INSERT INTO flow (flow_id, seq, state, amount) VALUES ('A', 1, 'reserved', 3)"));
    }
    var missing = run("check", "--producer-db", "p.db", "--consumer-db", "c.db");
    assertThat(missing.output())
        .endsWith("c.db does not exist; specify the database with --consumer-db FILE");
    assertThat(missing.exitCode()).isEqualTo(2);
    assertThat(run("check", "--producer-db", ".").output()).contains(". is not a file");

    SqliteDatabase.open(consumer, ConsumerSchema.SQLITE, InstantSource.system(), ignored -> {})
        .close();
    var wrong = run("check", "--producer-db", "p.db", "--consumer-db", "c.db");
    assertThat(wrong.output())
        .contains("flow does not match outbox: A: the row has seq 1, reserved, amount 3")
        .endsWith("1 inconsistency found.");
    assertThat(run("check", "--json", "--producer-db", "p.db", "--consumer-db", "c.db").output())
        .contains("\"kind\":\"flow unlike outbox\",\"where\":\"A\"");
    assertThat(wrong.exitCode()).isEqualTo(1);
  }

  @RepeatedTest(3)
  void upThatIsToldToStopWhileItStartsLeavesNothingRunning() throws Exception {
    var up = start(ON_FREE_PORTS, "up");
    StackTest.await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> up.descendants().anyMatch(CommandLineIT::isProgram));
    up.descendants().filter(CommandLineIT::isProgram).forEach(started::add);
    up.destroy();
    assertThat(exitCode(up)).isEqualTo(128 + 15);
    assertThat(started).noneMatch(ProcessHandle::isAlive);
  }

  /** As a terminal does it: all processes of the job get the signal at once. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "only GNU env lets a background job have SIGINT")
  void controlCEndsUpAndAllThree() throws Exception {
    var command = List.of("setsid", "env", "--default-signal=INT", COMMAND.toString(), "up");
    var up = start(command, ON_FREE_PORTS);
    waitUntilAllServe(up);
    kill("-INT", -up.pid());
    assertThat(exitCode(up)).isEqualTo(128 + 2);
    assertThat(started).noneMatch(ProcessHandle::isAlive);
  }

  private void waitUntilAllServe(Process up) {
    var serving = Pattern.compile("(?m)^(\\w+) +\\| .*serving http://127\\.0\\.0\\.1:");
    StackTest.await()
        .untilAsserted(() ->
            assertThat(serving.matcher(output()).results().map(found -> found.group(1)))
                .containsExactlyInAnyOrder("producer", "consumer", "relay"));
    up.descendants().forEach(started::add);
  }

  private record Run(int exitCode, String output) {}

  private Run run(String... arguments) throws Exception {
    return run(Map.of(), arguments);
  }

  private Run run(Map<String, String> environment, String... arguments) throws Exception {
    var process = start(environment, arguments);
    return new Run(exitCode(process), output().strip());
  }

  private Process start(Map<String, String> environment, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(COMMAND.toString());
    return start(command, environment);
  }

  /** Writes to a file, and not to a pipe, since no wait for a file is without an end. */
  private Process start(List<String> command, Map<String, String> environment) throws IOException {
    var builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(logs.resolve("output").toFile());
    builder.environment().putAll(environment);
    var process = builder.start();
    started.add(process.toHandle());
    return process;
  }

  private int exitCode(Process process) throws Exception {
    assertThat(process.waitFor(LONGEST_SECONDS, TimeUnit.SECONDS))
        .as(() -> "ended, after " + output())
        .isTrue();
    return process.exitValue();
  }

  private String output() {
    try {
      return Files.readString(logs.resolve("output"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isProgram(ProcessHandle process) {
    return process
        .info()
        .commandLine()
        .orElse("")
        .matches(".* -jar .*(-service|relay-worker)\\.jar");
  }

  private static void kill(String signal, long target) throws Exception {
    var kill = List.of("kill", signal, "--", Long.toString(target));
    assertThat(new ProcessBuilder(kill).inheritIO().start().waitFor()).isZero();
  }
}
