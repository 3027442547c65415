package dev.inorder.storage;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.kit.service.Version;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Which releases can run on a database. Decision 0055 explains the two numbers.
 *
 * @param applied the number of the last migration that has run
 * @param required the number of the last migration that a release must know. It is stored where
 *     every release looks for the schema version.
 * @param oldest empty until the first migration with a declaration has run
 */
public record Compatibility(int applied, int required, Optional<OldestRelease> oldest) {
  /** JSON has no member for a column that is not there yet, where a name would be an error. */
  private static final String ON_POSTGRES =
      """
      SELECT version, greatest(version, CAST(stored ->> 'schema_version' AS integer)),
        coalesce(stored ->> 'oldest_release', ''), coalesce(stored ->> 'oldest_reason', '')
      FROM identity, to_jsonb(identity) AS stored\
      """;

  private static final String HAS_COLUMNS =
      "SELECT 1 FROM pragma_table_info('identity') WHERE name = 'schema_version'";
  private static final String ON_SQLITE =
      """
      SELECT user_version, max(user_version, schema_version), oldest_release, oldest_reason
      FROM pragma_user_version, identity\
      """;
  private static final String ON_OLDER_SQLITE =
      "SELECT user_version, user_version, '', '' FROM pragma_user_version";

  public static Compatibility read(Snapshot view) {
    if (view.dialect() == Dialect.POSTGRES) {
      return view.one(ON_POSTGRES, Compatibility::of);
    }
    return view.one(view.exists(HAS_COLUMNS) ? ON_SQLITE : ON_OLDER_SQLITE, Compatibility::of);
  }

  private static Compatibility of(Row row) {
    var release = row.text(3);
    return new Compatibility(
        Math.toIntExact(row.integer(2)),
        Math.toIntExact(row.integer(1)),
        release.isEmpty()
            ? Optional.empty()
            : Optional.of(new OldestRelease(ReleaseNumber.of(release), row.text(4))));
  }

  /**
   * Returns this.
   *
   * @throws DatabaseUnusable with a sentence about the subject, if this release is too old
   */
  public Compatibility requireRunnable(String subject, Schema schema) {
    refusal(schema)
        .ifPresent(cause -> {
          throw new DatabaseUnusable(subject + " " + cause);
        });
    return this;
  }

  /** Tells the operator how far a rollback can go. */
  public void report(String name, Consumer<DatabaseEvent> events) {
    oldest.ifPresent(
        stored -> events.accept(new DatabaseEvent.SchemaChecked(name, applied, stored.toString())));
  }

  /** Why this release must not run on the database, as the end of a sentence about it. */
  public Optional<String> refusal(Schema schema) {
    var later = oldest.filter(stored -> ReleaseNumber.CURRENT.isBefore(stored.number()));
    if (later.isEmpty() && required <= schema.version()) {
      return Optional.empty();
    }
    var cause =
        later
            .map(stored -> "it needs %s, but this is %s".formatted(stored, Version.CURRENT))
            .orElse(
                "it needs schema version %d, but this version supports up to %d"
                    .formatted(required, schema.version()));
    return Optional.of(
        "was written by a newer version: %s; run the newer version".formatted(cause));
  }
}
