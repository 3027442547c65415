package dev.inorder.storage;

import dev.inorder.kit.service.ReleaseNumber;

/**
 * The oldest release that can run on a database.
 *
 * @param reason what older releases would get wrong; it completes "needs Inorder 0.5 or newer for"
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public record OldestRelease(ReleaseNumber number, String reason) {
  private static final String RAISE_ON_POSTGRES =
      """
      UPDATE identity SET version = greatest(version, %1$d), oldest_release = '%2$s', oldest_reason = %3$s
      WHERE version < %1$d OR CAST(string_to_array(oldest_release, '.') AS integer[]) < ARRAY[%4$d, %5$d]\
      """;
  private static final String RAISE_ON_SQLITE =
      "UPDATE identity SET oldest_release = ?, oldest_reason = ?";

  /** Whether the database already keeps out every older release. */
  public boolean isRecorded(Snapshot view, Schema schema) {
    var found = Compatibility.read(view);
    return found.required() >= schema.versionOf(number)
        && found.oldest().filter(stored -> !stored.number.isBefore(number)).isPresent();
  }

  /** Keeps out every older release. It never lets in one that was kept out before. */
  public void record(Transaction tx, Schema schema) {
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.change(postgresStatement(schema, "?"), reason);
    } else if (!isRecorded(tx, schema)) {
      int required = Math.max(Compatibility.read(tx).required(), schema.versionOf(number));
      tx.changeOne(RAISE_ON_SQLITE, number.toString(), reason);
      tx.change("PRAGMA user_version = " + required);
    }
  }

  /** What {@link #record} runs on PostgreSQL, for a script. */
  public String postgresStatement(Schema schema) {
    return postgresStatement(schema, "'" + reason.replace("'", "''") + "'");
  }

  private String postgresStatement(Schema schema, String reasonInSql) {
    return RAISE_ON_POSTGRES.formatted(
        schema.versionOf(number), number, reasonInSql, number.major(), number.minor());
  }

  @Override
  public String toString() {
    return "Inorder %s or newer for %s".formatted(number, reason);
  }
}
