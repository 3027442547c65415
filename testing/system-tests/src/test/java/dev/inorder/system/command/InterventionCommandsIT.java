package dev.inorder.system.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.check.Backup;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands that resolve stalled flows, and backup and resume after them. */
@Processes({})
@Tag("proof")
class InterventionCommandsIT extends StackTest {
  private static final String REASON = "--reason=ticket 42";

  @Test
  @Processes(Service.PRODUCER)
  void backupAndResumePassAfterEveryIntervention() throws IOException, SQLException {
    stack.startAll();
    stall();
    assertThat(CommandRun.against(stack, "advance", "A", "confirmed").errors())
        .contains("flow A is stalled");
    assertThat(run("retry", "--all", REASON, "--dry-run"))
        .contains("event A1", "event C1", "5 would be");
    assertThat(run("retry", "--all", REASON, "--cause=invalid_payload", "--starts-with=D"))
        .contains("Retried 1.");
    assertThat(CommandRun.against(stack, "retry", "A", REASON, "--dry-run").exitCode())
        .isEqualTo(2);
    assertThat(CommandRun.against(stack, "void", "C1").exitCode()).isEqualTo(2);
    assertThat(run("void", "C1", REASON, "--dry-run")).contains("would be voided");

    run("acknowledge", "A1", REASON);
    run("evict", "--flow=B", "--seq=1", REASON);
    run("void", "C1", REASON);
    run("void", "XD", REASON);
    await()
        .untilAsserted(() ->
            assertThat(run("flow", "A") + run("flow", "B") + run("flow", "C"))
                .containsPattern("acknowledged +no")
                .contains("voided")
                .doesNotContain("waiting"));
    assertThat(run("retry", "A")).contains("Flow A has no pending events");
    assertThat(
            CommandRun.against(stack, "advance", "A", "reserved", "--event-id=A1", "--wait=applied")
                .exitCode())
        .isEqualTo(1);
    repair();

    var backup = new Backup(folder.resolve("backup"));
    assertThat(
            backup
                .make(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER))
                .faults())
        .isEmpty();
    stack.kill(Service.PRODUCER);
    backup.restoreProducer(stack.database(Service.PRODUCER));
    stack.start(Service.PRODUCER);
    assertThat(run("resume")).contains("Recommitted 0 events", "resumed in epoch");
  }

  private void stall() {
    run("advance", "C", "reserved", "--amount=3", "--schema=2", "--event-id=C1", "--wait=accepted");
    Map.of("A", 3, "B", -1, "D", -1)
        .forEach((flow, amount) ->
            consumer()
                .post(
                    "/inbox",
                    "{\"event_id\":\"X%s\",\"flow_id\":\"%<s\",\"seq\":1,\"kind\":\"reserved\",\"schema\":1,\"payload\":{\"amount\":%d}}"
                        .formatted(flow, amount)));
    run("advance", "A", "reserved", "--amount=3", "--event-id=A1");
    run("advance", "B", "reserved", "--amount=3", "--event-id=B1");
    await()
        .untilAsserted(() ->
            assertThat(run("flow") + run("explain", "A"))
                .contains("2 quarantined, 3 blocked", "inorder acknowledge A1"));
  }

  private void repair() throws IOException, SQLException {
    var original =
        Files.writeString(folder.resolve("A1.json"), "\uFEFF" + run("outbox", "A1", "--json"));
    try (var connection =
            DriverManager.getConnection("jdbc:sqlite:" + stack.database(Service.PRODUCER));
        var statement = connection.createStatement()) {
      statement.execute("UPDATE outbox SET body = '{' WHERE event_id IN ('A1', 'B1')");
    }
    assertThat(run("outbox")).contains("(damaged)");
    run("repair", "B1", REASON);
    run("repair", "A1", REASON, "--file=" + original);
  }

  private String run(String... arguments) {
    return CommandRun.against(stack, arguments).ok();
  }
}
