package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.Backup;
import dev.inorder.event.Limits;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./inorder resume} after a restore that lost typed events and their definitions. */
@Tag("proof")
@Processes(Service.PRODUCER)
class TypedResumeIT extends StackTest {
  private static final String JOB = "type: job\ninitial: busy\nstates: {busy: {on: {%s}}}";

  /** Together more than a page or a batch can hold. */
  private static final int LARGE_EVENTS = 66;

  @Test
  @Processes({Service.PRODUCER, Service.CONSUMER, Service.RELAY})
  void resumeRestoresTypesAndIdenticalEvents() throws IOException {
    stack.startAll();
    register(JOB.formatted("ran: busy"));
    run("advance", "eu/订单 7", "job.ran", "--wait=applied");
    var backup = new Backup(folder.resolve("backup"));
    backup.make(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER));
    commitWithNewDefinitions();
    consumer().put("/flow-types/unrelated", "type: unrelated");
    var digests = digests();

    stack.kill(Service.PRODUCER);
    backup.restoreProducer(stack.database(Service.PRODUCER));
    stack.start(Service.PRODUCER);

    assertThat(run("resume"))
        .contains("job: updated", "blob: created", (LARGE_EVENTS + 1) + " events")
        .doesNotContain("unrelated");
    assertThat(digests()).hasSize(LARGE_EVENTS + 2).isEqualTo(digests);
    assertThat(run("advance", "eu/订单 7", "job.slept", "--wait=applied", "--timeout=30"))
        .contains("seq 3");
    assertThat(faults(List.of())).isEmpty();
  }

  @Test
  void resumeRecoversDueTimesAndKeepsTheProducersTimeouts() throws IOException {
    var timed =
        "type: job\ninitial: new\nstates: {new: {on: {ran: busy}}, busy: {on: {slept: new}, after: {%s: slept}}}";
    stack.startAll();
    register(timed.formatted("1h"));
    producer().put("/flow-types/job", timed.formatted("2h"));
    var grown = "type: grown\ninitial: busy\nstates: {busy: {on: {ran: busy%s}}";
    register(grown.formatted("}"));
    var backup = new Backup(folder.resolve("backup"));
    backup.make(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER));
    run("advance", "J", "job.ran", "--wait=applied");
    register(grown.formatted(", slept: busy}, after: {1h: slept}"));
    run("advance", "G", "grown.ran", "--wait=applied");
    var committedAt = producer().get("/outbox").body().at("/items/0/committed_at").asText();
    var due = Instant.parse(committedAt).plus(Duration.ofHours(2));

    stack.kill(Service.PRODUCER);
    backup.restoreProducer(stack.database(Service.PRODUCER));
    stack.start(Service.PRODUCER);
    run("resume");

    assertThat(Instant.parse(producer().get("/flows/J").body().path("due_at").asText()))
        .isEqualTo(due);
    assertThat(run("explain", "J")).contains("job.slept", "timeout");
    assertThat(producer().get("/flows/G").body().has("due_at"))
        .as("a timeout that came with its transition")
        .isTrue();
    assertThat(faults(List.of())).isEmpty();
  }

  @Test
  void reversedFlowNeedsTwoPasses() throws IOException {
    stack.startAll();
    register("type: log");
    run("advance", "L", "log.line", "--wait=applied");
    var backup = new Backup(folder.resolve("backup"));
    backup.make(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER));
    stack.kill(Service.PRODUCER);
    for (int seq = 30; seq > 1; seq--) {
      var event =
          "{\"event_id\":\"L%d\",\"flow_id\":\"L\",\"seq\":%<d,\"kind\":\"log.line\",\"schema\":1,\"payload\":{}}"
              .formatted(seq);
      consumer().post("/inbox", event);
    }
    await().until(() -> consumerTables().count("effect") == 30);
    backup.restoreProducer(stack.database(Service.PRODUCER));
    stack.start(Service.PRODUCER);

    assertThat(run("resume")).contains("29 events");
    // Two reads each probe the batch, probe the flow's last event and commit. Two more only
    // probe.
    assertThat(producer().get("/metrics").body().asText())
        .containsPattern("_count\\{.*\"/flows/advance\".*} 8\\b");
  }

  private void commitWithNewDefinitions() throws IOException {
    register(JOB.formatted("ran: busy, slept: busy"));
    register("type: blob\nevents: {put: {1: {properties: {n: {minimum: 0.00000010}}}}}");
    var exact =
        "{\"%s\":[12.50,0.0,1e-30,%s,\"😀\\u0000\"]}"
            .formatted("k".repeat(60_000), "9".repeat(400));
    run("advance", "eu/订单 7", "job.slept", "--data", exact, "--wait=applied");
    var large = "{\"text\":\"" + "x".repeat(Limits.TYPED_EVENT_BYTES - 200) + "\"}";
    for (int i = 0; i < LARGE_EVENTS; i++) {
      run("advance", "large", "blob.put", "--data", large);
    }
    await().until(() -> consumerTables().count("effect") == LARGE_EVENTS + 2);
  }

  private List<String> digests() {
    return Pattern.compile("sha256:\\w+")
        .matcher(run("outbox", "--limit=100", "--json"))
        .results()
        .map(found -> found.group())
        .toList();
  }

  private void register(String definition) throws IOException {
    run("types", "register", Files.writeString(folder.resolve("type.yaml"), definition).toString());
  }

  private String run(String... arguments) {
    return CommandRun.against(stack, arguments).ok();
  }
}
