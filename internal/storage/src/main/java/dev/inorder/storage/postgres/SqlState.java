package dev.inorder.storage.postgres;

import static java.util.Objects.requireNonNullElse;

import dev.inorder.storage.SqlFailure;
import java.sql.SQLException;
import java.util.Set;

/**
 * Why PostgreSQL refused a statement: the code of the SQL standard, of which the first two
 * characters are the class.
 */
record SqlState(String code) {
  private static final String UNIQUE_VIOLATION = "23505";

  /** That something took too long; it would do so again. */
  private static final String CANCELED = "57014";

  /** That the server ended a connection whose transaction stood still. */
  private static final String STOOD_STILL = "25P03";

  static SqlState of(SqlFailure failure) {
    return of(failure.refusal());
  }

  static SqlState of(SQLException refusal) {
    return new SqlState(requireNonNullElse(refusal.getSQLState(), ""));
  }

  boolean isReadOnly() {
    return code.equals("25006");
  }

  /** Whether no suitable server accepts connections, as opposed to a refused login. */
  boolean isUnreachable() {
    return isOfTheServer() && !code.equals("08004");
  }

  /** Whether somebody else held what it needs for longer than it may wait. */
  boolean isLocked() {
    return code.equals("55P03");
  }

  boolean isDenied() {
    return code.equals("42501");
  }

  boolean isDeadlock() {
    return code.equals("40P01");
  }

  /**
   * Whether nothing of it is there, since somebody else was faster or this one stood still, and the
   * same may succeed on what there is by now.
   */
  boolean isConflict() {
    return isOfClass("40") || code.equals(UNIQUE_VIOLATION) || code.equals(STOOD_STILL);
  }

  /** Whether only the statement was at fault, and not the storage. */
  boolean isOfTheStatement() {
    return isOfClass("21", "22", "23", "42");
  }

  /** Whether the server failed, or the way to it, and nobody said what became of the statement. */
  boolean isOfTheServer() {
    return isOfClass("", "08", "57", "58", "XX") && !code.equals(CANCELED);
  }

  private boolean isOfClass(String... classes) {
    return Set.of(classes).contains(code.substring(0, Math.min(2, code.length())));
  }
}
