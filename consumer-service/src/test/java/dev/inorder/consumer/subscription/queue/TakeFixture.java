package dev.inorder.consumer.subscription.queue;

import static dev.inorder.fixtures.Takes.confirming;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.Tables;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A consumer on PostgreSQL with the subscription stock, and a role with the documented grants. */
abstract class TakeFixture extends SubscriptionFixture {
  private final List<Connection> connections = new ArrayList<>();
  String schema = "";

  @Override
  public Engine engine() {
    return Engine.POSTGRES;
  }

  @BeforeEach
  void grant() {
    schema = consumer.tables().rows("SELECT current_schema()").getFirst();
    consumer
        .tables()
        .change(
            """
            CREATE ROLE %1$s_worker LOGIN; GRANT USAGE ON SCHEMA %1$s TO %1$s_worker;
            GRANT EXECUTE ON FUNCTION take, fail TO %1$s_worker\
            """
                .formatted(schema));
    subscribe("stock", "");
  }

  @AfterEach
  void disconnect() throws SQLException {
    for (var connection : connections) {
      connection.close();
    }
  }

  /** Applies events of the first source, and waits until they can be taken. */
  void queue(String query, String... events) {
    applyTo(query, events);
    var caughtUp =
        "SELECT 1 FROM subscription_feed WHERE position = (SELECT max(position) FROM effect)";
    eventually(() -> assertThat(consumer.tables().rows(caughtUp)).isNotEmpty());
  }

  Connection worker() throws SQLException {
    var url = Objects.requireNonNull(settings.get("CONSUMER_DB"));
    var connection =
        DriverManager.getConnection(url.replaceFirst("user=.*", "user=" + schema + "_worker"));
    connection.setAutoCommit(false);
    connections.add(connection);
    return connection;
  }

  List<String> take(Connection worker, int limit) throws SQLException {
    return query(worker, "SELECT flow_id || seq FROM $.take('stock', %d)".formatted(limit));
  }

  /** Runs a query in which {@code $} stands for the schema, and confirms the rows that it takes. */
  List<String> query(Connection worker, String sql) throws SQLException {
    boolean takes = sql.contains("FROM $.take") && !sql.contains("$.done");
    return Tables.rows(worker, (takes ? confirming(sql) : sql).replace("$", schema));
  }

  static void assertRaises(ThrowingCallable call, String state, String message) {
    assertThatThrownBy(call)
        .hasMessageContaining(message)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }
}
