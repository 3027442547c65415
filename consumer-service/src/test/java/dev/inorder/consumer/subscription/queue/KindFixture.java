package dev.inorder.consumer.subscription.queue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.Tables;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;

/** A consumer on either engine, whose webhook subscription "s" changes its kinds. */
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
            "{\"kinds\":[\"%s\"],%s}".formatted(String.join("\",\"", kinds), receiver.webhook("")))
        .body();
  }

  void markRestored(Tables tables) {
    tables.change(
        "UPDATE identity SET %s = 'restored'"
            .formatted(engine == Engine.SQLITE ? "incarnation" : "cluster"));
  }
}
