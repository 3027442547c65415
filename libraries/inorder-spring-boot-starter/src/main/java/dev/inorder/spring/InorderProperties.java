package dev.inorder.spring;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code inorder}.
 *
 * @param subscriptions Definitions for the embedded node, as in a node's file.
 * @param notifications Whether to exchange wake-ups with a separate node. With handlers, this keeps
 *     one pooled connection.
 */
@ConfigurationProperties("inorder")
record InorderProperties(
    @DefaultValue Outbox outbox,
    @DefaultValue Inbox inbox,
    @DefaultValue Schemas schemas,
    @DefaultValue Handlers handlers,
    @DefaultValue Map<String, Object> subscriptions,
    @DefaultValue("false") boolean notifications) {
  InorderProperties {
    outbox = new Outbox(schema("outbox", outbox.schema(), schemas.outbox()));
    inbox = new Inbox(schema("inbox", inbox.schema(), schemas.inbox()));
  }

  private static String schema(String box, String own, @Nullable String ofNode) {
    if (ofNode != null && !own.equals(box) && !own.equals(ofNode)) {
      throw new IllegalArgumentException(
          "inorder.%s.schema is %s, but inorder.schemas.%1$s is %s; set only one of them"
              .formatted(box, own, ofNode));
    }
    return ofNode == null ? own : ofNode;
  }

  /**
   * The schemas, by their keys in a node's file.
   *
   * @param outbox Same as inorder.outbox.schema.
   * @param inbox Same as inorder.inbox.schema.
   */
  record Schemas(@Nullable String outbox, @Nullable String inbox) {}

  /**
   * Appending.
   *
   * @param schema PostgreSQL schema of the Inorder producer.
   */
  record Outbox(@DefaultValue("outbox") String schema) {}

  /**
   * Taking.
   *
   * @param schema PostgreSQL schema of the Inorder consumer.
   */
  record Inbox(@DefaultValue("inbox") String schema) {}

  /**
   * The worker of each subscription.
   *
   * @param enabled Whether this instance runs its handler methods.
   * @param declare Whether handler methods create their subscriptions and add their kinds to them.
   * @param concurrency Threads per subscription, 1 to 256. Each uses a pooled connection.
   * @param batchSize Limit of events in one transaction, 1 to 1000.
   * @param timeLimit How long a handler may take before it is interrupted and its event fails.
   * @param pollInterval Longest wait between two polls while idle.
   * @param shutdownTimeout How long shutdown waits for a running batch before rolling it back.
   * @param stuckAfter How long a batch may run before it is logged and health is down.
   */
  record Handlers(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("true") boolean declare,
      @DefaultValue("1") int concurrency,
      @DefaultValue("1") int batchSize,
      @DefaultValue("1m") Duration timeLimit,
      @DefaultValue("100ms") Duration pollInterval,
      @DefaultValue("20s") Duration shutdownTimeout,
      @DefaultValue("20s") Duration stuckAfter) {}
}
