package dev.inorder.system.handlers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.ReceiverLog.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** Runs the SQL of repeats.md, as a reader would for each message. */
public final class RepeatRule {
  private static final String NEW =
      """
      SELECT * FROM (
        SELECT number, record_event(body ->> 'source', body #>> '{event,flow_id}', body #>> '{event,seq}', body #>> '{event,event_id}',
          body #>> '{event,kind}', body #>> '{event,payload}', coalesce(nullif(body ->> 'replayed_at', ''), body ->> 'after_replay'),
          body ->> 'is_history') AS verdict
        FROM unnest(?::text[]) WITH ORDINALITY AS message (text, number), CAST(text AS json) AS body
      ) AS messages WHERE verdict <> 'repeat'\
      """;

  private RepeatRule() {}

  /**
   * The messages that a reader processes after a rebuild if it lets replays redo its work, each
   * with the rule's verdict as its {@code is_history}. It leaves nothing in the PostgreSQL
   * database.
   */
  public static List<Entry> processed(String url, List<Entry> beforeRebuild, List<Entry> log)
      throws IOException, SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      // The table is not analysed while it grows within this transaction.
      statement.execute("CREATE SCHEMA reader; SET search_path = reader; SET enable_seqscan = off");
      statement.execute("CREATE TABLE stock ();" + snippets().getFirst());
      read(connection, beforeRebuild);
      statement.execute(snippets().getLast().replaceAll("BEGIN;|COMMIT;", ""));
      return read(connection, log);
    }
  }

  /** The SQL that creates the rule, and that which empties the tables. */
  static List<String> snippets() throws IOException {
    var manual = Files.readString(StackTest.HOME.resolve("docs/develop/repeats.md"));
    var parts = manual.split("```(sql)?", -1);
    return List.of(parts[1], parts[3]);
  }

  private static List<Entry> read(Connection connection, List<Entry> log) throws SQLException {
    var received = log.stream().filter(Entry::isAcknowledgement).toList();
    // PostgreSQL's JSON operators reject an escaped NUL.
    var texts = received.stream().map(entry -> entry.text().replace("u0000", "u2400")).toArray();
    return Jdbc.read(
        connection,
        NEW,
        row -> judged(received.get(row.getInt(1) - 1), !row.getString(2).equals("new")),
        connection.createArrayOf("text", texts));
  }

  private static Entry judged(Entry entry, boolean isHistory) {
    ObjectNode body = entry.body().deepCopy();
    return new Entry(true, entry.id(), entry.text(), body.put("is_history", isHistory));
  }
}
