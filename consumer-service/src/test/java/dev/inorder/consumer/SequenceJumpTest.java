package dev.inorder.consumer;

import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import dev.inorder.storage.Database;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Work and counts depend on the rows, however many positions a sequence has skipped. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SequenceJumpTest extends SubscriptionFixture {
  private static final long FAR = 1_000_000_000_000L;

  @Override
  public Engine engine() {
    return Engine.POSTGRES;
  }

  @Test
  void eventsThatADeadReplicaLeftAreAppliedOnBothSidesOfAJump() {
    try (var replica = replica()) {
      leave(replica, "first");
      awaitApplied(replica, "first");

      leave(replica, "before");
      jump(replica, "inbox");
      leave(replica, "after");

      awaitApplied(replica, "after", "before", "first");
    }
  }

  @Test
  void pageOfTheInboxHasTenThousandRowsHoweverFarApart() {
    consumer.close();
    try (var replica = replica()) {
      replica.write(tx -> {
        tx.change("ALTER SEQUENCE inbox_position_seq INCREMENT 1000000");
        return tx.change(
            """
            INSERT INTO inbox_log (event_id, flow_id, seq, body, received_at)
            SELECT 'E' || n, 'F' || n, 1, '{}', 0 FROM generate_series(1, 10001) AS n\
            """);
      });
      List<Long> positions =
          replica.read(view ->
              view.list("SELECT position FROM inbox_log ORDER BY 1", row -> row.integer(1)));
      var activity = new SqlActivity(replica);

      assertThat(activity.endOfPage(0, FAR)).isEqualTo(positions.get(9_999));
      assertThat(activity.endOfPage(positions.get(9_999), FAR)).isEqualTo(FAR);
      assertThat(activity.endOfPage(0, positions.get(5))).isEqualTo(positions.get(5));
    }
  }

  @Test
  void storedEventsOfANewKindIncludeThoseBeforeAJump() {
    subscribe("s", "\"kinds\":[\"log.a\"]," + receiver.webhook(""));
    apply(event("A", 1, "log.b", "{}"));
    try (var replica = replica()) {
      jump(replica, "effect");
    }
    apply(event("A", 2, "log.b", "{}"), event("A", 3, "log.a", "{}"));
    awaitHandled("s");

    subscribe("s", "\"kinds\":[\"log.*\"]," + receiver.webhook(""));

    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A3", "A1", "A2");
  }

  private Database replica() {
    var place = Objects.requireNonNull(settings.get("CONSUMER_DB"));
    return new SqlStores(Engine.POSTGRES, place).database();
  }

  private static void jump(Database database, String table) {
    database.write(
        tx -> tx.one("SELECT setval('%s_position_seq', ?)".formatted(table), row -> true, FAR));
  }

  /** Accepts an event, and does not apply it. */
  private static void leave(Database database, String flow) {
    SqlStores.inbox(database, InboxLimits.DEFAULT, InstantSource.system())
        .receive(List.of(step(flow, 1)), Map.of(), Provenance.UNKNOWN);
  }

  private static void awaitApplied(Database database, String... flows) {
    eventually(() -> {
      List<String> applied =
          database.read(
              view -> view.list("SELECT flow_id FROM effect ORDER BY 1", row -> row.text(1)));
      assertThat(applied).containsExactly(flows);
    });
  }
}
