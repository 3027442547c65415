package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** {@code from: {subscription: old}} with SQL workers. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class TakeHandoverTest extends TakeFixture {
  private static final String FROM = "\"from\":{\"subscription\":\"%s\"}";
  private static final String TAKE_NEW = "SELECT flow_id || seq FROM $.take('new')";

  @Test
  void openTransactionsOfTheOldNameCountForTheNewOne() throws SQLException {
    queue("", logged("A", 1), logged("B", 1), logged("A", 2));
    var commits = worker();
    var rollsBack = worker();
    assertThat(take(commits, 1)).containsExactly("A1");
    assertThat(take(rollsBack, 1)).containsExactly("B1");

    subscribe("new", FROM.formatted("stock"));

    var worker = worker();
    assertThat(query(worker, TAKE_NEW)).isEmpty();
    commits.commit();
    rollsBack.rollback();
    assertThat(take(commits, 10)).isEmpty();
    consumer.deleteAnyway("/subscriptions/stock");
    List<String> taken = new ArrayList<>();
    eventually(() -> {
      taken.addAll(query(worker, TAKE_NEW));
      worker.commit();
      assertThat(taken).containsExactlyInAnyOrder("A2", "B1");
    });
  }

  @Test
  void successorMaySwitchBetweenSqlAndWebhookAtAnotherReplica() throws SQLException {
    queue("", logged("A", 1), logged("A", 2));
    var worker = worker();
    assertThat(take(worker, 1)).containsExactly("A1");
    worker.commit();
    try (var ignored = consumer) {
      start(InstantSource.system());

      subscribe("mail", FROM.formatted("stock") + "," + receiver.webhook(""));
      awaitHandled("mail");
      receiver.stop();
      queue("", logged("A", 3));
      awaitStatus("mail", "/state", "down");
      subscribe("new", FROM.formatted("mail"));

      eventually(() -> assertThat(query(worker, TAKE_NEW)).containsExactly("A3"));
      assertThat(status("new").path("state").asText()).isEqualTo("active");
      assertThat(receiver.steps()).containsExactly("A2");
    }
  }
}
