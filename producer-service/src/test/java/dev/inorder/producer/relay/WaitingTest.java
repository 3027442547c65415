package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.RunningProducer.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever wants to know may wait until a step has come as far as that. */
@Timeout(30)
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class WaitingTest {
  private static final int MANY = 2_000;

  private final RunningProducer producer;

  WaitingTest(Engine engine, @TempDir Path folder) {
    this.producer = RunningProducer.on(engine, folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void anAdvanceThatWaitsIsAnsweredWhenItsStepIsAccepted() {
    var waiting = advancing("?wait=accepted&timeout_ms=30000");
    accept();
    var answer = waiting.join();
    assertThat(answer.status()).isEqualTo(201);
    assertThat(answer.json().path("result").asText()).isEqualTo("committed");
    assertThat(answer.json().path("reached").asText()).isEqualTo("accepted");
  }

  @Test
  void anAdvanceThatWaitsIsAnsweredWhenItsStepIsApplied() {
    var waiting = advancing("?wait=applied&timeout_ms=30000");
    accept();
    assertThat(waiting).isNotDone();
    apply(1);
    assertThat(waiting.join().status()).isEqualTo(201);
    assertThat(waiting.join().json().path("reached").asText()).isEqualTo("applied");
    var again = producer.post("/flows/A/advance?wait=applied", RunningProducer.step("A", 1));
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json().path("reached").asText()).isEqualTo("applied");
  }

  @Test
  void whatIsCommittedIsSaidToBeAlsoWhereNobodyCanLookFurther() throws SQLException {
    try (var connection = DriverManager.getConnection(producer.url());
        var statement = connection.createStatement()) {
      statement.execute("DROP TABLE diverged");
    }
    var answer = producer.post("/flows/A/advance?wait=applied", RunningProducer.step("A", 1));
    assertThat(answer.status()).isEqualTo(202);
    assertThat(answer.json().path("result").asText()).isEqualTo("committed");
    assertThat(answer.json().path("reached").asText()).isEqualTo("committed");
  }

  @ParameterizedTest
  @CsvSource({"accepted, 0, committed", "applied, 0, committed", "applied, 1, accepted"})
  void whenTimeIsOverTheAnswerSaysHowFarTheStepCame(String wait, int accepted, String reached) {
    producer.commit("A", 1);
    if (accepted > 0) {
      accept();
    }
    var path = "/flows/A/advance?timeout_ms=20&wait=" + wait;
    var answer = producer.post(path, RunningProducer.step("A", 1));
    assertThat(answer.status()).isEqualTo(202);
    assertThat(answer.json().path("result").asText()).isEqualTo("existing");
    assertThat(answer.json().path("reached").asText()).isEqualTo(reached);
  }

  @Test
  void aRefusalDoesNotWait() {
    producer
        .post("/flows/A/advance?wait=applied&timeout_ms=30000", RunningProducer.step("A", 2))
        .isProblem(412, "stale");
  }

  @Test
  void aFlowIsWaitedForFromBeforeItsFirstStep() {
    var waiting = getting("/flows/A?wait=applied:1&timeout_ms=30000");
    producer.commit("A", 1);
    accept();
    apply(1);
    assertThat(waiting.join().status()).isEqualTo(200);
    assertThat(waiting.join().json()).isEqualTo(producer.get("/flows/A").json());
  }

  @Test
  void aFlowThatDoesNotComeSoFarIsShownAsItIs() {
    producer.commit("A", 1);
    var answer = producer.get("/flows/A?wait=committed:2&timeout_ms=20");
    assertThat(answer.status()).isEqualTo(202);
    assertThat(answer.json()).isEqualTo(producer.get("/flows/A").json());
    var none = producer.get("/flows/none?wait=committed:1&timeout_ms=0");
    assertThat(none.status()).isEqualTo(202);
    assertThat(none.json().path("state").asText()).isEqualTo("new");
    assertThat(none.json().path("seq").asInt()).isZero();
  }

  @Test
  void thousandsMayWaitForTheSameFlow() {
    var waiting =
        IntStream.range(0, MANY)
            .mapToObj(ignored -> getting("/flows/A?wait=applied:1&timeout_ms=30000"))
            .toList();
    producer.commit("A", 1);
    accept();
    apply(1);
    assertThat(waiting.stream().map(CompletableFuture::join).map(Answer::status))
        .hasSize(MANY)
        .containsOnly(200);
  }

  @Test
  void whoeverWaitsIsLetGoByAStop() {
    producer.commit("A", 1);
    var waiting = getting("/flows/A?wait=applied:1&timeout_ms=30000");
    await().until(() -> producer.watchedFlows() == 1);
    var stop = producer.stop();
    assertThat(waiting.join().status()).isEqualTo(202);
    stop.join();
  }

  @ParameterizedTest
  @CsvSource({
    "/flows/A?wait=applied, /wait",
    "/flows/A?wait=applied:0, /wait",
    "/flows/A?wait=done:1, /wait",
    "/flows/A?wait=applied:1&timeout_ms=30001, /timeout_ms",
    "/flows/A?wait=applied:1&timeout_ms=-1, /timeout_ms",
    "/flows/A?timeout_ms=1, /timeout_ms"
  })
  void aWaitThatIsNotUnderstoodIsRefused(String path, String pointer) {
    producer.get(path).isInvalidAt(pointer);
  }

  @Test
  void anAdvanceWhoseWaitIsNotUnderstoodLeavesNothingBehind() {
    producer
        .post("/flows/A/advance?wait=applied:1", RunningProducer.step("A", 1))
        .isInvalidAt("/wait");
    assertThat(producer.rows()).isEmpty();
  }

  private CompletableFuture<Answer> advancing(String query) {
    return producer.posting("/flows/A/advance" + query, RunningProducer.step("A", 1));
  }

  private CompletableFuture<Answer> getting(String path) {
    return producer.sending(producer.request(path).method("GET", BodyPublishers.noBody()));
  }

  private void accept() {
    var events = List.<String>of();
    while (events.isEmpty()) {
      var claim = producer.post("/outbox/claims", "{\"max\":10,\"wait_ms\":30000}").json();
      events = claim.path("events").findValuesAsText("event_id");
      if (!events.isEmpty()) {
        producer.report(claim.path("claim").asText(), events.getFirst() + " accepted");
      }
    }
  }

  private void apply(int seq) {
    var position = producer.get("/progress").json().path("position").asText();
    var changes =
        """
        {"applied":[{"flow_id":"A","seq":%d}],"stalls":[],"next":"%sn","from_start":false}\
        """
            .formatted(seq, position);
    assertThat(producer.post("/progress?after=" + position, changes).status()).isEqualTo(200);
  }
}
