package dev.inorder.producer.relay;

import static dev.inorder.producer.RunningProducer.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.producer.RunningProducer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A producer that archives the events of flows that were finished a day ago. */
@Tag("proof")
class OutboxArchiveTest {
  private final RunningProducer producer;

  OutboxArchiveTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder, Map.of("PRODUCER_KEEP_DAYS", "1"));
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void whatIsArchivedIsAnsweredAsBefore() {
    finish("A");
    producer.commit("last", 1);
    var flow = producer.get("/flows/A").body();
    var events = producer.get("/outbox?flow_id=A").body();
    passTwoDays();
    awaitArchived("A");
    assertThat(outbox()).containsExactly("last-1");
    assertThat(producer.get("/flows/A").body()).isEqualTo(flow);
    assertThat(producer.get("/outbox?flow_id=A").body()).isEqualTo(events);
    assertThat(producer.get("/outbox?flow_id=A&after_seq=0").body()).isEqualTo(events);
    assertThat(producer.get("/outbox?flow_id=A&accepted=true").body()).isEqualTo(events);

    var again = producer.post("/flows/A/advance", step("A", 2));
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json().path("result").asText()).isEqualTo("existing");
    var other = step("A", 2).replace("3", "4");
    producer.post("/flows/A/advance", other).isProblem(409, "conflict");
    await()
        .untilAsserted(() ->
            assertThat(producer.get("/metrics").body())
                .contains("inorder_events_archived_total 3.0"));
  }

  @Test
  void whatSomebodyMayNeedStays() {
    // As after a restore: the consumer had told of all before it was committed again.
    tell(applied("again", 3));
    producer.commit("again", 3);
    deliver("again");
    finish("old", "diverged", "redelivered");
    var again =
        producer.posting(
            "/outbox/redelivered-2/redeliver", "{\"actor\":\"anna\",\"reason\":\"a try\"}");
    await().until(() -> producer.rows().containsKey("redelivery"));
    deliver("redelivered");
    assertThat(again.join().status()).isEqualTo(200);
    tell(
        "{\"flow_id\":\"diverged\",\"seq\":3,\"history\":\"sha256:%s\"}".formatted("0".repeat(64)));
    producer.commit("unfinished", 2);
    deliver("unfinished");
    tell(applied("unfinished", 2));
    producer.commit("unapplied", 3);
    deliver("unapplied");
    producer.commit("unaccepted", 3);
    producer.clock.pass(Duration.ofDays(2));
    finish("young", "last");
    producer.restart();
    awaitArchived("again", "old");
    assertThat(producer.column("SELECT DISTINCT flow_id FROM outbox ORDER BY position"))
        .containsExactly(
            "diverged", "redelivered", "unfinished", "unapplied", "unaccepted", "young", "last");
  }

  @Test
  void aConsumerThatIsEmptiedGetsWhatIsArchivedInItsOrder() {
    finish("A");
    producer.commit("last", 1);
    deliver("last");
    passTwoDays();
    awaitArchived("A");
    producer
        .post(
            "/progress?after=n",
            "{\"applied\":[],\"stalls\":[],\"next\":\"other\",\"from_start\":true}")
        .is(200, "{\"position\":\"other\"}");
    assertThat(outbox()).containsExactly("A-1", "A-2", "A-3", "last-1");
    var claimed = producer.post("/outbox/claims", "{\"max\":1000,\"wait_ms\":0}").json();
    assertThat(claimed.path("events").findValuesAsText("event_id"))
        .containsExactly("A-1", "A-2", "A-3", "last-1");
    assertThat(producer.rows()).doesNotContainKey("archive");
  }

  /** Whose flow is archived is no more asked for by its id alone. */
  @Test
  void anIdThatAnotherFlowTookSinceKeepsTheFirstOneInTheArchive() {
    finish("A");
    producer.commit("last", 1);
    passTwoDays();
    awaitArchived("A");
    assertThat(producer.post("/flows/B/advance", step("A", 1)).status()).isEqualTo(201);
    assertThat(producer.post("/flows/A/advance", step("A", 1)).json().path("result").asText())
        .isEqualTo("existing");
    tell("");
    producer
        .post(
            "/progress?after=n",
            "{\"applied\":[],\"stalls\":[],\"next\":\"other\",\"from_start\":true}")
        .is(200, "{\"position\":\"other\"}");
    assertThat(outbox()).containsExactly("last-1", "A-1");
    assertThat(producer.rows()).containsEntry("archive", 1L);
  }

  @Test
  void aMarkWhoseEventIsArchivedIsNoSignOfARestore() {
    finish("A");
    producer.commit("last", 1);
    passTwoDays();
    awaitArchived("A");
    producer.post(
        "/progress?after=n",
        """
        {"applied":[],"stalls":[],"next":"m","from_start":false,"mark":"1.3.A-3"}\
        """);
    assertThat(producer.post("/flows/last/advance", step("last", 2)).status()).isEqualTo(201);
  }

  @Test
  void theRoomOfWhatIsArchivedIsGivenBackToTheDisk() {
    finish(IntStream.range(0, 100).mapToObj(i -> i + "-".repeat(100)).toArray(String[]::new));
    producer.commit("last", 1);
    int full = pages();
    passTwoDays();
    await().until(() -> pages() < full * 3 / 4);
  }

  private int pages() {
    return Integer.parseInt(producer.column("PRAGMA page_count").getFirst());
  }

  private void passTwoDays() {
    producer.clock.pass(Duration.ofDays(2));
    producer.restart();
  }

  /** Takes flows through all three ledgers. */
  private void finish(String... flows) {
    for (var flow : flows) {
      producer.commit(flow, 3);
      deliver(flow);
      tell(applied(flow, 3));
    }
  }

  private void deliver(String flow) {
    var receipts =
        Stream.of(1, 2, 3)
            .map(seq -> flow + "-" + seq)
            .filter(event -> producer.get("/outbox/" + event).status() == 200)
            .map(event -> event + " accepted");
    producer.report(producer.claim(), receipts.toArray(String[]::new));
  }

  private void tell(String applied) {
    var position = producer.get("/progress").json().path("position").asText();
    producer
        .post(
            "/progress?after=" + position,
            """
            {"applied":[%s],"stalls":[],"next":"n","from_start":false}\
            """
                .formatted(applied))
        .is(200, "{\"position\":\"n\"}");
  }

  private static String applied(String flow, int seq) {
    return "{\"flow_id\":\"%s\",\"seq\":%d}".formatted(flow, seq);
  }

  private void awaitArchived(String... flows) {
    await()
        .until(
            () -> producer.column("SELECT flow_id FROM archive ORDER BY flow_id"),
            List.of(flows)::equals);
  }

  private List<String> outbox() {
    return producer.column("SELECT event_id FROM outbox ORDER BY position");
  }
}
