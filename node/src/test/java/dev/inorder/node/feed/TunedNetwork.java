package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Nodes whose databases a test changes while it appends to the flow {@code A}. */
abstract class TunedNetwork extends Network {
  final List<String> sent = new ArrayList<>();

  void awaitAll(TestNode reader) {
    eventually(() -> assertThat(reader.handled("orders", "A")).isEqualTo(sent));
  }

  private String nextId() {
    sent.add("A-" + (sent.size() + 1));
    return sent.getLast();
  }

  void append(TestNode producer) {
    assertThat(producer.advance("A", "", "order.noted", nextId()).status()).isEqualTo(201);
  }

  void append(Connection session) throws SQLException {
    execute(session, "SELECT outbox.append('A', 'order.noted', event_id => '" + nextId() + "')");
  }

  static void execute(Connection session, String sql) throws SQLException {
    try (var statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  static Connection connect(TestNode node) throws SQLException {
    return DriverManager.getConnection(node.database().orElseThrow());
  }
}
