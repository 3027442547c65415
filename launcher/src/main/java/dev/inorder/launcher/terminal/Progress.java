package dev.inorder.launcher.terminal;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * How far long work has come: a line on standard error, which is gone when other output follows.
 * Nothing is printed unless standard error is a terminal; the script looks, since the JVM cannot
 * tell.
 */
public final class Progress {
  private static final int WIDTH = 20;
  private static final String CLEAR = "\r\u001b[K";
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  private final PrintStream err = System.err;
  private final boolean isShown = Boolean.getBoolean("inorder.progress");
  private final int parts;
  private int done;

  /** Of work in so many parts. */
  public Progress(int parts) {
    this.parts = parts;
  }

  /** Work that may fail in its own way. */
  @FunctionalInterface
  public interface Work<T, E extends Exception> {
    T run() throws E;
  }

  /** Does the next part, and says so meanwhile. */
  public <T, E extends Exception> T during(String part, Work<T, E> work) throws E {
    print((double) done / parts, "%d of %d: %s".formatted(done + 1, parts, part));
    try {
      return work.run();
    } finally {
      done++;
      clear();
    }
  }

  /**
   * Does work that can be watched from outside.
   *
   * @param share how much of it is done, from 0 to 1
   */
  public static <T, E extends Exception> T watch(String what, DoubleSupplier share, Work<T, E> work)
      throws E {
    var progress = new Progress(1);
    var watcher = Thread.ofVirtual().unstarted(() -> progress.look(what, share));
    if (progress.isShown) {
      watcher.start();
    }
    try {
      return work.run();
    } finally {
      watcher.interrupt();
      progress.clear();
    }
  }

  private void look(String what, DoubleSupplier share) {
    try {
      while (true) {
        print(share.getAsDouble(), what);
        Thread.sleep(BETWEEN_LOOKS);
      }
    } catch (InterruptedException e) {
      clear();
    }
  }

  private synchronized void print(double share, String what) {
    if (isShown) {
      int filled = (int) (WIDTH * Math.clamp(share, 0, 1));
      err.print(
          "%s[%s%s] %s".formatted(CLEAR, "#".repeat(filled), ".".repeat(WIDTH - filled), what));
      err.flush();
    }
  }

  private synchronized void clear() {
    if (isShown) {
      err.print(CLEAR);
      err.flush();
    }
  }
}
