package dev.inorder.kit.postgres;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.Schema;
import dev.inorder.kit.database.SqlFailure;
import dev.inorder.kit.database.Statements;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Makes the tables of a service, or brings them up to date. */
final class Setup {
  /**
   * Lifts the limits that suit short requests, including those set for the role or the server: a
   * migration reads whole tables, and other instances wait for it. Not every version has them all.
   */
  private static final String LIFT_LIMITS =
      """
      SELECT set_config(name, boot_val, true) FROM pg_settings
      WHERE name IN ('lock_timeout', 'statement_timeout', 'transaction_timeout', 'enable_seqscan')\
      """;

  /** Of several processes that start at once one does it, and the others find it done. */
  private static final String LOCK = "SELECT pg_advisory_xact_lock(?)";

  /** A URL may name a schema that is not there yet. */
  private static final String HAS_NO_SCHEMA = "SELECT 1 WHERE current_schema() IS NULL";

  private static final String MAKE_SCHEMA =
      """
      DO $$ BEGIN EXECUTE 'CREATE SCHEMA ' || current_setting('search_path'); END $$
      """;

  private static final String HAS_IDENTITY = "SELECT 1 WHERE to_regclass('identity') IS NOT NULL";

  private static final String MAKE =
      """
      CREATE TABLE identity (
        one        integer NOT NULL PRIMARY KEY CONSTRAINT identity_is_one_row CHECK (one = 1),
        id         text    NOT NULL,
        cluster    text    NOT NULL,
        service    integer NOT NULL,
        version    integer NOT NULL,
        is_whole   smallint NOT NULL CONSTRAINT identity_is_whole_is_a_flag CHECK (is_whole IN (0, 1)),
        -- Which opening of the file that this was filled from was the last.
        opening    bigint,
        created_at text    NOT NULL
      );
      -- The elements of a JSON array, and a part of one, by the names that SQLite has for them.
      CREATE FUNCTION json_each(list text) RETURNS TABLE (value text) LANGUAGE sql IMMUTABLE
      AS 'SELECT json_array_elements_text(list::json)';
      CREATE FUNCTION json_extract(element text, path text) RETURNS text LANGUAGE sql IMMUTABLE
      AS 'SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> ''{}''';
      """;

  private static final String INSERT =
      """
      INSERT INTO identity (one, id, cluster, service, version, is_whole, created_at)
      VALUES (1, ?, ?, ?, 0, ?, ?)\
      """;
  private static final String FIND = "SELECT id, cluster, service, version, is_whole FROM identity";
  private static final String MOVE = "UPDATE identity SET version = ?";

  /** Which server this is, and which of its databases: a dump is put back into another one. */
  private static final String CLUSTER =
      """
      SELECT system_identifier || '-' || (SELECT oid FROM pg_database WHERE datname = current_database())
      FROM pg_control_system()\
      """;

  /** PostgreSQL reports a deadlock after a second; the other instance gives up after five. */
  private static final int DEADLOCK_ATTEMPTS = 30;

  private final Schema schema;
  private final String name;
  private final Consumer<DatabaseEvent> events;

  /**
   * Prepares to do so.
   *
   * @param name what the database is called in what is told of it
   */
  Setup(Schema schema, String name, Consumer<DatabaseEvent> events) {
    this.schema = schema;
    this.name = name;
    this.events = events;
  }

  /**
   * A database that has its tables.
   *
   * @param isWhole whether all is in them that is to be there at the start
   * @param how it came about
   */
  record Ready(Identity identity, boolean isWhole, DatabaseEvent how) {}

  private record Found(String id, String cluster, int service, int version, boolean isWhole) {}

  /**
   * Does it, in a transaction that sees what others committed while it waited.
   *
   * @throws DatabaseUnusable if it is the database of another service, or of a newer version, or is
   *     still to be filled
   */
  Ready run(Statements tx, Instant now) {
    var ready = run(tx, Optional.empty(), now);
    if (!ready.isWhole) {
      throw new DatabaseUnusable("./inorder migrate has not filled it to the end; run it again");
    }
    return ready;
  }

  /**
   * Does the same for one that takes the place of another one, and is not to be served before it is
   * whole.
   *
   * @param id of the other one
   * @throws DatabaseUnusable also if it has another id already
   */
  Ready runToFill(Statements tx, String id, Instant now) {
    var ready = run(tx, Optional.of(id), now);
    if (!ready.identity.id().equals(id)) {
      throw new DatabaseUnusable("it is in use already, and is not written over");
    }
    return ready;
  }

  private Ready run(Statements tx, Optional<String> filledFrom, Instant now) {
    tx.list(LIFT_LIMITS, _ -> true);
    tx.find(LOCK, _ -> true, schema.applicationId());
    if (tx.find(HAS_NO_SCHEMA, _ -> true).isPresent()) {
      makeSchema(tx);
    }
    var cluster = tx.find(CLUSTER, row -> row.text(1)).orElseThrow();
    boolean isNew = tx.find(HAS_IDENTITY, _ -> true).isEmpty();
    if (isNew) {
      tx.runScript(MAKE);
      tx.changeOne(
          INSERT,
          filledFrom.orElseGet(() -> UUID.randomUUID().toString()),
          cluster,
          schema.applicationId(),
          filledFrom.isEmpty(),
          now.toString());
    }
    var found =
        tx.find(
                FIND,
                row ->
                    new Found(
                        row.text(1),
                        row.text(2),
                        Math.toIntExact(row.integer(3)),
                        Math.toIntExact(row.integer(4)),
                        row.flag(5)))
            .orElseThrow();
    migrate(tx, found);
    boolean isCopy = !found.cluster.equals(cluster);
    var identity = new Identity(found.id, isCopy ? found.id + "-" + cluster : found.id);
    return new Ready(identity, found.isWhole, how(found.id, isNew, isCopy));
  }

  private static void makeSchema(Statements tx) {
    try {
      tx.runScript(MAKE_SCHEMA);
    } catch (SqlFailure e) {
      var why = String.valueOf(e.refusal().getMessage()).lines().findFirst().orElse("");
      throw new DatabaseUnusable(
          "there is no such schema, and none can be made (%s): make it yourself, or write its name in double quotes"
              .formatted(why),
          e);
    }
  }

  private DatabaseEvent how(String id, boolean isNew, boolean isCopy) {
    if (isNew) {
      return new DatabaseEvent.Created(name, id);
    }
    return isCopy ? new DatabaseEvent.Restored(name, id) : new DatabaseEvent.Opened(name, id);
  }

  private void migrate(Statements tx, Found found) {
    if (found.service != schema.applicationId()) {
      throw new DatabaseUnusable("it is the database of another service");
    }
    if (found.version > schema.version()) {
      throw new DatabaseUnusable(
          "it was written by a newer version: its schema is %d, and this one knows %d"
              .formatted(found.version, schema.version()));
    }
    if (found.version > 0 && found.version < schema.version()) {
      events.accept(new DatabaseEvent.Migrating(name, found.version, schema.version()));
    }
    for (int version = found.version + 1; version <= schema.version(); version++) {
      runScript(tx, schema.script(version));
      tx.changeOne(MOVE, version);
    }
  }

  /**
   * An older instance that is still running may lock tables in another order. The savepoint keeps
   * the work and the locks of earlier scripts, so a retry does not recreate the deadlock from the
   * start.
   */
  private static void runScript(Statements tx, String script) {
    tx.run("SAVEPOINT script");
    for (int attempt = 1; ; attempt++) {
      try {
        tx.runScript(script);
        return;
      } catch (SqlFailure e) {
        if (!SqlState.of(e).isDeadlock() || attempt == DEADLOCK_ATTEMPTS) {
          throw e;
        }
        tx.run("ROLLBACK TO SAVEPOINT script");
      }
    }
  }
}
