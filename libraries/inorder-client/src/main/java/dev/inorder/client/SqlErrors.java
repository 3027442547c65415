package dev.inorder.client;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads database errors without a dependency on the driver. */
final class SqlErrors {
  private static final int FIRST_LINE = 1000;

  /** Causes can form a cycle. */
  private static final int CAUSES = 20;

  private SqlErrors() {}

  /** The server's message without its severity and call stack. */
  static String summary(SQLException error) {
    return String.valueOf(error.getMessage())
        .lines()
        .findFirst()
        .orElse("")
        .replaceFirst("^ERROR: ", "");
  }

  /** A deadlock or a serialisation failure. */
  static boolean isConflict(Throwable error) {
    return hasState(error, "40001") || hasState(error, "40P01");
  }

  /** The transaction had failed before this statement. */
  static boolean followsEarlierError(Throwable error) {
    return hasState(error, "25P02");
  }

  static boolean isMissingCursor(Throwable error) {
    return hasState(error, "34000");
  }

  static boolean isMissingSubscription(Throwable error) {
    return hasState(error, "42704");
  }

  static boolean isDisconnect(Throwable error) {
    return hasState(error, "08") || hasState(error, "57P");
  }

  /** An error and, if its text omits that, its root cause. */
  static String describe(Throwable error) {
    var root = causes(error).reduce(error, (outer, inner) -> inner);
    var text = error.toString();
    return text.contains(String.valueOf(root.getMessage())) || root.equals(error)
        ? text
        : text + "; caused by " + root;
  }

  /** One line that {@link #describe}s an error, and then where its root cause was thrown. */
  static String withStackTrace(Throwable error) {
    var line = describe(error).replaceAll("\\p{Cc}+", " ");
    var root = causes(error).reduce(error, (outer, inner) -> inner);
    return Stream.of(root.getStackTrace())
        .takeWhile(frame -> !frame.getClassName().equals(WorkerLoop.class.getName()))
        .map(frame -> "\n  at " + frame)
        .collect(joining("", line.substring(0, Math.min(line.length(), FIRST_LINE)), ""));
  }

  private static boolean hasState(Throwable error, String prefix) {
    return causes(error)
        .anyMatch(cause ->
            cause instanceof SQLException sql
                && String.valueOf(sql.getSQLState()).startsWith(prefix));
  }

  private static Stream<Throwable> causes(Throwable error) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(CAUSES);
  }
}
