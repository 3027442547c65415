package dev.inorder.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Reports what a worker does to the log and to its listener. */
final class WorkerLog {
  static final Logger DEFAULT = System.getLogger(Worker.class.getName());

  private final Logger logger;
  private final String prefix;
  private final Worker.Listener listener;
  private final AtomicReference<@Nullable Throwable> outage = new AtomicReference<>();

  WorkerLog(String subscription, Worker.Listener listener, Logger logger) {
    this.logger = logger;
    this.prefix = "Subscription " + subscription + ": ";
    this.listener = listener;
  }

  Optional<Throwable> outage() {
    return Optional.ofNullable(outage.get());
  }

  void available() {
    if (outage.getAndSet(null) != null) {
      info("taking events again");
    }
  }

  /** Logs only when the cause changes. Numbers in a message, such as a wait time, do not count. */
  void unavailable(Throwable error) {
    var previous = outage.getAndSet(error);
    if (previous == null || !withoutNumbers(previous).equals(withoutNumbers(error))) {
      logger.log(
          Level.WARNING,
          prefix + "cannot take events, and will keep trying: " + SqlErrors.describe(error));
    }
  }

  private static String withoutNumbers(Throwable error) {
    return error.toString().replaceAll("[0-9]+", "");
  }

  void handled(List<ReceivedEvent> events, Duration duration) {
    tell(() -> listener.handled(events, duration));
  }

  void failed(ReceivedEvent event, Throwable error) {
    logger.log(
        Level.WARNING,
        prefix
            + "seq %d of flow %s (%s) failed, and will be retried"
                .formatted(event.seq(), event.flowId(), event.kind()),
        error);
    tell(() -> listener.failed(event, error));
  }

  void retrying(int events, String how, Throwable error) {
    logger.log(
        Level.INFO,
        prefix
            + "rolled back %d events, and will retry %s: %s"
                .formatted(events, how, SqlErrors.describe(error)));
    tell(() -> listener.retrying(error));
  }

  void abandoned(String batch) {
    var message = "shutdown rolls back " + batch;
    warn(message, null);
    // The default backend drops its handlers as soon as the JVM begins to exit.
    if (logger.equals(DEFAULT)
        && java.util.logging.Logger.getLogger("").getHandlers().length == 0) {
      System.err.println(prefix + message);
    }
  }

  void info(String message) {
    logger.log(Level.INFO, prefix + message);
  }

  void warn(String message, @Nullable Throwable error) {
    logger.log(Level.WARNING, prefix + message, error);
  }

  private void tell(Runnable call) {
    try {
      call.run();
    } catch (RuntimeException | Error e) {
      warn("the listener failed", e);
    }
  }
}
