package dev.inorder.client;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event was not appended. The transaction cannot commit, unless you roll back to a savepoint
 * from before the append.
 */
public final class AppendRefusedException extends SQLException {
  /** Why an event was refused. Each reason has its own SQLSTATE. */
  public enum Reason {
    /** IN400: a value is invalid, or the flow type or schema version is unknown. */
    INVALID_REQUEST("IN400"),
    /** IN409: a different event has this ID. */
    CONFLICT("IN409"),
    /** IN412: the flow is not at the expected seq. */
    STALE("IN412"),
    /** IN422: the event is not legal in the flow's state. */
    INVALID_TRANSITION("IN422"),
    /** IN503: the producer was restored, or has not yet started on this database. Retry later. */
    UNAVAILABLE("IN503");

    final String sqlState;

    Reason(String sqlState) {
      this.sqlState = sqlState;
    }
  }

  private final Reason reason;
  private final List<Violation> violations;

  AppendRefusedException(
      Reason reason, String message, List<Violation> violations, @Nullable SQLException cause) {
    super(message, reason.sqlState, cause);
    this.reason = reason;
    this.violations = List.copyOf(violations);
  }

  /** Why the event was refused. */
  public Reason reason() {
    return reason;
  }

  /** The invalid values; empty if the database refused the event. */
  public List<Violation> violations() {
    return violations;
  }
}
