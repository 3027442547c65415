package dev.inorder.producer.relay.sqlite;

import dev.inorder.event.Event;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.DispatchFixture;
import dev.inorder.producer.relay.MemoryOutbox;
import dev.inorder.producer.relay.Outbox;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

/** {@link LocalDispatch} on an outbox in memory. */
public final class LocalDispatchFixture implements DispatchFixture {
  private final MemoryOutbox outbox = new MemoryOutbox();

  @Override
  public Outbox outbox() {
    return outbox;
  }

  @Override
  public Dispatch start(InstantSource clock, Duration lease) {
    return new LocalDispatch(outbox, clock, new Random(1), lease);
  }

  @Override
  public boolean isShared() {
    return false;
  }

  @Override
  public void commit(List<Event> events, InstantSource clock, Runnable beforeCommit) {
    beforeCommit.run();
    events.forEach(outbox::commit);
  }

  @Override
  public void failAfter(int operations) {
    outbox.failAfter(operations);
  }

  @Override
  public void stopFailing() {
    outbox.failNoMore();
  }
}
