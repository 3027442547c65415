package dev.inorder.storage.postgres;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes on a statement's warnings while it runs. The driver adds them as they arrive. */
public final class LiveWarnings implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final Statement statement;
  private final Consumer<String> listener;
  private @Nullable SQLWarning last;

  public LiveWarnings(Statement statement, Consumer<String> listener) {
    this.statement = statement;
    this.listener = listener;
    var _ =
        timer.scheduleWithFixedDelay(this::passOn, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void passOn() {
    try {
      var next = last == null ? statement.getWarnings() : last.getNextWarning();
      for (; next != null; next = next.getNextWarning()) {
        last = next;
        listener.accept(String.valueOf(next.getMessage()));
      }
    } catch (SQLException e) {
      // The statement's own thread reports why it failed.
    }
  }

  @Override
  public void close() {
    timer.close();
    passOn();
  }
}
