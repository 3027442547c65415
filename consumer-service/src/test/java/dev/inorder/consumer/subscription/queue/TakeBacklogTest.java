package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.TestSize;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code take} with thousands of events, many rollbacks and old snapshots. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeBacklogTest extends TakeFixture {
  private static final List<String> TWENTIETHS =
      List.of("F020", "F120", "F220", "F320", "F420", "F520");

  @Test
  void retriesGoOnAfterRollbacksOfSeveralFullBatches() throws SQLException {
    queueMany(6_000, i -> logged("F" + i / 1_000, i % 1_000 + 1));
    var worker = worker();
    var leastAttempts = "SELECT min(attempts) >= 3 FROM subscription_event WHERE seq = 1";

    eventually(() -> {
      take(worker, 1_000);
      worker.rollback();
      assertThat(consumer.tables().rows(leastAttempts)).containsExactly("t");
    });

    assertThat(status("stock").path("failing_flows").asInt()).isEqualTo(6);
    List<String> handled = new ArrayList<>();
    for (int flow = 0; flow < 6; flow++) {
      handleUntilSeq21(worker(), handled);
    }
    assertThat(handled).containsAll(TWENTIETHS);
    assertThat(handled.stream().filter(each -> each.startsWith("F5")).limit(20))
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, 20).mapToObj(seq -> "F5" + seq).toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5_000})
  void takeReadsNoMorePagesAfterThousandsOfEventsUnderAnOldSnapshot(int flows) throws SQLException {
    var old = worker();
    old.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    query(old, "SELECT 1");
    queue("", logged("failing", 1));
    consumer
        .tables()
        .change(
            "UPDATE subscription_event SET ready = 0, attempts = 9, error = '', failed_at = 0, retry_at = 1e15");
    int events = TestSize.of(3_000, 1_000);
    queueMany(events + 100, i -> logged("F" + i % flows, i / flows + 1));
    var worker = worker();
    handleSingly(worker, 20);
    long before = pagesPerTake(worker);

    handleSingly(worker, events);

    // The indexes have grown by a level.
    assertThat(pagesPerTake(worker)).isBetween(1L, before + before / 4);
  }

  @Test
  void flowThatRecoversBehindTheBoundGoesOnWithoutAConsumer() throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("B", 1), logged("B", 2), logged("C", 1));
    var worker = worker();
    query(worker, "SELECT $.fail('stock', 'A', 1, 'why'), $.fail('stock', 'B', 1, 'why')");
    worker.commit();
    awaitBound();

    consumer.post("/subscriptions/stock/flows/B/skip", BY);
    consumer.stop();

    List<String> handled = new ArrayList<>();
    eventually(() -> {
      handled.addAll(take(worker, 10));
      worker.commit();
      assertThat(handled).containsExactlyInAnyOrder("A1", "A2", "B2", "C1");
    });
  }

  /** The worker keeps that event, so that the next worker need not retry the rest of its flow. */
  private void handleUntilSeq21(Connection worker, List<String> handled) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> {
          var taken = take(worker, 1_000);
          if (taken.size() == 1 && taken.getFirst().matches("F.21")) {
            return true;
          }
          worker.commit();
          handled.addAll(taken);
          return handled.containsAll(TWENTIETHS);
        });
  }

  private void queueMany(int count, IntFunction<String> event) {
    for (int first = 0; first < count; first += 1_000) {
      queue(
          "",
          IntStream.range(first, Math.min(count, first + 1_000))
              .mapToObj(event)
              .toArray(String[]::new));
    }
  }

  private void handleSingly(Connection worker, int count) throws SQLException {
    for (int i = 0; i < count; i++) {
      assertThat(take(worker, 1)).hasSize(1);
      worker.commit();
    }
  }

  private void awaitBound() {
    var isCurrent =
        "SELECT 1 FROM subscription_bound WHERE position = (SELECT min(position) FROM subscription_event WHERE ready = 1)";
    eventually(() -> assertThat(consumer.tables().rows(isCurrent)).isNotEmpty());
  }

  /** The least of a few calls, since some split a page or look at failed events first. */
  private long pagesPerTake(Connection worker) throws SQLException {
    awaitBound();
    var pages =
        "SELECT sum(pg_stat_get_xact_blocks_fetched(oid)) FROM pg_class WHERE relnamespace = '$'::regnamespace";
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 10; i++) {
      long before = Long.parseLong(query(worker, pages).getFirst());
      assertThat(take(worker, 1)).hasSize(1);
      least = Math.min(least, Long.parseLong(query(worker, pages).getFirst()) - before);
      worker.commit();
    }
    return least;
  }
}
