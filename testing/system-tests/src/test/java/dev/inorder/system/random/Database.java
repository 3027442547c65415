package dev.inorder.system.random;

import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.system.handlers.EntryTable;
import dev.inorder.system.handlers.Jdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A database with a service's schema and the application's schema {@code app}, and what its
 * administrator does to it.
 *
 * @param schema the service's; the schemas of further sources begin with it
 * @param idle the connections that {@link #read} keeps
 */
record Database(PostgresServer server, String name, String schema, Queue<Connection> idle) {
  /** The role {@code service} owns the databases; none of the three is a superuser. */
  static final String ROLES =
      "CREATE ROLE service LOGIN; CREATE ROLE app LOGIN; CREATE ROLE other LOGIN";

  private static final String ADMINISTRATOR = "inorder";

  /** The events by their text, because each is read thousands of times. */
  private static final Map<String, Event> PARSED = new ConcurrentHashMap<>();

  /** Each table, with its primary key's index and a column that can be updated. */
  private static final String TABLES =
      """
      SELECT format(?, own.oid::regclass, key.relname, (SELECT attname FROM pg_attribute
        WHERE attrelid = own.oid AND attnum > 0 AND NOT attisdropped AND attidentity = '' AND attgenerated = '' LIMIT 1))
      FROM pg_class AS own JOIN pg_index ON indrelid = own.oid AND indisprimary JOIN pg_class AS key ON key.oid = indexrelid
      WHERE own.relkind = 'r' AND starts_with(own.relnamespace::regnamespace::text, ?) ORDER BY 1\
      """;

  private static final String RESET_SEQUENCES =
      """
      SELECT setval(format('%I.%I', schemaname, sequencename), start_value, false)
      FROM pg_sequences WHERE starts_with(schemaname, ?)\
      """;

  /** Ways to rewrite a table, as formats of the table, its key's index and a column. */
  enum Rewrite {
    VACUUM_FULL("VACUUM FULL %s"),
    CLUSTER("CLUSTER %s USING %I"),
    /** As after pg_repack, every row has a new xmin and the table has its old OID. */
    REPACK(
        "SET session_replication_role = replica; BEGIN; LOCK %s; UPDATE %1$s SET %3$I = %3$I; CLUSTER %1$s USING %2$I; COMMIT");

    private final String format;

    Rewrite(String format) {
      this.format = format;
    }
  }

  Database(PostgresServer server, String name, String schema) {
    this(server, name, schema, new ConcurrentLinkedQueue<>());
  }

  void create() {
    server.query("CREATE DATABASE %s OWNER service".formatted(name));
  }

  String url(String role) {
    return "jdbc:postgresql://127.0.0.1:%d/%s?user=%s".formatted(server.port(), name, role);
  }

  String serviceUrl() {
    return url("service") + "&currentSchema=" + schema;
  }

  /** Runs SQL as the administrator, and returns the first column. */
  List<String> run(String sql, Object... arguments) throws SQLException {
    return runAs(ADMINISTRATOR, sql, arguments);
  }

  /** Runs a frequent query on a kept connection. A new session costs far more than the query. */
  List<String> read(String sql, Object... arguments) throws SQLException {
    var connection = idle.poll();
    if (connection == null || !connection.isValid(0)) {
      connection = DriverManager.getConnection(url(ADMINISTRATOR));
    }
    try {
      return Jdbc.run(connection, sql, arguments);
    } finally {
      idle.add(connection);
    }
  }

  List<String> runAs(String role, String sql, Object... arguments) throws SQLException {
    try (var connection = DriverManager.getConnection(url(role))) {
      return Jdbc.run(connection, sql, arguments);
    }
  }

  /** The events that the application's committed entries stand for, those of each flow in order. */
  List<Event> events() throws SQLException {
    return read(EntryTable.EVENTS).stream()
        .map(text -> PARSED.computeIfAbsent(text, EventReader::readStored))
        .toList();
  }

  /** Commits an entry with a marker, as the application. */
  void book(FlowId flow, String kind) throws SQLException {
    var payload = "{\"mail\":\"secret-%s-%s.\"}".formatted(name, flow.value());
    try (var connection = DriverManager.getConnection(url("app"))) {
      EntryTable.book(
          connection,
          new EntryTable.Entry(flow.value(), UUID.randomUUID().toString(), kind, 1, payload),
          new EntryTable.Call("text", /* expectsSeq= */ true));
    }
  }

  void erase(String type, FlowId flow) throws SQLException {
    try (var connection = DriverManager.getConnection(url("app"))) {
      EntryTable.erase(connection, type, flow.value());
    }
  }

  /** A plain dump of everything but the application's tables. */
  String dump() {
    return server.client("pg_dump", "--dbname=" + uri(), "--exclude-schema=app");
  }

  /** Rewrites each of the service's tables that has a primary key, in a transaction of its own. */
  void rewrite(Rewrite rewrite) throws SQLException {
    try (var connection = DriverManager.getConnection(url(ADMINISTRATOR))) {
      for (var statement : Jdbc.run(connection, TABLES, rewrite.format, schema)) {
        Jdbc.run(connection, statement);
      }
    }
  }

  /**
   * Starts a new database, to be filled by {@link #dumpInto} and put in use by {@link
   * #replaceWith}.
   */
  Database emptyCopy() {
    var copy = new Database(server, name + "_copy", schema);
    copy.create();
    return copy;
  }

  /** Dumps the schemas that an option of pg_dump selects, and restores them in the copy. */
  void dumpInto(Database copy, String selection) {
    server.client("pg_dump", "--dbname=" + uri(), "--format=custom", "--file=dump", selection);
    server.client("pg_restore", "--dbname=" + copy.uri(), "--single-transaction", "dump");
  }

  /** Leaves the service's sequences as logical replication does. */
  void resetSequences() throws SQLException {
    run(RESET_SEQUENCES, schema);
  }

  /** Ends all sessions and gives the copy this database's name. The services keep running. */
  void replaceWith(Database copy) {
    drop();
    server.query("ALTER DATABASE %s RENAME TO %s".formatted(copy.name, name));
  }

  void drop() {
    server.query("DROP DATABASE %s WITH (FORCE)".formatted(name));
  }

  private String uri() {
    return url(ADMINISTRATOR).substring("jdbc:".length());
  }
}
