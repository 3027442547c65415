package dev.inorder.system.random;

import dev.inorder.event.FlowId;
import dev.inorder.system.handlers.Decisions.Miss;
import dev.inorder.system.handlers.Decisions.Range;
import dev.inorder.system.handlers.Jdbc;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Reads one source's tables at a consumer, also while that is down.
 *
 * @param first runs a query where the subscriptions are defined
 * @param database the consumer's, unless it uses SQLite
 */
record InboxTables(Query first, Query own, Optional<Database> database) {
  /** Returns the first column. The SQL has {@code SCHEMA.} before its table. */
  @FunctionalInterface
  interface Query {
    List<String> run(String sql) throws SQLException;
  }

  static InboxTables of(Database database, String schema) {
    return new InboxTables(
        sql -> database.read(sql.replace("SCHEMA", "inbox")),
        sql -> database.read(sql.replace("SCHEMA", schema)),
        Optional.of(database));
  }

  static InboxTables of(Path folder, String source) {
    return new InboxTables(
        sqlite(folder.resolve("consumer.db")),
        sqlite(folder.resolve("consumer.db." + source)),
        Optional.empty());
  }

  /** Every range, of which {@code GET /missed} lists only the first 100. */
  List<Miss> misses(String subscription) throws SQLException {

    var sql =
        "SELECT concat_ws(' ', cause, flow_id, first_seq, last_seq) FROM SCHEMA.subscription_miss WHERE subscription = ";
    return own.run(sql + id(subscription)).stream()
        .map(row -> row.split(" ", 4))
        .map(row ->
            new Miss(row[0], new Range(row[1], Long.parseLong(row[2]), Long.parseLong(row[3]))))
        .toList();
  }

  /** The seq up to which the consumer knows a flow to be handled. */
  long cursor(String subscription, FlowId flow) throws SQLException {
    var sql =
        "SELECT coalesce(max(seq), 0) FROM SCHEMA.subscription_cursor WHERE subscription = %s AND flow_id = '%s'"
            .formatted(id(subscription), flow.value());
    return Long.parseLong(own.run(sql).getFirst());
  }

  /** The number of restores that the consumer knows of. */
  int restores() throws SQLException {
    return own.run("SELECT DISTINCT incarnation FROM SCHEMA.restored_type").size();
  }

  List<FlowId> flowsWithMarkers() throws SQLException {
    return own.run("SELECT DISTINCT flow_id FROM SCHEMA.inbox WHERE body LIKE '%secret-%'").stream()
        .map(FlowId::new)
        .toList();
  }

  private String id(String subscription) throws SQLException {
    return first
        .run("SELECT id FROM SCHEMA.subscription WHERE name = '" + subscription + "'")
        .getFirst();
  }

  private static Query sqlite(Path file) {
    return sql -> {
      try (var connection =
          DriverManager.getConnection("jdbc:sqlite:" + file.toUri() + "?mode=ro")) {
        return Jdbc.run(connection, sql.replace("SCHEMA", "main"));
      }
    };
  }
}
