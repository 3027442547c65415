package dev.inorder.consumer.subscription.queue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.Tables;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;

/** A consumer on either engine, whose webhook subscription "s" gains kinds from now. */
abstract class KindFixture extends SubscriptionFixture {
  final Engine engine;

  KindFixture(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  JsonNode kinds(String... kinds) {
    return consumer
        .put(
            "/subscriptions/s",
            "{\"from\":\"now\",\"kinds\":[\"%s\"],%s}"
                .formatted(String.join("\",\"", kinds), receiver.webhook("")))
        .body();
  }

  /** Stops a replay at the page that has this seq, until {@link #allowQueueing}. */
  void failQueueingOfSeq(int seq) {
    consumer
        .tables()
        .change(
            engine == Engine.SQLITE
                ? "CREATE TRIGGER fails BEFORE INSERT ON subscription_event WHEN NEW.seq = %d BEGIN SELECT RAISE(ABORT, 'test'); END"
                    .formatted(seq)
                : "ALTER TABLE subscription_event ADD CONSTRAINT fails CHECK (seq <> %d)"
                    .formatted(seq));
  }

  void allowQueueing() {
    consumer
        .tables()
        .change(
            engine == Engine.SQLITE
                ? "DROP TRIGGER fails"
                : "ALTER TABLE subscription_event DROP CONSTRAINT fails");
  }

  void markRestored(Tables tables) {
    tables.change(
        "UPDATE identity SET %s = 'restored'"
            .formatted(engine == Engine.SQLITE ? "incarnation" : "cluster"));
  }
}
