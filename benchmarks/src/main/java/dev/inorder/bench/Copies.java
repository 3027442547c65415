package dev.inorder.bench;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/**
 * Fills the databases of programs that are stopped with copies of the flows in them, each under a
 * name of its own. They are the rows that the programs would have written, in minutes less.
 */
final class Copies {
  private static final String FLOWS = "a0000";

  private static final List<String> PRODUCER =
      List.of(
          """
          INSERT INTO flow (flow_id, seq, state, amount, applied, applied_at)
          SELECT replace(flow_id, ?1, ?2), seq, state, amount, seq, applied_at
          FROM flow WHERE flow_id BETWEEN ?1 AND ?1 || 'z' ORDER BY flow_id\
          """,
          """
          INSERT INTO outbox (event_id, flow_id, seq, body, accepted, committed_at, accepted_at)
          SELECT replace(event_id, ?1, ?2), replace(flow_id, ?1, ?2), seq, replace(body, ?1, ?2),
            accepted, committed_at, accepted_at
          FROM outbox WHERE flow_id BETWEEN ?1 AND ?1 || 'z' ORDER BY position\
          """);

  private static final List<String> CONSUMER =
      List.of(
          """
          INSERT INTO inbox (event_id, flow_id, seq, body, state, received_at)
          SELECT replace(event_id, ?1, ?2), replace(flow_id, ?1, ?2), seq, replace(body, ?1, ?2), state,
            received_at
          FROM inbox WHERE flow_id BETWEEN ?1 AND ?1 || 'z' ORDER BY position\
          """,
          """
          INSERT INTO projection (flow_id, last_seq, state, held, amount)
          SELECT replace(flow_id, ?1, ?2), last_seq, state, held, amount
          FROM projection WHERE flow_id BETWEEN ?1 AND ?1 || 'z' ORDER BY flow_id\
          """,
          """
          INSERT INTO effect (event_id, flow_id, seq, kind, held)
          SELECT replace(event_id, ?1, ?2), replace(flow_id, ?1, ?2), seq, kind, held
          FROM effect WHERE flow_id BETWEEN ?1 AND ?1 || 'z' ORDER BY position\
          """);

  /** A month earlier, which has 2,592,000,000 ms. */
  private static final String COMMIT_EARLIER =
      "UPDATE outbox SET committed_at = committed_at - 2592000000 WHERE flow_id < 'a0001'";

  private static final String RECEIVE_EARLIER =
      "UPDATE inbox SET received_at = received_at - 2592000000 WHERE flow_id < 'a0001'";

  private Copies() {}

  /** Names of the flows that are copied. */
  static FlowIds flows() {
    return FlowIds.ordered("a");
  }

  /** Adds so many copies of each flow, every one applied to its end, a month ago. */
  static void add(Path producer, Path consumer, int copies) {
    try (var committed = open(producer);
        var applied = open(consumer)) {
      change(committed, COMMIT_EARLIER);
      change(applied, RECEIVE_EARLIER);
      copy(committed, PRODUCER, copies);
      copy(applied, CONSUMER, copies);
      tellProgress(applied, committed);
    } catch (SQLException e) {
      throw new IllegalStateException("failed to copy the stored events", e);
    }
  }

  private static void change(Connection database, String sql) throws SQLException {
    try (var statement = database.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  private static void copy(Connection database, List<String> statements, int copies)
      throws SQLException {
    for (var sql : statements) {
      try (var statement = database.prepareStatement(sql)) {
        for (int copy = 1; copy <= copies; copy++) {
          statement.setString(1, FLOWS);
          statement.setString(2, "a%04d".formatted(copy));
          statement.executeUpdate();
        }
      }
    }
  }

  /** The producer would else be told of each copy, for minutes; what the text is: SqlChanges. */
  private static void tellProgress(Connection consumer, Connection producer) throws SQLException {
    try (var flows = producer.createStatement();
        var read = consumer.createStatement();
        var last = read.executeQuery("SELECT max(position), event_id FROM effect");
        var write =
            producer.prepareStatement(
                "UPDATE consumer_position SET position = substr(position, 1, 36) || ?")) {
      flows.executeUpdate("UPDATE flow SET applied = seq WHERE applied < seq");
      last.next();
      int mark = last.getString(2).hashCode();
      write.setString(1, ".%d.%x.0".formatted(last.getLong(1), mark));
      write.executeUpdate();
    }
  }

  private static Connection open(Path database) throws SQLException {
    var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
    try (var statement = connection.createStatement()) {
      statement.execute("PRAGMA synchronous = OFF");
      statement.execute("PRAGMA cache_size = -500000");
    }
    return connection;
  }
}
