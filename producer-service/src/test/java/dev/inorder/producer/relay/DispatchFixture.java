package dev.inorder.producer.relay;

import dev.inorder.event.Event;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** An empty outbox and its dispatch implementation, for the contracts and the simulation. */
public interface DispatchFixture extends AutoCloseable {
  Outbox outbox();

  Dispatch start(InstantSource clock, Duration lease);

  /** Whether several instances use the outbox, so that leases survive a restart. */
  boolean isShared();

  /** Appends events in one transaction, and runs {@code beforeCommit} while it is open. */
  void commit(List<Event> events, InstantSource clock, Runnable beforeCommit);

  /** Makes one storage operation of the dispatch fail, after this many succeed. */
  void failAfter(int operations);

  void stopFailing();

  @Override
  default void close() {}
}
