package dev.inorder.client;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A flow was not erased. Roll the transaction back, as after an {@link AppendRefusedException}. */
public final class EraseRefusedException extends SQLException {
  /** Why an erasure was refused. Each reason has its own SQLSTATE. */
  public enum Reason {
    /** IN400: the flow ID, actor or reason is invalid. */
    INVALID_REQUEST("IN400"),
    /** IN404: no event was ever committed to this flow. */
    UNKNOWN_FLOW("IN404"),
    /** IN409: the flow has no flow type. */
    BUILT_IN_FLOW("IN409"),
    /** IN503: the producer was restored, or has not yet started on this database. Retry later. */
    UNAVAILABLE("IN503");

    final String sqlState;

    Reason(String sqlState) {
      this.sqlState = sqlState;
    }
  }

  private final Reason reason;

  EraseRefusedException(Reason reason, String message, @Nullable SQLException cause) {
    super(message, reason.sqlState, cause);
    this.reason = reason;
  }

  /** Why the erasure was refused. */
  public Reason reason() {
    return reason;
  }
}
