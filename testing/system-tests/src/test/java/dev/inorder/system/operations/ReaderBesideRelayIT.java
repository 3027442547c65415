package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.Backup;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands on a producer that serves a relay, and a node with access control as its reader. */
@Tag("proof")
@Processes({})
class ReaderBesideRelayIT extends StackTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";

  private final List<Process> commands = new ArrayList<>();
  private Optional<NodeProcess> reader = Optional.empty();

  @Override
  public Surroundings surroundings() {
    return super.surroundings().with(Map.of("PRODUCER_NAME", "orders"));
  }

  @AfterEach
  void stopProcesses() {
    commands.forEach(Process::destroy);
    commands.forEach(command -> command.onExit().join());
    reader.ifPresent(NodeProcess::close);
  }

  @Test
  @Processes({Service.PRODUCER, Service.RELAY})
  void resumeRecoversFromTheRelaysConsumerAndFromAReaderThatIsFurtherAhead() throws Exception {
    stack.startAll();
    run("types", "register", Files.writeString(folder.resolve("log.yaml"), "type: log").toString());
    var audit = startReader();
    run("advance", "A", "log.line", "--wait=applied");
    var backup = new Backup(folder.resolve("backup"));
    backup.make(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER));
    run("advance", "A", "log.line", "--wait=applied");
    stack.kill(Service.RELAY);
    run("advance", "A", "log.line");
    await().until(() -> producer().get("/flows/A?wait=applied:3&reader=audit").status() == 200);
    stack.kill(Service.PRODUCER);
    backup.restoreProducer(stack.database(Service.PRODUCER));
    stack.start(Service.PRODUCER);
    stack.start(Service.RELAY);

    var resume =
        start(
            Map.of("INORDER_READER_TOKEN_AUDIT", TOKEN),
            "resume",
            "--producer=" + producer().url(),
            "--consumer=" + consumer().url(),
            "--reader=audit=" + audit.consumer().url());

    assertThat(resume.waitFor()).as(output()).isZero();
    assertThat(output()).contains("1 events from the consumer", "1 events from reader audit");
    assertThat(run("advance", "A", "log.line", "--wait=applied", "--timeout=30")).contains("seq 4");
    assertThat(faults(List.of())).isEmpty();
    start(
        Map.of("INORDER_TOKEN", TOKEN),
        "listen",
        "--node=" + audit.file(),
        "--source=orders",
        "--from=beginning");
    await().until(() -> output().contains("A  4  log.line"));
    assertThat(output().lines().filter(line -> line.contains("log.line")))
        .containsExactly(
            "A  1  log.line  {}", "A  2  log.line  {}", "A  3  log.line  {}", "A  4  log.line  {}");
  }

  private NodeProcess startReader() {
    var node =
        new NodeProcess(
            "audit", Surroundings.closed(HOME, folder.resolve("audit")).forAShortLife(), log::add);
    node.configure(
        """
        tokens: { operate: %s }
        upstreams: { orders: { url: "%s", from: beginning } }
        """
            .formatted(TOKEN, producer().url()));
    node.start(Map.of());
    reader = Optional.of(node);
    node.awaitStart();
    return node;
  }

  /** A process of its own, because the commands read tokens from the environment. */
  private Process start(Map<String, String> variables, String... arguments) throws IOException {
    var command = new ProcessBuilder(HOME.resolve("inorder").toAbsolutePath().toString());
    command.command().addAll(List.of(arguments));
    command.environment().putAll(variables);
    commands.add(
        command
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start());
    return commands.getLast();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  private String run(String... arguments) {
    return CommandRun.against(stack, arguments).ok();
  }
}
