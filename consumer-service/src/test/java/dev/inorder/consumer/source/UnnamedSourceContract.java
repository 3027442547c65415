package dev.inorder.consumer.source;

import static dev.inorder.consumer.Samples.altered;
import static dev.inorder.consumer.Samples.step;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first database gets its source while another source uses it. */
abstract class UnnamedSourceContract {
  static final String X = "1ba75bdb-67d0-40af-965d-4caadd4c52d1";
  static final String Y = "2ba75bdb-67d0-40af-965d-4caadd4c52d1";
  static final Reply UNKNOWN = Reply.problem(403, "unknown_source");

  Engine engine = Engine.SQLITE;
  @TempDir Path folder;
  private final List<RunningConsumer> running = new ArrayList<>();
  private RunningConsumer consumer;

  /** A second replica on PostgreSQL, and the same consumer on SQLite. */
  private RunningConsumer replica;

  @BeforeEach
  void start() {
    boolean isShared = engine == Engine.POSTGRES;
    var database = isShared ? PostgresServer.newPlace() : folder.resolve("consumer.db").toString();
    consumer = start(database);
    replica = isShared ? start(database) : consumer;
  }

  @AfterEach
  void stop() {
    running.forEach(RunningConsumer::close);
  }

  @Test
  void longPollIsRefusedWhenAnotherSourceDeliversFirst() throws Exception {
    var poll = longPoll(X);
    deliver(replica, Y, "A");
    assertThat(poll.get(20, SECONDS)).isEqualTo(UNKNOWN);
  }

  @Test
  void longPollContinuesWhenItsOwnSourceDeliversFirst() throws Exception {
    var poll = longPoll(X);
    deliver(replica, X, "A");
    var page = poll.get(20, SECONDS);
    assertThat(page.items("applied", "flow_id")).containsExactly("A");
    assertThat(page.body().path("source").asText()).isEqualTo(X);
  }

  @Test
  void longPollMovesToTheDatabaseThatItsSourceIsGiven() throws Exception {
    consumer.given(step("A", 1));
    await().until(() -> !consumer.get("/progress").items("applied", "flow_id").isEmpty());
    var after = consumer.get("/progress").body().path("next").asText();
    var poll = longPoll(X + "&after=" + after);
    replica.put("/sources/" + X, "{}");
    deliver(replica, Y, "B");

    var page = poll.get(20, SECONDS);

    assertThat(page.items("applied", "flow_id")).isEmpty();
    assertThat(page.body().has("mark")).isFalse();
    assertThat(page.body().path("source").asText()).isEqualTo(X);
  }

  @Test
  void longPollEndsWhenAnotherSourceIsAdded() throws Exception {
    var poll = longPoll(X);
    replica.put("/sources/" + Y, "{}");
    assertThat(poll.get(20, SECONDS)).isEqualTo(UNKNOWN);
  }

  @Test
  void sourceAddedAtAnotherReplicaDoesNotTakeTheFirstDatabase() {
    consumer.given(step("A", 1));
    replica.put("/sources/" + X, "{}");
    deliver(consumer, X, "B");
    assertThat(replica.get("/inbox?source=" + X).body().findValuesAsText("event_id"))
        .containsOnly("B1");
  }

  @Test
  void rejectedDeliveryLeavesNoMarkForOtherSources() {
    consumer.given(step("A", 1));
    var rejected = replica.post("/inbox?mark=1.1.A1&source=" + Y, altered(step("A", 1)).body());
    assertThat(rejected.word()).isEqualTo("id_conflict");
    var page = consumer.get("/progress?source=" + X);
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.body().has("mark")).isFalse();
  }

  private RunningConsumer start(String database) {
    running.add(RunningConsumer.with(Map.of("CONSUMER_DB", database), InstantSource.system()));
    return running.getLast();
  }

  /** Returns once the request waits in the feed. */
  private CompletableFuture<Reply> longPoll(String query) {
    var poll = consumer.getting("/progress?wait_ms=30000&source=" + query);
    await().atMost(Duration.ofSeconds(20)).until(() -> consumer.waitingPolls() == 1);
    return poll;
  }

  static void deliver(RunningConsumer to, String source, String flow) {
    var path = "/inbox?source=%s&mark=1.1.%s1".formatted(source, flow);
    assertThat(to.post(path, step(flow, 1).body()).status()).isEqualTo(202);
  }
}
