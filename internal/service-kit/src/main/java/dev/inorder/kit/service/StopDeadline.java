package dev.inorder.kit.service;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Limits how long a whole stop may take. Its single steps need no limit of their own, because it is
 * watched from another thread, which tells from the stack traces what it waits for.
 */
public record StopDeadline(Duration timeout) {
  /** Longer than requests have to finish, and shorter than the supervisors' grace periods. */
  private static final Duration LONGEST_STOP = Duration.ofSeconds(15);

  public static final StopDeadline DEFAULT = new StopDeadline(LONGEST_STOP);

  private static final int STEPS_NAMED = 6;

  /** The thread whose end another one waits for. */
  private static final Map<Thread, Thread> AWAITED = new ConcurrentHashMap<>();

  /** A stop that has not ended in time. Its stack trace is that of the last thread it names. */
  public static final class Missed extends RuntimeException {
    private Missed(String message, StackTraceElement[] stack) {
      super(message);
      setStackTrace(stack);
    }
  }

  /**
   * Waits for a stop to end in any way, and leaves it running if it misses the deadline.
   *
   * @param stopping the thread that carries it out
   */
  public Optional<Missed> await(CompletableFuture<?> end, Thread stopping) {
    boolean hasEnded =
        end.handle((result, failure) -> true)
            .completeOnTimeout(false, timeout.toNanos(), NANOSECONDS)
            .join();
    return hasEnded ? Optional.empty() : Optional.of(missed(stopping));
  }

  /** Runs a wait for another thread, which a missed deadline then names too. */
  static void waitFor(Thread thread, Runnable wait) {
    AWAITED.put(Thread.currentThread(), thread);
    try {
      wait.run();
    } finally {
      AWAITED.remove(Thread.currentThread());
    }
  }

  private Missed missed(Thread stopping) {
    var threads =
        Stream.concat(Stream.of(stopping), Stream.ofNullable(AWAITED.get(stopping))).toList();
    return new Missed(
        "did not stop within %d s; it was waiting for %s"
            .formatted(
                timeout.toSeconds(),
                threads.stream()
                    .map(StopDeadline::describe)
                    .collect(joining(", which was waiting for "))),
        threads.getLast().getStackTrace());
  }

  /** The thread's name, and its outermost calls in Inorder's code. */
  private static String describe(Thread thread) {
    var steps =
        List.of(thread.getStackTrace()).reversed().stream()
            .filter(StopDeadline::isStep)
            .map(
                frame -> frame.getClassName().replaceAll(".*\\.", "") + "." + frame.getMethodName())
            .distinct()
            .limit(STEPS_NAMED)
            .collect(joining(" > "));
    return "thread \"%s\"".formatted(thread.getName())
        + (steps.isEmpty() ? "" : " (" + steps + ")");
  }

  private static boolean isStep(StackTraceElement frame) {
    return frame
            .getClassName()
            .matches("dev\\.inorder\\.(?!.*\\.(Loop|StopDeadline|ServiceProcess)$).*")
        && !frame.getMethodName().matches("main|lambda\\$.*");
  }
}
