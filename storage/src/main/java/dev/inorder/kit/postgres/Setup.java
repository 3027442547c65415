package dev.inorder.kit.postgres;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.Schema;
import dev.inorder.kit.database.SqlFailure;
import dev.inorder.kit.database.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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

  private static final String MAY_USE_SCHEMA =
      "SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = ?";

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

  private static final String MOVE = "UPDATE identity SET version = ?";

  /**
   * A function with a search path of its own may run with its owner's rights, so it must see only
   * this schema, also after the schema was renamed.
   */
  private static final String PIN_SEARCH_PATHS =
      """
      SELECT format('ALTER FUNCTION %s SET search_path = %I, pg_temp', oid::regprocedure, current_schema())
      FROM pg_proc, unnest(proconfig) AS setting
      WHERE pronamespace = to_regnamespace(quote_ident(current_schema())) AND CAST(proname AS text) IN (?)
      AND starts_with(setting, 'search_path=') AND pg_has_role(proowner, 'USAGE')
      AND setting <> format('search_path=%I, pg_temp', current_schema())\
      """;

  private static final Pattern FUNCTION = Pattern.compile("(?m)^CREATE FUNCTION (\\w+)");

  /** PostgreSQL reports a deadlock after a second; the other instance gives up after five. */
  private static final int DEADLOCK_ATTEMPTS = 30;

  private final Schema schema;
  private final String name;
  private final PostgresUrl url;
  private final Consumer<DatabaseEvent> events;

  Setup(Schema schema, String url, Consumer<DatabaseEvent> events) {
    this.schema = schema;
    this.name = PostgresUrl.name(url);
    this.url = new PostgresUrl(url);
    this.events = events;
  }

  /**
   * A database that has its tables.
   *
   * @param how it came about
   */
  record Ready(SchemaChoice home, DatabaseEvent how) {}

  /**
   * Does it, in a transaction that sees what others committed while it waited.
   *
   * @param filledFrom the ID of the database that this one is to replace; it is then not served
   *     before it is whole
   * @throws DatabaseUnusable if the database is unsuitable
   */
  Ready run(Connection connection, Optional<String> filledFrom, Instant now) throws SQLException {
    connection.setNetworkTimeout(
        Runnable::run, Math.toIntExact(Schema.MIGRATION_TIMEOUT.toMillis()));
    try (var open =
        new OpenTransaction(connection, OpenTransaction.Mode.READ_COMMITTED, Optional.empty())) {
      var tx = open.statements();
      Requirements.requireWritableServer(tx);
      tx.list(LIFT_LIMITS, _ -> true);
      tx.find(LOCK, _ -> true, schema.applicationId());
      var onDefaultPath =
          Connector.isPooled(connection)
              ? SchemaChoice.installed(tx, schema.applicationId())
              : Optional.<String>empty();
      var home = SchemaChoice.resolve(tx, url, schema.applicationId());
      boolean isNew = !home.isInstalled(tx);
      if (isNew) {
        onDefaultPath.ifPresent(other -> refuseToAbandon(other, home.name()));
        create(tx, home, filledFrom, now);
      }
      var found = Identity.read(tx);
      migrate(tx, found);
      requireFilling(found, filledFrom);
      Requirements.requireTables(tx, schema);
      pinSearchPaths(tx);
      tx.find(Monitor.WRITE_TO_WAL, _ -> true);
      open.commit();
      return new Ready(home, how(found.id(), isNew, found.isCopy()));
    }
  }

  private void pinSearchPaths(Statements tx) {
    var functions =
        IntStream.rangeClosed(1, schema.version())
            .mapToObj(schema::script)
            .flatMap(script -> FUNCTION.matcher(script).results())
            .map(found -> found.group(1))
            .toList();
    tx.list(PIN_SEARCH_PATHS, row -> row.text(1), functions).forEach(tx::runScript);
  }

  private static void requireFilling(Identity found, Optional<String> filledFrom) {
    if (filledFrom.isEmpty() && !found.isWhole()) {
      throw new DatabaseUnusable("./inorder migrate did not finish copying into it; run it again");
    }
    if (!filledFrom.orElse(found.id()).equals(found.id())) {
      throw new DatabaseUnusable("it is already in use and will not be overwritten");
    }
  }

  /** Earlier versions created their tables in the default schema if a pooler ignored the URL's. */
  private static void refuseToAbandon(String existing, String named) {
    if (!named.startsWith(existing + "_")) {
      throw new DatabaseUnusable(
          "the service has tables in the schema %1$s and none in %2$s; set currentSchema=%1$s to keep them, or start once without the pooler to create new ones"
              .formatted(existing, named));
    }
  }

  private void create(Statements tx, SchemaChoice home, Optional<String> filledFrom, Instant now) {
    Requirements.requireUnicode(tx);
    var mayUse = tx.find(MAY_USE_SCHEMA, row -> row.flag(1), home.name());
    if (mayUse.isEmpty()) {
      createSchema(tx, SchemaChoice.quote(home.name()));
    } else if (!mayUse.get()) {
      throw new DatabaseUnusable(
          "the database user lacks privileges on the schema %s; grant USAGE and CREATE on it"
              .formatted(home.name()));
    }
    tx.runScript(MAKE);
    tx.changeOne(
        INSERT,
        filledFrom.orElseGet(() -> UUID.randomUUID().toString()),
        Identity.currentCluster(tx),
        schema.applicationId(),
        filledFrom.isEmpty(),
        now.toString());
  }

  private static void createSchema(Statements tx, String quoted) {
    try {
      tx.runScript("CREATE SCHEMA " + quoted);
    } catch (SqlFailure e) {
      throw new DatabaseUnusable(
          "the schema %s is missing and cannot be created: %s".formatted(quoted, Diagnosis.of(e)),
          e);
    }
  }

  private DatabaseEvent how(String id, boolean isNew, boolean isCopy) {
    if (isNew) {
      return new DatabaseEvent.Created(name, id);
    }
    return isCopy ? new DatabaseEvent.Restored(name, id) : new DatabaseEvent.Opened(name, id);
  }

  private void migrate(Statements tx, Identity found) {
    if (found.service() != schema.applicationId()) {
      throw new DatabaseUnusable(
          "it belongs to another service; give each service its own database or currentSchema");
    }
    if (found.version() > schema.version()) {
      throw new DatabaseUnusable(
          "it was written by a newer version: its schema version is %d, but this version supports up to %d; run the newer version"
              .formatted(found.version(), schema.version()));
    }
    if (found.version() > 0 && found.version() < schema.version()) {
      events.accept(new DatabaseEvent.Migrating(name, found.version(), schema.version()));
    }
    for (int version = found.version() + 1; version <= schema.version(); version++) {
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
        Renames.moveDependents(tx, script);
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
