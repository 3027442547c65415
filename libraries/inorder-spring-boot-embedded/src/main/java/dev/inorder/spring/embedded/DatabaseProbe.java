package dev.inorder.spring.embedded;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where one data source leads, and keeps the last result through failures. Each attempt
 * has a thread of its own, because nothing else limits how long the application's code takes to
 * connect.
 */
final class DatabaseProbe {
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final String name;
  private final Callable<FoundDatabase> find;
  private @Nullable Thread attempt;
  private long attemptNanos;
  private String attemptOfNode = "";
  private volatile Result result = new Result(FoundDatabase.NONE, "");
  private volatile boolean hasFailed;

  /** Fingerprints change with each restart, so a result has the node's from the same time. */
  private record Result(FoundDatabase found, String ofNode) {
    boolean isOther() {
      return !found.fingerprint().equals(ofNode);
    }
  }

  DatabaseProbe(String name, Callable<FoundDatabase> find) {
    this.name = printable(name);
    this.find = find;
  }

  /** The time since the last attempt began, in nanoseconds. */
  long age(long nowNanos) {
    return attempt == null ? Long.MAX_VALUE : nowNanos - attemptNanos;
  }

  /** Looks again if the interval has passed, or if the node's fingerprint has changed. */
  void refresh(String ofNode, Duration interval) {
    boolean isDue =
        !ofNode.equals(attemptOfNode)
            || age(System.nanoTime()) >= (hasFailed ? RETRY : interval).toNanos();
    if (!isDue || (attempt != null && attempt.isAlive())) {
      return;
    }
    attemptNanos = System.nanoTime();
    attemptOfNode = ofNode;
    attempt = Thread.ofPlatform().name("inorder-database-probe").daemon().start(() -> run(ofNode));
    try {
      attempt.join(FoundDatabase.TIMEOUT.toMillis());
      if (attempt.isAlive()) {
        fail("it does not answer");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean isKnownToDifferFrom(String ofNode) {
    var last = result;
    return last.ofNode.equals(ofNode) && last.isOther();
  }

  /** The database, if it has an outbox and is not the node's. */
  Optional<FoundDatabase> unread() {
    return Optional.of(result)
        .filter(Result::isOther)
        .map(Result::found)
        .filter(FoundDatabase::hasOutbox);
  }

  /** The data source's name, if every attempt has failed. */
  Optional<String> unchecked() {
    return hasFailed && result.ofNode.isEmpty()
        ? Optional.of(name + " (unchecked)")
        : Optional.empty();
  }

  private void run(String ofNode) {
    try {
      result = new Result(find.call(), ofNode);
      hasFailed = false;
    } catch (Exception e) {
      if (FoundDatabase.meansNone(e)) {
        result = new Result(FoundDatabase.NONE, ofNode);
        hasFailed = false;
      } else {
        fail(Objects.toString(e.getMessage(), e.toString()));
      }
    }
  }

  private void fail(String cause) {
    if (!hasFailed) {
      LogFactory.getLog(EmbeddedNode.class)
          .warn(
              "Inorder cannot check which database %s leads to, and keeps trying: %s"
                  .formatted(name, printable(cause)));
    }
    hasFailed = true;
  }

  /** A URL may contain a password. */
  private static String printable(String text) {
    return text.replaceAll("(jdbc:|\\w+://)\\S+", "[URL]").replaceAll("\\p{Cntrl}", " ");
  }
}
