package dev.inorder.producer.timeout;

import static dev.inorder.producer.timeout.TimedProducer.ORDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.producer.timeout.TimedProducer.Way;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The rule is the same in Java, on both engines, and in the SQL function. */
@ParameterizedClass
@MethodSource("dev.inorder.producer.timeout.TimedProducer$Way#all")
@Tag("proof")
class TimeoutTest {
  private final TimedProducer producer;

  TimeoutTest(Way way, @TempDir Path folder) {
    producer = new TimedProducer(way, folder, Map.of());
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void startsAgainAfterTheClockIsSetBack() {
    producer.append("A", "placed");

    producer.setBack(Duration.ofHours(1));

    await()
        .untilAsserted(() ->
            assertThat(Duration.between(producer.now(), producer.dueAt("A").orElseThrow()))
                .isBetween(Duration.ofMinutes(14), Duration.ofMinutes(15)));
  }

  @Test
  void enteringStartsItASelfTransitionKeepsItAndLeavingEndsIt() {
    assertStarts("A", "filled", Duration.ofDays(7));
    assertStarts("A", "placed", Duration.ofMinutes(15));

    producer.pass(Duration.ofMinutes(5));
    var due = producer.dueAt("A");
    producer.append("A", "noted");
    assertThat(producer.dueAt("A")).isEqualTo(due);

    assertStarts("A", "paid", Duration.parse("P1DT1H1M1S"));
    assertStarts("A", "declined", Duration.ofMinutes(15));
    producer.append("A", "expired");
    producer.append("erased", "placed");
    producer.erase("erased");
    assertThat(producer.running.column("SELECT due_at FROM flow")).containsExactly(null, null);
  }

  @Test
  void timeoutContinuesTheTraceOfTheLastEvent() {
    var trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    var running = producer.running;
    producer.append("A", "placed");
    producer.append("B", "placed");
    running.send(
        running
            .request("/flows/A/advance")
            .header("Content-Type", "application/json")
            .header("traceparent", trace)
            .POST(BodyPublishers.ofString("{\"event_id\":\"A2\",\"kind\":\"order.noted\"}")));

    producer.pass(Duration.ofDays(1));

    producer.awaitEvents("A", "placed", "noted", "expired");
    producer.awaitEvents("B", "placed", "expired");
    assertThat(
            running.column(
                "SELECT traceparent FROM outbox WHERE event_id LIKE 'timeout-%' ORDER BY flow_id"))
        .containsExactly(trace, null);
  }

  @Test
  void onlyADueTimeoutFiresAndOneThatKeepsTheStateFiresOnce() {
    producer.append("late", "placed");
    producer.append("paid", "placed", "paid", "reminded");
    producer.append("cart", "filled");

    producer.pass(Duration.ofDays(2));

    producer.awaitEvents("late", "placed", "expired");
    producer.awaitEvents("paid", "placed", "paid", "reminded", "reminded");
    assertThat(producer.events("cart")).containsExactly("filled");
    producer.post("late", "paid").isProblem(422, "invalid_transition");
    assertThat(
            producer.running.column("SELECT body FROM outbox WHERE flow_id = 'late' AND seq = 2"))
        .singleElement()
        .asString()
        .matches("\\{\"event_id\":\"timeout-.{36}\",.*\"payload\":\\{},\"schema\":1,\"seq\":2}");

    producer.append("paid", "reminded");
    assertThat(producer.dueAt("paid")).isEmpty();
    assertThat(producer.why("paid")).contains("(order.reminded after 1d1h1m1s) is not running");
    assertThat(producer.why("cart"))
        .containsPattern("state cart \\(order.dropped after 7d\\) is due in (5d|4d23h)");
    assertThat(producer.why("late")).doesNotContain("timeout");
  }

  @Test
  void changedDefinitionKeepsDueTimesAndARemovedTimeoutDoesNotFire() {
    producer.append("removed", "filled");
    producer.append("changed", "placed");
    producer.register(ORDER.replace("{ 1d1h1m1s: reminded }", "off"));
    producer.append("added", "placed", "paid");
    var due = producer.dueAt("changed");

    producer.register(ORDER.replace("{ 7d: dropped }", "off").replace("15m: expired", "1h: noted"));

    producer.append("added", "reminded");
    assertThat(producer.dueAt("added")).isEmpty();
    assertThat(producer.dueAt("removed")).isEmpty();
    assertThat(producer.dueAt("changed")).isEqualTo(due);
    assertStarts("later", "placed", Duration.ofHours(1));
    producer.pass(Duration.ofDays(8));
    producer.awaitNoneRunning();
    assertThat(producer.events("changed")).containsExactly("placed", "noted");
    assertThat(producer.events("removed")).containsExactly("filled");
  }

  @Test
  void fileOfAnOldReplicaLeavesTheTimeoutInForce() {
    var old = ORDER.replace(", after: { 15m: expired }", "");
    producer.register(old);
    producer.register(ORDER);
    producer.append("running", "placed");

    producer.register(old);

    assertStarts("later", "placed", Duration.ofMinutes(15));
    producer.pass(Duration.ofHours(1));
    producer.awaitEvents("running", "placed", "expired");
  }

  private void assertStarts(String flow, String event, Duration timeout) {
    var before = producer.now();
    producer.append(flow, event);
    assertThat(producer.dueAt(flow).orElseThrow().minus(timeout)).isBetween(before, producer.now());
  }
}
