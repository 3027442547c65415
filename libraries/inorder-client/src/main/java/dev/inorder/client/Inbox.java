package dev.inorder.client;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;

/** The SQL that a worker runs for one subscription. */
final class Inbox {
  /** This is what the SQL function {@code replay_of} reads, which release 0.4 lacks. */
  private static final String REPLAY =
      "pg_catalog.split_part(pg_catalog.split_part(pg_catalog.current_setting('inorder.replays', true), pg_catalog.concat(pg_catalog.chr(10), seq, ' ', flow_id, pg_catalog.chr(9)), 2), pg_catalog.chr(10), 1)";

  private static final String TAKE =
      guarded("committed_at, traceparent, attempt", "take_with_context");
  private static final String TAKE_WITHOUT_CONTEXT =
      guarded("NULL::pg_catalog.timestamptz, NULL, 0", "take");

  private static final String FAIL = "SELECT %s.fail(?, ?, ?, ?, ?)";
  private static final String TRY_LOCK =
      "SELECT pg_catalog.pg_try_advisory_xact_lock(pg_catalog.hashtextextended(?, 0))";

  /** As many as the consumer stores. */
  private static final int ERROR_CHARACTERS = 2000;

  private final SchemaName schema;
  private final String subscription;

  /** Checked before each take until it is true, and again after an error. */
  private volatile boolean hasContext;

  Inbox(SchemaName schema, String subscription) {
    this.schema = schema;
    this.subscription = subscription;
  }

  private static String guarded(String context, String function) {
    return "%s; SELECT source, flow_id, seq, event_id, kind, schema, payload, %s, %s, %s FROM %%s.%s(?, ?); %s"
        .formatted(
            BatchGuard.ENABLE, context, REPLAY, BatchGuard.MARK, function, BatchGuard.DECLARE);
  }

  /** If there are events, the transaction cannot commit until its {@link BatchGuard} allows it. */
  List<ReceivedEvent> take(Connection connection, int limit) throws SQLException {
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
      statement.execute();
      statement.getMoreResults();
      try (var row = statement.getResultSet()) {
        while (row.next()) {
          events.add(event(row));
        }
      }
      return List.copyOf(events);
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
    var event =
        new ReceivedEvent(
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
    var replay = row.getString(11);
    return replay == null || replay.isEmpty()
        ? event
        : event.replayed(
            Instant.ofEpochMilli(Long.parseLong(replay.substring(1))), replay.startsWith("1"));
  }

  void fail(Connection connection, ReceivedEvent event, Throwable cause) throws SQLException {
    var error = SqlErrors.withStackTrace(cause);
    try (var statement = connection.prepareStatement(schema.in(FAIL))) {
      statement.setString(1, subscription);
      statement.setString(2, event.flowId());
      statement.setLong(3, event.seq());
      statement.setString(4, error.substring(0, Math.min(error.length(), ERROR_CHARACTERS)));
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
