package dev.inorder.producer.append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A producer on PostgreSQL with the types order and log, to which tests append by HTTP or SQL. */
final class AppendFixture implements AutoCloseable {
  static final String ORDER =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { item.added: placed, paid: paid } }
        paid: { final: true }
      events: { placed: { 1: { properties: { total: { minimum: 0 } } }, 3: { const: { a: "\\0" } } } }
      """;

  final String url;
  final String schema;
  final RunningProducer producer;
  private final List<Connection> connections = new ArrayList<>();
  private final Connection own;

  AppendFixture(Path folder) throws SQLException {
    this(folder, PostgresServer.newPlace());
  }

  AppendFixture(Path folder, String url) throws SQLException {
    this(folder, url, "on");
    progress("", "");
  }

  AppendFixture(Path folder, String url, String relay) throws SQLException {
    this.url = url;
    this.schema = url.substring(url.lastIndexOf('=') + 1);
    this.producer = RunningProducer.in(folder, Map.of("PRODUCER_DB", url, "PRODUCER_RELAY", relay));
    this.own = DriverManager.getConnection(url);
    connections.add(own);
    assertThat(register("order", ORDER)).isEqualTo(201);
    assertThat(register("log", "type: log")).isEqualTo(201);
  }

  /** The arguments of an append. */
  record Call(
      String flow,
      String kind,
      String payload,
      @Nullable String id,
      @Nullable Long expectedSeq,
      int schema,
      @Nullable String trace) {
    static Call of(String flow, String kind) {
      return new Call(flow, kind, "{}", null, null, 1, null);
    }

    Call payload(String other) {
      return new Call(flow, kind, other, id, expectedSeq, schema, trace);
    }

    Call id(String other) {
      return new Call(flow, kind, payload, other, expectedSeq, schema, trace);
    }

    Call expecting(long seq) {
      return new Call(flow, kind, payload, id, seq, schema, trace);
    }

    Call schema(int other) {
      return new Call(flow, kind, payload, id, expectedSeq, other, trace);
    }

    Call trace(String other) {
      return new Call(flow, kind, payload, id, expectedSeq, schema, other);
    }
  }

  int register(String type, String definition) {
    return producer
        .send(
            producer
                .request("/flow-types/" + type)
                .header("Content-Type", "application/yaml")
                .PUT(BodyPublishers.ofString(definition)))
        .status();
  }

  /** Returns the seq, or IN with the status and the problem. */
  String byHttp(Call call) {
    var body = JsonNodeFactory.instance.objectNode();
    body.put("event_id", call.id == null ? UUID.randomUUID().toString() : call.id);
    body.put("kind", call.kind).put("schema", call.schema);
    body.putRawValue("payload", new RawValue(call.payload));
    if (call.expectedSeq != null) {
      body.put("expected_seq", call.expectedSeq);
    }
    var path = FlowId.parse(call.flow).map(FlowId::encoded).orElse(call.flow);
    var request =
        producer
            .request("/flows/" + path + "/advance")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body.toString()));
    if (call.trace != null) {
      request.header("traceparent", call.trace);
    }
    var response = producer.send(request);
    return response.status() < 300
        ? response.body().replaceFirst("(?s).*,\"seq\":(\\d+)},\"flow\":.*", "$1")
        : "IN" + response.status() + " " + response.body();
  }

  /** Commits on its own. */
  String bySql(Call call) {
    return bySql(own, call);
  }

  /** Returns the seq, or the SQLSTATE and the message. */
  String bySql(Connection connection, Call call) {
    try (var statement =
        connection.prepareStatement("SELECT " + schema + ".append(?, ?, ?, ?, ?::bigint, ?, ?)")) {
      statement.setString(1, call.flow);
      statement.setString(2, call.kind);
      statement.setString(3, call.payload);
      statement.setString(4, call.id);
      statement.setObject(5, call.expectedSeq);
      statement.setInt(6, call.schema);
      statement.setString(7, call.trace);
      try (var rows = statement.executeQuery()) {
        rows.next();
        return rows.getString(1);
      }
    } catch (SQLException e) {
      return e.getSQLState() + " " + e.getMessage();
    }
  }

  /** An application's connection, without autocommit. */
  Connection begin() throws SQLException {
    return begin(url, Connection.TRANSACTION_READ_COMMITTED);
  }

  Connection begin(String to, int isolation) throws SQLException {
    var connection = DriverManager.getConnection(to);
    connections.add(connection);
    connection.setAutoCommit(false);
    if (isolation != Connection.TRANSACTION_READ_COMMITTED) {
      connection.setTransactionIsolation(isolation);
    }
    return connection;
  }

  List<String> column(String sql) throws SQLException {
    return column(own, sql);
  }

  static List<String> column(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (var statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (var rows = statement.getResultSet()) {
          while (rows.next()) {
            values.add(rows.getString(1));
          }
        }
      }
    }
    return values;
  }

  /** Waits until another transaction waits for this one. */
  void awaitBlockedBy(Connection holder) throws SQLException {
    var pid = column(holder, "SELECT pg_backend_pid()").getFirst();
    var blocked = "SELECT 1 FROM pg_stat_activity WHERE " + pid + " = ANY (pg_blocking_pids(pid))";
    await().pollInterval(Duration.ofMillis(10)).until(() -> !column(blocked).isEmpty());
  }

  /** Passes on a progress update . */
  void progress(String applied, String more) {
    var update =
        "{\"applied\":["
            + applied
            + "],\"stalls\":[],\"next\":\"\",\"from_start\":false"
            + more
            + "}";
    assertThat(producer.post("/progress", update).status()).isEqualTo(200);
  }

  /** Claims what there is, and returns the response. */
  RunningProducer.Answer claim() {
    return producer.post("/outbox/claims", "{\"max\":1000,\"wait_ms\":0}");
  }

  @Override
  public void close() throws SQLException {
    for (var connection : connections) {
      connection.close();
    }
    producer.close();
  }
}
