package dev.inorder.consumer.subscription;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Tells the other replicas on PostgreSQL that this one still needs the subscriptions and kinds in
 * its file, and removes those that no replica needs.
 */
public final class ReplicaHeartbeat implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** An unreachable database must not delay the stop. The kinds then expire as after a crash. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final SubscriptionStore store;
  private final List<Definition> file;
  private final Consumer<Throwable> failures;
  private final Loop loop;

  public ReplicaHeartbeat(Subscriptions subscriptions, List<Definition> file, Logger log) {
    this.store = subscriptions.store();
    this.file = file;
    this.failures = cause -> log.warn("failed to compare the replicas' subscription files", cause);
    // Declaring the file was the first renewal.
    var isDue = new AtomicBoolean();
    this.loop =
        Loop.start(
            "replica heartbeat",
            () -> {
              if (isDue.getAndSet(true)) {
                if (!file.isEmpty()) {
                  store.renewKinds(file);
                }
                SubscriptionFile.follow(file, subscriptions, log);
              }
              return INTERVAL;
            },
            failures);
  }

  @Override
  public void close() {
    try {
      Thread.startVirtualThread(this::leave).join(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void leave() {
    loop.close();
    try {
      if (!file.isEmpty()) {
        store.leave();
      }
    } catch (RuntimeException e) {
      failures.accept(e);
    }
  }
}
