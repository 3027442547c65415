package dev.inorder.kit.database;

/** Somebody else has had rows that a write needs for too long; nothing of it is there. */
public final class RowsLocked extends StorageUnavailable {
  private static final long serialVersionUID = 1;

  public RowsLocked(SqlFailure cause) {
    super("somebody else holds what is to be written; nothing was written", cause);
  }
}
