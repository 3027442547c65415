package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.Tables;
import dev.inorder.fixtures.Engine;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a subscription misses when a restore of the first database has removed it. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class LostSubscriptionTest extends KindFixture {
  private static final String THIRD_SOURCE = "00000000-0000-4000-8000-000000000003";

  LostSubscriptionTest(Engine engine) {
    super(engine);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void subscriptionThatARestoreOfTheFirstDatabaseRemovedMissesWhatItHadNotHandledElsewhere(
      boolean isNoticed) {
    var second = addSecondSource();
    kinds("log.*");
    applyTo(second, logged("A", 1));
    awaitHandled("s");
    act("s/pause", "");
    applyTo(second, logged("A", 2));
    stopAndLoseSubscriptions();
    if (isNoticed) {
      markRestored(consumer.tables());
    }
    start(InstantSource.system());
    applyTo(second, logged("A", 3));

    kinds("log.*");

    awaitStatus("s", "/missed", 2);
    assertThat(consumer.get("/missed").body().findValuesAsText("last_seq"))
        .containsExactly("2", "3");
    await().untilAsserted(() -> assertThat(metrics()).contains("inorder_inbox_rollbacks 2.0"));
    assertThat(consumer.tables().beside(OTHER_SOURCE).rows("SELECT type FROM restored_type"))
        .as("types whose bases would block")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void subscriptionThatReturnsLongAfterItsLossIsRecognisedOnceByItsLatestName(
      boolean isRestoredTwice) {
    var second = addSecondSource();
    var tables = consumer.tables().beside(OTHER_SOURCE);
    apply(logged("B", 1));
    subscribe("other", "\"from\":\"now\"," + receiver.webhook(""));
    applyTo(second, logged("A", 1));
    awaitHandled("other");
    subscribe("s", "\"from\":{\"subscription\":\"other\"}," + receiver.webhook(""));
    awaitHandled("s");
    stopAndLoseSubscriptions();
    start(InstantSource.system());
    apply(logged("B", 2));
    applyTo(second, logged("A", 2), event("A", 3, "log.b", "{}"));
    eventually(() -> assertThat(tables.rows("SELECT 1 FROM subscription_feed")).isEmpty());
    if (isRestoredTwice) {
      consumer.tables().change("DELETE FROM lost_subscription");
    }
    ageLosses();
    await().untilAsserted(() -> assertThat(metrics()).contains("inorder_inbox_rollbacks 0.0"));

    subscribe("fresh", "\"from\":\"now\"," + receiver.webhook(""));
    kinds("log.noted");
    awaitStatus("s", "/missed", 2);
    kinds("log.*");
    awaitStatus("s", "/missed", 3);
    act("s/replay", ",'missed':true");
    awaitHandled("s");
    assertThat(receiver.steps()).containsExactlyInAnyOrder("A1", "A2", "A3", "B2");

    consumer.deleteAnyway("/subscriptions/s");
    kinds("log.*");
    applyTo(second, logged("A", 4));
    Stream.of("s", "fresh").forEach(this::awaitHandled);
    assertThat(consumer.get("/missed").body().path("items")).isEmpty();
  }

  @Test
  void subscriptionThatReturnsBeforeTheRunningConsumerNoticesItsLossMissesItsQueue() {
    var second = addSecondSource();
    kinds("log.*");
    act("s/pause", "");
    applyTo(second, logged("A", 1));
    // The trigger must not list the real ID as deleted.
    consumer.tables().change("UPDATE subscription SET id = id + 1");
    consumer.tables().change("DELETE FROM subscription");
    loseQueues(consumer.tables());
    apply(logged("B", 1));

    kinds("log.*");

    awaitStatus("s", "/missed", 2);
  }

  @Test
  void lossThatIsFoundAfterItsSubscriptionHasReturnedIsMissedInEachSource() {
    var second = addSecondSource();
    var tables = consumer.tables().beside(OTHER_SOURCE);
    kinds("log.*");
    stopAndLoseSubscriptions();
    // The hidden row stands for a source that is unusable at first.
    tables.change("CREATE TABLE hidden AS SELECT * FROM subscription_feed");
    loseQueues(tables);
    start(InstantSource.system());
    apply(logged("B", 1));
    applyTo(second, logged("A", 1));
    kinds("log.*");
    assertThat(status("s").path("missed").asInt(-1)).isZero();

    tables.change("INSERT INTO subscription_feed SELECT * FROM hidden");
    restart();

    awaitStatus("s", "/missed", 2);
  }

  @Test
  void subscriptionThatAReleasedReplicaDeletesAfterARestoreIsNotLost() {
    var second = addSecondSource();
    kinds("log.*");
    applyTo(second, logged("A", 1));
    awaitHandled("s");
    consumer.close();
    consumer.tables().change("DELETE FROM subscription");
    markRestored(consumer.tables());
    start(InstantSource.system());
    applyTo(second, logged("A", 2));

    kinds("log.*");
    applyTo(second, logged("A", 3));
    awaitHandled("s");

    assertThat(status("s").path("missed").asInt(-1)).isZero();
    assertThat(metrics()).contains("inorder_inbox_rollbacks 0.0");
  }

  @Test
  void queueIsKeptUntilAnUnusableSourceHasRecordedItsLoss() {
    addSecondSource();
    consumer.put("/sources/" + THIRD_SOURCE, "{}");
    var second = consumer.tables().beside(OTHER_SOURCE);
    var third = consumer.tables().beside(THIRD_SOURCE);
    kinds("log.*");
    stopAndLoseSubscriptions();
    loseQueues(third);
    third.change("ALTER TABLE lost_subscription RENAME TO hidden");
    start(InstantSource.system());
    eventually(() -> assertThat(second.rows("SELECT 1 FROM lost_subscription")).hasSize(1));
    restart();
    assertThat(second.rows("SELECT subscription_name FROM subscription_feed")).containsExactly("s");

    third.change("ALTER TABLE hidden RENAME TO lost_subscription");

    eventually(() -> assertThat(second.rows("SELECT 1 FROM subscription_feed")).isEmpty());
    assertThat(third.rows("SELECT awaited_name FROM lost_subscription")).containsExactly("s");
  }

  @Test
  void firstDatabaseThatGoesBackToBeforeTheUpgradeIsReported() {
    addSecondSource();
    kinds("log.*");
    consumer.close();
    consumer.tables().change("DELETE FROM known_source");
    consumer
        .tables()
        .change("UPDATE subscription_feed SET upgraded_in = incarnation, named_at = NULL");

    start(InstantSource.system());

    eventually(() -> assertThat(metrics()).contains("inorder_inbox_rollbacks 1.0"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void undatedSubscriptionOfTheLostNameMissesOnlyWhatPrecedesItsStart(boolean wasInBackup) {
    var second = addSecondSource();
    kinds("log.*");
    act("s/pause", "");
    applyTo(second, logged("A", 1));
    subscribe(
        "other",
        "\"from\":\"%s\",".formatted(wasInBackup ? "beginning" : "now") + receiver.webhook(""));
    awaitHandled("other");
    consumer.close();
    // The other subscription becomes one without a creation time, under the lost name.
    var first = consumer.tables();
    first.change("DELETE FROM subscription WHERE name = 's'");
    first.change("DELETE FROM deleted_subscription");
    first.change(
        "UPDATE subscription SET name = 's', definition = replace(definition, '\"other\"', '\"s\"'), created_at = NULL");
    first.beside(OTHER_SOURCE).change("DELETE FROM subscription_kind");
    first.beside(OTHER_SOURCE).change("UPDATE subscription_feed SET kinds = NULL");

    start(InstantSource.system());
    applyTo(second, logged("A", 2));

    eventually(() -> assertThat(receiver.steps()).contains("A2"));
    assertThat(status("s").path("missed").asInt(-1)).isEqualTo(wasInBackup ? 0 : 1);
  }

  private void ageLosses() {
    Stream.of(consumer.tables(), consumer.tables().beside(OTHER_SOURCE))
        .forEach(each ->
            each.change("UPDATE lost_subscription SET noticed_at = noticed_at - 20 * 86400000"));
  }

  private void stopAndLoseSubscriptions() {
    consumer.close();
    Stream.of("subscription", "deleted_subscription")
        .forEach(table -> consumer.tables().change("DELETE FROM " + table));
    loseQueues(consumer.tables());
  }

  private void loseQueues(Tables tables) {
    tables.change("DELETE FROM subscription_feed");
  }

  private String metrics() {
    return consumer.send(consumer.request("/metrics").build()).body();
  }
}
