package dev.inorder.client;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The SQL that a worker runs for one subscription. */
final class Inbox {
  /** Outside a replay, calling {@code replay_of} for each event would only slow the batch. */
  private static final String REPLAY =
      "SELECT * FROM %1$s.replay_of(flow_id, seq) WHERE pg_catalog.current_setting('inorder.replays', true) OPERATOR(pg_catalog.<>) '' OFFSET 0";

  /**
   * The subscription's name, after two settings that are arguments of {@code subscription_take}.
   */
  private static final String NAME =
      "CASE WHEN pg_catalog.concat(pg_catalog.set_config('inorder.retakes', ?, true), pg_catalog.set_config('inorder.event', ?, true)) IS NOT NULL THEN ? END";

  private static final String TAKE =
      "%s; SELECT source, flow_id, seq, event_id, kind, schema, payload, committed_at, traceparent, attempt, replayed_at, is_history, %s FROM %%1$s.take_with_context(%s, ?) LEFT JOIN LATERAL (%s) AS replay ON true; %s"
          .formatted(BatchGuard.ENABLE, BatchGuard.MARK, NAME, REPLAY, BatchGuard.DECLARE);

  private static final String FAIL = "SELECT %s.fail(?, ?, ?, ?, ?)";
  private static final String TRY_LOCK =
      "SELECT pg_catalog.pg_try_advisory_xact_lock(pg_catalog.hashtextextended(?, 0))";

  /** As many as the consumer stores. */
  private static final int ERROR_CHARACTERS = 2000;

  private final SchemaName schema;
  private final String subscription;

  Inbox(SchemaName schema, String subscription) {
    this.schema = schema;
    this.subscription = subscription;
  }

  /**
   * What a take asks for.
   *
   * @param choice empty for any events
   * @param mayRetake false to leave a rolled-back event to the worker that has rolled it back
   */
  record Request(String choice, int limit, boolean mayRetake) {
    /** Returns an event without taking it. The caller rolls back. */
    static final Request LOOK = new Request("look", 1, false);

    static Request forAny(int limit) {
      return new Request("", limit, false);
    }

    static Request forLookedAt(ReceivedEvent event) {
      return new Request(choiceOf(event), 1, false);
    }

    static Request forRolledBack(ReceivedEvent event) {
      return new Request(choiceOf(event), 1, true);
    }

    static String choiceOf(ReceivedEvent event) {
      return event.seq() + " " + Objects.toString(event.source(), "") + " " + event.flowId();
    }
  }

  /** If there are events, the transaction cannot commit until its {@link BatchGuard} allows it. */
  List<ReceivedEvent> take(Connection connection, Request request) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new SQLException(
          "The worker's connection is in autocommit mode, so events would count as handled before their handler ran. Give it the connection of an open transaction",
          "25P01");
    }
    try (var statement = connection.prepareStatement(schema.in(TAKE))) {
      statement.setString(1, request.mayRetake() ? "on" : "off");
      statement.setString(2, request.choice());
      statement.setString(3, subscription);
      statement.setInt(4, request.limit());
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
      throw explain(e);
    }
  }

  private static ReceivedEvent event(ResultSet row) throws SQLException {
    return new ReceivedEvent(
        row.getString(1),
        row.getString(2),
        row.getLong(3),
        row.getString(4),
        row.getString(5),
        row.getInt(6),
        row.getString(7),
        time(row, 8),
        row.getString(9),
        row.getInt(10),
        time(row, 11),
        row.getBoolean(12));
  }

  private static @Nullable Instant time(ResultSet row, int column) throws SQLException {
    var time = row.getObject(column, OffsetDateTime.class);
    return time == null ? null : time.toInstant();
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
