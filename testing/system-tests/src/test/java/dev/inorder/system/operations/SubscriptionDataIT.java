package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.check.Backup;
import dev.inorder.event.Event;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.PatientClient;
import dev.inorder.system.Processes;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.Tables;
import dev.inorder.system.handlers.Receiver;
import dev.inorder.system.handlers.ReceiverLog;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Subscriptions survive a restore and a migration. At first the receiver refuses flow B. */
@Tag("proof")
@Processes({})
class SubscriptionDataIT extends StackTest {
  private static final String BY = "{\"actor\":\"tester\",\"reason\":\"a test\"}";
  private static final List<String> SOURCES =
      List.of("00000000-0000-4000-8000-000000000001", "00000000-0000-4000-8000-000000000002");

  /** More than one page of the migration. */
  private static final int BACKLOG = 1_200;

  private final int port = FreePort.find();
  private volatile boolean refusesB = true;

  @SuppressWarnings("NullAway.Init")
  private Receiver receiver;

  @BeforeEach
  void startReceiver() throws IOException {
    receiver =
        new Receiver(
            port, folder.resolve("log"), body -> !refusesB || !body.contains("\"flow_id\":\"B\""));
  }

  @AfterEach
  void stopReceiver() {
    receiver.close();
  }

  @Test
  @Processes(Service.CONSUMER)
  void restoredConsumerKeepsItsQueueAndPausesWebhooksUntilResumed() throws Exception {
    stack.startAll();
    subscribe("mail", "");
    var client = new PatientClient(this::producer);
    client.advance("A");
    client.advance("B");
    await().until(() -> consumerTables().count("effect") == 6);
    awaitBacklog("mail", 3, 1);
    var backup = new Backup(folder.resolve("backup"));
    var report = backup.make(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER));
    assertThat(report.faults()).isEmpty();
    client.advance("C");
    await().until(() -> acknowledged().size() == 6);

    stack.kill(Service.CONSUMER);
    backup.restoreConsumer(stack.database(Service.CONSUMER));
    refusesB = false;
    stack.start(Service.CONSUMER);
    await().until(() -> consumerTables().count("subscription_event") == 6);
    assertThat(status("mail").path("state").asText()).isEqualTo("paused");
    assertThat(status("mail").path("reason").asText()).contains("restored or lost", "resume");
    assertThat(status("mail").at("/last_error/flow_id").asText()).isEqualTo("B");
    assertThat(status("mail").at("/last_error/error").asText()).contains("500");
    assertThat(consumerTables().rows("SELECT flow_id, seq FROM subscription_cursor"))
        .containsExactly("A 3");
    assertThat(acknowledged()).hasSize(6);
    assertThat(faults()).isEmpty();

    post("/subscriptions/mail/resume", BY);
    awaitBacklog("mail", 0, 0);
    assertThat(acknowledged().stream().skip(6).map(SubscriptionDataIT::step))
        .containsExactlyInAnyOrder("B1<0", "B2<1", "B3<2", "C1<0", "C2<1", "C3<2");
    for (var entry : acknowledged()) {
      var committed = producer().get("/outbox/" + entry.body().at("/event/event_id").asText());
      assertThat(entry.body().path("committed_at").asText())
          .isNotEmpty()
          .isEqualTo(committed.body().path("committed_at").asText());
    }
    assertThat(faults()).isEmpty();
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  @Processes(Service.CONSUMER)
  void migrationOfTwoSourcesLosesAndRepeatsNothing() throws Exception {
    stack.start(Service.CONSUMER);
    for (var source : SOURCES) {
      assertThat(consumer().put("/sources/" + source, "{}").status()).isEqualTo(200);
    }
    applyInEachSource(Stream.of(event("Earlier", 1)));
    subscribe("held", "\"kinds\":[\"reserved\"],");
    post("/subscriptions/held/pause", BY);
    for (int half = 0; half < 2; half++) {
      var flows = IntStream.range(half * BACKLOG / 2, (half + 1) * BACKLOG / 2);
      applyInEachSource(flows.mapToObj(i -> event("F" + i, 1)));
    }
    subscribe("mail", "");
    applyInEachSource(Stream.of(event("A", 1), event("B", 1), event("B", 2)));
    awaitBacklog("mail", 4, 2);
    await().until(() -> consumerTables().count("subscription_event") == BACKLOG + 4);
    var relayPosition = consumer().get("/progress").body().path("next").asText();
    assertThat(stack.process(Service.CONSUMER).stop()).isZero();
    var queue = "SELECT flow_id, seq, position, attempts, error FROM subscription_event";
    var before = consumerTables().rows(queue);

    var url = PostgresServer.newPlace();
    var migration = startMigrate(stack.database(Service.CONSUMER).toString(), url);
    var output = migration.inputReader().lines().toList();
    assertThat(migration.waitFor()).as("%s", output).isZero();
    assertThat(new Tables(url).rows(queue)).containsExactlyInAnyOrderElementsOf(before);
    refusesB = false;
    stack.start(Service.CONSUMER, Map.of("CONSUMER_DB", url));
    var progress = consumer().get("/progress?after=" + relayPosition).body();
    assertThat(progress.path("from_start").asText()).isEqualTo("false");
    applyInEachSource(Stream.of(event("A", 2)));
    awaitBacklog("mail", 0, 0);
    assertThat(status("mail").path("state").asText()).isEqualTo("active");
    assertAcknowledgedInEachSource(List.of("A1<0", "A2<1", "B1<0", "B2<1"));

    assertThat(status("held").path("reason").asText()).isEqualTo("a test");
    int byMail = acknowledged().size();
    post("/subscriptions/held/resume", BY);
    awaitBacklog("held", 0, 0);
    assertThat(acknowledged().stream().skip(byMail).map(ReceiverLog.Entry::id))
        .doesNotHaveDuplicates()
        .hasSize(2 * (BACKLOG + 2));
  }

  private void assertAcknowledgedInEachSource(List<String> steps) throws IOException {
    for (var source : SOURCES) {
      assertThat(acknowledged())
          .filteredOn(entry -> entry.body().path("source").asText().equals(source))
          .map(SubscriptionDataIT::step)
          .containsExactlyInAnyOrderElementsOf(steps);
    }
  }

  private void applyInEachSource(Stream<Event> events) {
    var batch = events.map(Event::body).collect(Collectors.joining(",", "{\"events\":[", "]}"));
    for (var source : SOURCES) {
      post("/inbox/batch?source=" + source, batch);
      await()
          .until(
              () -> consumer().get("/overview?source=" + source).body().at("/events/to_apply"),
              left -> left.asInt(-1) == 0);
    }
  }

  private void subscribe(String name, String members) {
    var definition = "{\"from\":\"now\"," + members + Receiver.webhook(port) + "}";
    var reply = consumer().put("/subscriptions/" + name, definition);
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(201);
  }

  private void post(String path, String body) {
    var reply = consumer().post(path, body);
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(200);
  }

  /** Waits long enough for the backoff of a flow that has failed a few times. */
  private void awaitBacklog(String name, int lag, int failingFlows) {
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> status(name),
            now ->
                now.path("lag").asInt(-1) == lag
                    && now.path("failing_flows").asInt(-1) == failingFlows);
  }

  private JsonNode status(String name) {
    return consumer().get("/subscriptions/" + name).body();
  }

  private List<ReceiverLog.Entry> acknowledged() throws IOException {
    return ReceiverLog.read(folder.resolve("log")).stream()
        .filter(ReceiverLog.Entry::isAcknowledgement)
        .toList();
  }

  /** Such as {@code B2<1}, where 1 is the {@code previous_seq}. */
  private static String step(ReceiverLog.Entry entry) {
    return entry.flow() + entry.seq() + "<" + entry.previousSeq();
  }

  private static Event event(String flow, int seq) {
    return SampleFlow.Script.BUILT_IN.flow(flow).event(seq);
  }
}
