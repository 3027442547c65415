package dev.inorder.relay.transport.kafka;

import dev.inorder.kit.service.Mutex;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/** A client of Kafka that is opened when it is needed, and anew after it has failed. */
final class Client<T> implements AutoCloseable {
  private final Supplier<T> open;
  private final Mutex lock = new Mutex();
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
    try (var held = lock.hold()) {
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
    try (var held = lock.hold()) {
      var failed = current;
      current = Optional.empty();
      failed.ifPresent(end);
    }
  }

  /** Does something to the one that is open, if any. */
  void ifOpen(Consumer<T> act) {
    try (var held = lock.hold()) {
      current.ifPresent(act);
    }
  }

  @Override
  public void close() {
    try (var held = lock.hold()) {
      closed = true;
      drop();
    }
  }
}
