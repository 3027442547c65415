package dev.inorder.client;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;

/** The SQL that a worker runs for one subscription. */
final class Inbox {
  private static final String TAKE =
      """
      SELECT source, flow_id, seq, event_id, kind, schema, payload, committed_at, traceparent, attempt,
        pg_catalog.txid_current() FROM %s.take_with_context(?, ?)\
      """;
  private static final String TAKE_WITHOUT_CONTEXT =
      """
      SELECT source, flow_id, seq, event_id, kind, schema, payload, NULL::pg_catalog.timestamptz, NULL, 0,
        pg_catalog.txid_current() FROM %s.take(?, ?)\
      """;

  private static final String FAIL = "SELECT %s.fail(?, ?, ?, ?, ?)";
  private static final String TRY_LOCK =
      "SELECT pg_catalog.pg_try_advisory_xact_lock(pg_catalog.hashtextextended(?, 0))";
  private static final String TRANSACTION = "SELECT pg_catalog.txid_status(?)";

  /** As many as the consumer stores. */
  private static final int ERROR_CHARACTERS = 1000;

  private final SchemaName schema;
  private final String subscription;

  /** Checked before each take until it is true, and again after an error. */
  private volatile boolean hasContext;

  Inbox(SchemaName schema, String subscription) {
    this.schema = schema;
    this.subscription = subscription;
  }

  /** Events, and the ID of the transaction that took them. */
  record Taken(List<ReceivedEvent> events, long transaction) {}

  Taken take(Connection connection, int limit) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new SQLException(
          "The worker's connection is in autocommit mode, so events would count as handled before their handler ran. Give it the connection of an open transaction",
          "25P01");
    }
    try (var statement =
        connection.prepareStatement(
            schema.in(hasContext(connection) ? TAKE : TAKE_WITHOUT_CONTEXT))) {
      statement.setString(1, subscription);
      statement.setInt(2, limit);
      List<ReceivedEvent> events = new ArrayList<>();
      long transaction = 0;
      try (var row = statement.executeQuery()) {
        while (row.next()) {
          events.add(event(row));
          transaction = row.getLong(11);
        }
      }
      return new Taken(List.copyOf(events), transaction);
    } catch (SQLException e) {
      hasContext = false;
      throw explain(e);
    }
  }

  /** A consumer of an earlier release offers only {@code take}. */
  private boolean hasContext(Connection connection) throws SQLException {
    boolean isOffered = hasContext || schema.offers(connection, "take_with_context");
    hasContext = isOffered;
    return isOffered;
  }

  private static ReceivedEvent event(ResultSet row) throws SQLException {
    var committedAt = row.getObject(8, OffsetDateTime.class);
    return new ReceivedEvent(
        row.getString(1),
        row.getString(2),
        row.getLong(3),
        row.getString(4),
        row.getString(5),
        row.getInt(6),
        row.getString(7),
        committedAt == null ? null : committedAt.toInstant(),
        row.getString(9),
        row.getInt(10));
  }

  /**
   * Throws if the transaction has failed, because a driver may report its commit as a success, or
   * has been rolled back. If a handler has committed it, the events are gone from the subscription,
   * and only another commit saves the rest of their writes.
   */
  void requireIntact(Connection connection, Taken taken, Runnable ifCommitted) throws SQLException {
    try (var statement = connection.prepareStatement(TRANSACTION)) {
      statement.setLong(1, taken.transaction());
      try (var row = statement.executeQuery()) {
        var status = row.next() ? row.getString(1) : null;
        if ("committed".equals(status)) {
          ifCommitted.run();
        } else if (!"in progress".equals(status)) {
          throw new SQLException("A handler ended the worker's transaction", "2D000");
        }
      }
    } catch (SQLException e) {
      throw SqlErrors.followsEarlierError(e)
          ? new SQLException(
              "A handler caught an SQL error, so the transaction cannot commit. Rethrow it, or roll back to a savepoint",
              e.getSQLState(),
              e)
          : e;
    }
  }

  void fail(Connection connection, ReceivedEvent event, Throwable cause) throws SQLException {
    var error = SqlErrors.describe(cause);
    try (var statement = connection.prepareStatement(schema.in(FAIL))) {
      statement.setString(1, subscription);
      statement.setString(2, event.flowId());
      statement.setLong(3, event.seq());
      statement.setString(
          4,
          error
              .substring(0, Math.min(error.length(), ERROR_CHARACTERS))
              .replaceAll("\\p{Cc}+", " "));
      statement.setString(5, event.source());
      statement.execute();
    } catch (SQLException e) {
      throw explain(e);
    }
  }

  /** Until the transaction ends, excludes the workers of any process that also call this. */
  boolean tryLock(Connection connection) throws SQLException {
    try (var statement = connection.prepareStatement(TRY_LOCK)) {
      statement.setString(1, "inorder worker " + schema.quoted() + "." + subscription);
      try (var row = statement.executeQuery()) {
        return row.next() && row.getBoolean(1);
      }
    }
  }

  private SQLException explain(SQLException error) {
    if (SqlErrors.isMissingSubscription(error)) {
      return new SQLException(
          "%s. Create it at the consumer: PUT /subscriptions/%s {\"kinds\":[the kinds that you handle],\"from\":\"beginning\"}, but if it existed before, use \"now\" or its events are handled again. Or restart your handlers to declare it, which needs: GRANT EXECUTE ON FUNCTION %s.subscribe TO your_role"
              .formatted(SqlErrors.summary(error), subscription, schema.quoted()),
          error.getSQLState(),
          error);
    }
    return schema.explain(error, "consumer", "take", "fail");
  }
}
