package dev.inorder.spring;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The properties under {@code inorder}. */
@ConfigurationProperties("inorder")
record InorderProperties(
    @DefaultValue Outbox outbox, @DefaultValue Inbox inbox, @DefaultValue Handlers handlers) {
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
   * @param concurrency Threads per subscription, 1 to 256. Each uses a pooled connection.
   * @param batchSize Limit of events in one transaction, 1 to 1000.
   * @param pollInterval Longest wait between two polls while idle.
   * @param shutdownTimeout How long shutdown waits for a running batch before rolling it back.
   * @param stuckAfter How long a batch may run before it is logged and health is down.
   */
  record Handlers(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("1") int concurrency,
      @DefaultValue("100") int batchSize,
      @DefaultValue("100ms") Duration pollInterval,
      @DefaultValue("20s") Duration shutdownTimeout,
      @DefaultValue("20s") Duration stuckAfter) {}
}
