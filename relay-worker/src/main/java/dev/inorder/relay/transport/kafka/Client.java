package dev.inorder.relay.transport.kafka;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/** A client of Kafka that is opened when it is needed, and anew after it has failed. */
final class Client<T> implements AutoCloseable {
  private final Supplier<T> open;
  private final Object lock = new Object();
  private final Consumer<T> end;
  private Optional<T> current = Optional.empty();
  private boolean closed;

  Client(Supplier<T> open, Consumer<T> end) {
    this.open = open;
    this.end = end;
  }

  /**
   * The one to ask.
   *
   * @throws KafkaException if none can be opened, as after the end
   */
  T get() {
    synchronized (lock) {
      if (closed) {
        throw new KafkaException("closed");
      }
      if (current.isEmpty()) {
        current = Optional.of(open.get());
      }
      return current.get();
    }
  }

  /** Lets go of one that failed. */
  void drop() {
    synchronized (lock) {
      var failed = current;
      current = Optional.empty();
      failed.ifPresent(end);
    }
  }

  /** Does something to the one that is open, if any. */
  void ifOpen(Consumer<T> act) {
    synchronized (lock) {
      current.ifPresent(act);
    }
  }

  @Override
  public void close() {
    synchronized (lock) {
      closed = true;
      drop();
    }
  }
}
