package dev.inorder.client;

import dev.inorder.client.AppendRefusedException.Reason;
import dev.inorder.client.internal.FastAppend;
import dev.inorder.event.Fault;
import dev.inorder.event.FlowId;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Appends events in your own PostgreSQL transaction, so that they commit or roll back with it.
 *
 * <pre>{@code
 * connection.setAutoCommit(false);
 * markPaid(connection, 42);
 * outbox.append(connection, "order:42", "order.paid", "{\"total\":12.50}");
 * connection.commit();
 * }</pre>
 *
 * <p>Payloads are validated against the flow type's stored JSON Schema. An instance caches the
 * definitions and is thread-safe, so share one. An append is one round trip, plus one when its
 * definition is new or has changed. The flow stays locked until the transaction ends.
 *
 * <p>After a failed append or erase, the commit throws. To carry on, set a savepoint before the
 * call and roll back to it.
 */
public final class Outbox {
  /** A definition would have to change between every two calls to use these up. */
  private static final int CALLS = 5;

  private static final String APPEND = "SELECT %s.append_validated(?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String ERASE = "SELECT %s.erase(?, ?, ?, ?)";
  private static final String READ_FLOW =
      "SELECT seq, state, pg_catalog.array_to_string(legal, ' ') FROM %s.read_flow(?, ?)";
  private static final String READ_EVENTS =
      "SELECT seq, event_id, kind, schema, payload FROM %s.read_events(?, ?)";

  private final SchemaName schema;
  private final boolean isGuarded;
  private final FastAppend fast;
  private final String appendSql;
  private final String eraseSql;
  private final Map<String, FlowType> types = new ConcurrentHashMap<>();

  /** Uses the producer in the schema {@code outbox}. */
  public Outbox() {
    this("outbox");
  }

  /** Uses the producer in the given schema. The name is case-sensitive and not quoted. */
  public Outbox(String schema) {
    this(new SchemaName(schema), true, FastAppend.NONE);
  }

  private Outbox(SchemaName schema, boolean isGuarded, FastAppend fast) {
    this.fast = fast;
    this.schema = schema;
    this.isGuarded = isGuarded;
    this.appendSql = schema.in(isGuarded ? AppendGuard.inSavepoint(APPEND) : APPEND);
    this.eraseSql = schema.in(isGuarded ? AppendGuard.inSavepoint(ERASE) : ERASE);
  }

  /**
   * Returns an outbox that uses no subtransaction, for a framework that itself prevents the commit
   * after every failed call. Without that, the driver's {@code commit} returns normally although
   * the event, or the whole transaction, is lost.
   */
  public Outbox withoutCommitGuard() {
    return withoutCommitGuard(FastAppend.NONE);
  }

  /** For Inorder's Spring Boot starter. Like the type of its argument, this is not API. */
  public Outbox withoutCommitGuard(FastAppend fast) {
    return new Outbox(schema, false, fast);
  }

  /** Short for {@link #append(Connection, NewEvent)} with {@link NewEvent#of}. */
  public long append(Connection connection, String flowId, String kind, String payload)
      throws SQLException {
    return write(
        connection, () -> validateAndAppend(connection, NewEvent.of(flowId, kind, payload)));
  }

  /**
   * Appends an event. It is delivered only if the transaction commits.
   *
   * @return the event's seq in its flow
   * @throws AppendRefusedException if the event is invalid or does not fit its flow
   * @throws SQLException if the connection is in autocommit mode (SQLSTATE 25P01), or the database
   *     fails
   */
  public long append(Connection connection, NewEvent event) throws SQLException {
    return write(connection, () -> validateAndAppend(connection, event));
  }

  private long validateAndAppend(Connection connection, NewEvent event) throws SQLException {
    var checked = CheckedEvent.of(event);
    var name =
        checked
            .kind()
            .type()
            .orElseThrow(
                () -> CheckedEvent.invalid("/kind", "must name a flow type, like order.placed"));
    var type = types.get(name);
    for (int call = 0; call < CALLS; call++) {
      List<Fault> faults =
          type == null
              ? List.of()
              : type.validate(checked.kind(), event.schema(), checked.payload()).faults();
      // The cached definition may be outdated, so only one that was just read may refuse.
      if (call > 0 && !faults.isEmpty()) {
        throw CheckedEvent.invalid(faults);
      }
      var response = call(connection, event, checked, faults.isEmpty() ? type : null);
      if (!response.startsWith("{")) {
        return Long.parseLong(response);
      }
      type = type != null && type.json().equals(response) ? type : compile(name, response);
      types.put(name, type);
    }
    throw new SQLException("Flow type " + name + " keeps changing; retry the transaction", "40001");
  }

  /**
   * Erases a flow if the transaction commits. The payloads are deleted afterwards, at each service
   * once they are delivered and handled there. Erasing a flow again changes nothing.
   *
   * @return the seq of the erasure, which is the flow's last event
   * @throws EraseRefusedException if the request is invalid, or the flow is unknown or has no type
   * @throws SQLException if the connection is in autocommit mode (SQLSTATE 25P01), the role lacks
   *     the grant for {@code erase}, or the database fails
   */
  public long erase(Connection connection, Erasure erasure) throws SQLException {
    return write(connection, () -> callErase(connection, erasure));
  }

  private long callErase(Connection connection, Erasure erasure) throws SQLException {
    // The driver would replace a lone surrogate, and so name another flow.
    if (FlowId.parse(erasure.flowId()).isEmpty()) {
      throw new EraseRefusedException(
          EraseRefusedException.Reason.INVALID_REQUEST, "The flow ID " + FlowId.RULE, null);
    }
    try (var statement = connection.prepareStatement(eraseSql)) {
      statement.setString(1, erasure.flowId());
      statement.setString(2, erasure.actor());
      statement.setString(3, erasure.reason());
      statement.setBoolean(4, erasure.dryRun());
      try (var row = query(connection, statement)) {
        row.next();
        return row.getLong(1);
      }
    } catch (SQLException e) {
      throw translateErasing(e);
    }
  }

  /**
   * Reads a flow's seq, state and legal next events. It locks nothing, and needs no transaction.
   *
   * @param type the flow's type, which gives a flow without events its state
   * @throws SQLException if the type is unknown (SQLSTATE IN400) or not the flow's (IN422), the
   *     role lacks the grant for {@code read_flow}, or the database fails
   */
  public FlowState readFlow(Connection connection, String flowId, String type) throws SQLException {
    try (var statement = prepareRead(connection, READ_FLOW, flowId)) {
      statement.setString(2, type);
      try (var row = statement.executeQuery()) {
        row.next();
        var legal = row.getString(3);
        return new FlowState(
            row.getLong(1),
            row.getString(2),
            legal == null ? null : legal.isEmpty() ? List.of() : List.of(legal.split(" ", -1)));
      }
    } catch (SQLException e) {
      throw translateReading(e, "read_flow");
    }
  }

  /**
   * Reads all of a flow's stored events after a seq, in order. It locks nothing, and needs no
   * transaction.
   *
   * @throws SQLException if one is damaged (SQLSTATE XX001), the role lacks the grant for {@code
   *     read_events}, or the database fails
   */
  public List<RecordedEvent> readEvents(Connection connection, String flowId, long afterSeq)
      throws SQLException {
    try (var statement = prepareRead(connection, READ_EVENTS, flowId)) {
      statement.setLong(2, afterSeq);
      List<RecordedEvent> events = new ArrayList<>();
      try (var row = statement.executeQuery()) {
        while (row.next()) {
          events.add(
              new RecordedEvent(
                  row.getLong(1),
                  row.getString(2),
                  row.getString(3),
                  row.getInt(4),
                  row.getString(5)));
        }
      }
      return List.copyOf(events);
    } catch (SQLException e) {
      throw translateReading(e, "read_events");
    }
  }

  private PreparedStatement prepareRead(Connection connection, String query, String flowId)
      throws SQLException {
    // The driver would replace a lone surrogate, and so name another flow.
    if (FlowId.parse(flowId).isEmpty()) {
      throw new SQLException("The flow ID " + FlowId.RULE, Reason.INVALID_REQUEST.sqlState);
    }
    var statement = connection.prepareStatement(schema.in(query));
    statement.setString(1, flowId);
    return statement;
  }

  private interface Write {
    long run() throws SQLException;
  }

  private long write(Connection connection, Write write) throws SQLException {
    requireTransaction(connection);
    try {
      return write.run();
    } catch (SQLException | RuntimeException | Error e) {
      if (isGuarded) {
        AppendGuard.forbidCommit(connection);
      }
      throw e;
    }
  }

  private ResultSet query(Connection connection, PreparedStatement statement) throws SQLException {
    return isGuarded ? AppendGuard.query(connection, statement) : statement.executeQuery();
  }

  private static void requireTransaction(Connection connection) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new SQLException(
          "The connection is in autocommit mode, so the event would commit without your other changes. Call setAutoCommit(false) first",
          "25P01");
    }
  }

  /**
   * Returns the seq, or the stored definition if it has another digest and nothing was written.
   *
   * @param validated the definition that the event satisfies, if any
   */
  private String call(
      Connection connection, NewEvent event, CheckedEvent checked, @Nullable FlowType validated)
      throws SQLException {
    try {
      var seq =
          validated == null
              ? OptionalLong.empty()
              : fast.append(connection, checked.validated(schema.quoted(), validated, event));
      return seq.isPresent()
          ? Long.toString(seq.getAsLong())
          : callFunction(connection, event, checked, validated == null ? null : validated.digest());
    } catch (SQLException e) {
      throw translate(e);
    }
  }

  private String callFunction(
      Connection connection, NewEvent event, CheckedEvent checked, @Nullable String digest)
      throws SQLException {
    try (var statement = connection.prepareStatement(appendSql)) {
      statement.setString(1, event.flowId());
      statement.setString(2, event.kind());
      statement.setString(3, checked.payload().text());
      statement.setString(4, event.eventId());
      statement.setObject(5, event.expectedSeq(), Types.BIGINT);
      statement.setInt(6, event.schema());
      statement.setString(7, checked.traceparent().orElse(null));
      statement.setString(8, digest);
      try (var row = query(connection, statement)) {
        row.next();
        return row.getString(1);
      }
    }
  }

  private SQLException translate(SQLException error) {
    for (var reason : Reason.values()) {
      if (reason.sqlState.equals(error.getSQLState())) {
        return new AppendRefusedException(reason, SqlErrors.summary(error), List.of(), error);
      }
    }
    return schema.explain(error, "producer", "append", "append_validated");
  }

  private SQLException translateErasing(SQLException error) {
    for (var reason : EraseRefusedException.Reason.values()) {
      if (reason.sqlState.equals(error.getSQLState())) {
        return new EraseRefusedException(reason, SqlErrors.summary(error), error);
      }
    }
    return schema.explain(error, "producer", "erase");
  }

  private SQLException translateReading(SQLException error, String function) {
    return String.valueOf(error.getSQLState()).startsWith("IN")
        ? new SQLException(SqlErrors.summary(error), error.getSQLState(), error)
        : schema.explain(error, "producer", function);
  }

  private static FlowType compile(String name, String definition) throws SQLException {
    try {
      return FlowType.ofStored(definition);
    } catch (InvalidFlowType e) {
      throw new SQLException(
          "Cannot read the stored definition of flow type %s; upgrade inorder-client to the producer's version"
              .formatted(name),
          "0A000",
          e);
    }
  }
}
