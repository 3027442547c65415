package dev.inorder.storage.postgres;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Schema;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import dev.inorder.storage.postgres.schema.Ddl;
import dev.inorder.storage.postgres.schema.MigrationLocks;
import dev.inorder.storage.postgres.schema.Requirements;
import dev.inorder.storage.postgres.schema.Sequences;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Makes the tables of a service, or brings them up to date. */
record Setup(Schema schema, String url, Consumer<DatabaseEvent> events) {
  /**
   * Lifts the limits that suit short requests, including those set for the role or the server: a
   * migration reads whole tables, and other instances wait for it. Not every version has them all.
   */
  private static final String LIFT_LIMITS =
      """
      SELECT set_config(name, boot_val, true) FROM pg_settings
      WHERE name IN ('lock_timeout', 'statement_timeout', 'transaction_timeout', 'enable_seqscan')
      UNION ALL SELECT set_config(name, reset_val, true) FROM pg_settings WHERE name = 'max_parallel_workers_per_gather'\
      """;

  /** Other instances wait behind the lock that this holds, and calls behind those of an upgrade. */
  private static final String LIMIT_LOCK_WAITS = "SET LOCAL lock_timeout = '5s'";

  private static final String MAY_USE_SCHEMA =
      "SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = ?";

  private static final String MAY_MIGRATE =
      """
      SELECT 1 FROM pg_class WHERE oid = to_regclass('identity')
      AND pg_has_role(relowner, 'USAGE') AND has_schema_privilege(relnamespace, 'CREATE')\
      """;

  /**
   * The test kit resets only a schema whose comment names the current version of this row. It
   * writes that comment after each start in a test, and every other start outdates it, with any
   * role.
   */
  private static final String MAY_BE_RESET =
      "SELECT 1 FROM identity WHERE obj_description(tableoid, 'pg_class') = concat('inorder-test ', xmin)";

  private static final int UPGRADE_ATTEMPTS = 30;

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
  Ready run(Connection connection, Optional<String> filledFrom, Instant now) {
    try {
      return runChecked(connection, filledFrom, now);
    } catch (SQLException e) {
      throw new SqlFailure("the setup", e);
    }
  }

  private Ready runChecked(Connection connection, Optional<String> filledFrom, Instant now)
      throws SQLException {
    var address = new PostgresUrl(url);
    connection.setNetworkTimeout(
        Runnable::run, Math.toIntExact(Schema.MIGRATION_TIMEOUT.toMillis()));
    try (var open =
        new OpenTransaction(connection, OpenTransaction.Mode.READ_COMMITTED, Optional.empty())) {
      var tx = open.statements();
      Requirements.requireWritableServer(tx);
      tx.list(LIFT_LIMITS, ignored -> true);
      tx.runScript(ddl().lock());
      tx.run(LIMIT_LOCK_WAITS);
      tx.find(
          "SELECT " + Ddl.setFirstSchema("?"), ignored -> true, address.firstSchema().orElse(""));
      address.schema().ifPresent(first -> Ddl.foreignSource("?").require(tx, first));
      var onDefaultPath =
          Connector.isPooled(connection)
              ? SchemaChoice.installed(tx, schema.applicationId())
              : Optional.<String>empty();
      var home = SchemaChoice.resolve(tx, address, schema.applicationId());
      boolean isNew = !home.isInstalled(tx);
      if (isNew) {
        onDefaultPath.ifPresent(other -> refuseToAbandon(other, home.name()));
        create(tx, home, filledFrom, now);
      }
      var found = Identity.read(tx);
      int applied = requireUsable(tx, found).applied();
      if (applied == 0) {
        migrate(applied, tx::runScript);
      } else if (applied < schema.version()) {
        requireMayMigrate(tx, applied, home);
        ddl().refuseOldReplicas(Optional.of(home.searchPath())).ifPresent(tx::runScript);
        events.accept(new DatabaseEvent.Migrating(home.describe(url), applied, schema.version()));
        upgrade(tx, connection, applied);
      }
      requireFilling(found, filledFrom);
      Requirements.requireTables(tx, schema);
      tx.runScript(ddl().pinSearchPaths());
      Sequences.catchUp(tx, schema);
      if (tx.exists(MAY_BE_RESET)) {
        tx.changeOne("UPDATE identity SET cluster = cluster WHERE one = 1");
      }
      tx.find(Monitor.WRITE_TO_WAL, ignored -> true);
      var compatibility = Compatibility.read(tx);
      open.commit();
      if (!isNew) {
        compatibility.report(home.describe(url), events);
      }
      return new Ready(home, how(home.describe(url), found, isNew));
    }
  }

  private Ddl ddl() {
    return new Ddl(schema);
  }

  private static void requireFilling(Identity found, Optional<String> filledFrom) {
    if (filledFrom.isEmpty() && !found.isWhole()) {
      throw new DatabaseUnusable("./inorder migrate did not finish copying into it; run it again");
    }
    if (!filledFrom.orElse(found.id()).equals(found.id())) {
      throw new DatabaseUnusable(
          "migrate needs a database without Inorder's tables, also without those of inorder schema, but it is already in use and will not be overwritten");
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
    Requirements.UNICODE.require(tx);
    var mayUse = tx.find(MAY_USE_SCHEMA, row -> row.flag(1), home.name());
    if (mayUse.isEmpty()) {
      createSchema(
          tx,
          SchemaChoice.quote(home.name()),
          filledFrom.isEmpty() ? "create it with inorder schema" : "migrate as a role that may");
    } else if (!mayUse.get()) {
      throw new DatabaseUnusable(
          "the database user lacks privileges on the schema %s; grant USAGE and CREATE on it"
              .formatted(home.name()));
    }
    tx.runScript(ddl().requireOwnerOfFirstSource());
    tx.runScript(Ddl.CREATE_IDENTITY);
    tx.changeOne(
        ddl().insertIdentity("?", "?", "?"),
        filledFrom.orElseGet(() -> UUID.randomUUID().toString()),
        filledFrom.isEmpty(),
        now.toString());
  }

  private static void createSchema(Statements tx, String quoted, String remedy) {
    try {
      tx.runScript("CREATE SCHEMA " + quoted);
    } catch (SqlFailure e) {
      var alternative = SqlState.of(e).isDenied() ? ", or " + remedy : "";
      throw new DatabaseUnusable(
          "the schema %s is missing and cannot be created: %s%s"
              .formatted(quoted, Diagnosis.of(e), alternative),
          e);
    }
  }

  private static DatabaseEvent how(String name, Identity found, boolean isNew) {
    if (isNew) {
      return new DatabaseEvent.Created(name, found.id());
    }
    return found.isCopy()
        ? new DatabaseEvent.Restored(name, found.id())
        : new DatabaseEvent.Opened(name, found.id());
  }

  private Compatibility requireUsable(Statements tx, Identity found) {
    if (found.service() != schema.applicationId()) {
      throw new DatabaseUnusable(
          "it belongs to another service; give each service its own database or currentSchema");
    }
    return Compatibility.read(tx).requireRunnable("it", schema);
  }

  private void requireMayMigrate(Statements tx, int applied, SchemaChoice home) {
    if (!tx.exists(MAY_MIGRATE)) {
      throw new DatabaseUnusable(
          "the schema %s has version %d, but this version needs %d and the database user may not migrate it; as its owner, run the script that this version's inorder schema prints for the node, or that of inorder schema SERVICE --from %2$d"
              .formatted(home.name(), applied, schema.version()));
    }
  }

  /**
   * A script that changes rows can still meet an older replica that holds one of them. The upgrade
   * then releases all its locks and starts again.
   */
  private void upgrade(Statements tx, Connection connection, int from) {
    tx.run("SAVEPOINT upgrade");
    for (int attempt = 1; ; attempt++) {
      var locks = MigrationLocks.acquire(MigrationLocks.changedAfter(schema, String.valueOf(from)));
      runWithWarnings(connection, "DO $$ " + locks + " $$");
      try {
        migrate(from, sql -> runWithWarnings(connection, sql));
        return;
      } catch (SqlFailure e) {
        var state = SqlState.of(e);
        if (!(state.isDeadlock() || state.isLocked()) || attempt == UPGRADE_ATTEMPTS) {
          throw e;
        }
        tx.run("ROLLBACK TO SAVEPOINT upgrade");
        warn("another transaction holds a row that the upgrade changes; it will try again");
      }
    }
  }

  /** A wait for locks can be long, so warnings are reported while the script runs. */
  private void runWithWarnings(Connection connection, String script) {
    try (var statement = connection.createStatement();
        var ignored = new LiveWarnings(statement, this::warn)) {
      statement.executeUpdate(script);
    } catch (SQLException e) {
      throw new SqlFailure(script, e);
    }
  }

  private void warn(String cause) {
    events.accept(new DatabaseEvent.MigrationWarning(PostgresUrl.name(url), cause));
  }

  private void migrate(int from, Consumer<String> runner) {
    for (int version = from + 1; version <= schema.version(); version++) {
      ddl().migration(version).forEach(runner);
    }
  }

  /** The URL may hold a password. */
  @Override
  public String toString() {
    return PostgresUrl.name(url);
  }
}
