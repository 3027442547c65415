package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** What failures write, counted in rows. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeFailureCostTest extends TakeFixture {
  private static final String FAIL_ALL =
      "SELECT $.fail('stock', 'A' || i, 1, 'down') FROM generate_series(0, %d) AS i";

  @Test
  void failingAWholeBatchRewritesEachRowAtMostTwice() throws SQLException {
    queueFlows(300);
    var worker = worker();
    assertThat(take(worker, 300)).hasSize(300);
    worker.rollback();

    assertThat(query(worker, FAIL_ALL.formatted(299))).hasSize(300);

    assertThat(updatedRows(worker)).isBetween(300, 600);
  }

  @Test
  void failThatIsRolledBackTouchesNoOtherEvent() throws SQLException {
    queueFlows(50);
    // The consumer rewrites a flow's last row when it queues the next one.
    queue("", IntStream.range(0, 50).mapToObj(i -> logged("A" + i, 2)).toArray(String[]::new));
    var worker = worker();

    query(worker, FAIL_ALL.formatted(0));

    assertThat(updatedRows(worker)).isEqualTo(1);
  }

  @Test
  void bulkActionLeavesAFlowThatAWorkerIsTrying() throws SQLException {
    queueFlows(2);
    var worker = worker();
    query(worker, FAIL_ALL.formatted(1));
    worker.commit();
    eventually(() -> assertThat(take(worker, 1)).hasSize(1));
    var group = consumer.get("/subscriptions/stock/errors").body().at("/items/0/group").asText();

    var plan =
        act("stock/skip", ",'dry_run':true,'group':'%s'".formatted(group)).path("plan").asText();
    var skipped = act("stock/skip", ",'plan':'%s','group':'%s'".formatted(plan, group));

    assertThat(skipped.toString()).contains("\"done\":1", "\"held\":1");
    worker.commit();
    awaitHandled("stock");
    assertThat(status("stock").path("skipped").asInt()).isEqualTo(1);
  }

  @Test
  void eventThatWasRolledBackWithItsPredecessorFailsOnlyOnceThatIsHandled() throws SQLException {
    queue("", logged("A", 1), logged("A", 2));
    consumer
        .tables()
        .change(
            "UPDATE subscription_event SET ready = 0, attempts = 2, error = 'rolled back', failed_at = 2000,"
                + " retry_at = CASE seq WHEN 1 THEN 2000 END");
    var worker = worker();

    assertThat(take(worker, 2)).hasSize(1);
    worker.commit();

    assertThat(consumer.tables().rows("SELECT seq FROM subscription_event WHERE failed_at > 2000"))
        .as("the events that a skip from before leaves alone")
        .containsExactly("2");
  }

  @Test
  void rollbackOfAFailedEventKeepsItInTheGroupOfItsErrorAndCountsOnce() throws SQLException {
    queueFlows(1);
    var worker = worker();
    query(worker, FAIL_ALL.formatted(0));
    worker.commit();
    eventually(() -> assertThat(take(worker, 1)).hasSize(1));
    worker.rollback();

    awaitStatus("stock", "/last_error/attempts", 2);
    var group = consumer.get("/subscriptions/stock/errors").body().at("/items/0");
    assertThat(group.path("pattern").asText()).isEqualTo("down");
    assertThat(group.at("/latest/0/error").asText()).endsWith("did not commit or call fail");
    query(worker, FAIL_ALL.formatted(0));
    worker.commit();
    awaitStatus("stock", "/last_error/error", "down");
    assertThat(status("stock").at("/last_error/attempts").asInt()).isEqualTo(2);
  }

  private void queueFlows(int flows) {
    queue("", IntStream.range(0, flows).mapToObj(i -> logged("A" + i, 1)).toArray(String[]::new));
  }

  private int updatedRows(Connection worker) throws SQLException {
    return Integer.parseInt(
        query(worker, "SELECT pg_stat_get_xact_tuples_updated('$.subscription_event'::regclass)")
            .getFirst());
  }
}
