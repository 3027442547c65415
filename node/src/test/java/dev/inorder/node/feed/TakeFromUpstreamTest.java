package dev.inorder.node.feed;

import static dev.inorder.fixtures.Takes.confirming;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class TakeFromUpstreamTest extends Network {
  private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  @Test
  void workerGetsTheUpstreamsNameAndTheContextAlsoAfterARestore() throws Exception {
    var orders = node(Engine.POSTGRES, "eu-orders").define("order", "").start("");
    var shipping = reader(Engine.POSTGRES, "shipping", orders, BEGINNING);
    shipping.consumer("PUT", "/subscriptions/stock", "{'from':'beginning'}");
    var restore = backUp(shipping);
    orders.inOutbox(
        "SELECT append('A', 'order.placed', event_id => 'A-1', traceparent => '%s')"
            .formatted(TRACE));
    var committedAt = Instant.parse(orders.producer("/outbox/A-1").path("committed_at").asText());
    var expected = List.<Object>of("eu-orders", "A-1", committedAt, TRACE, 1);

    assertThat(awaitTaken(shipping)).isEqualTo(expected);
    assertThat(awaitTaken(restore.call())).isEqualTo(expected);
  }

  private static List<Object> awaitTaken(TestNode node) throws SQLException {
    List<Object> values = new ArrayList<>();
    try (var connection = DriverManager.getConnection(node.database().orElseThrow());
        var take =
            connection.prepareStatement(
                confirming(
                    "SELECT source, event_id, committed_at, traceparent, attempt FROM inbox.take_with_context('stock')"))) {
      eventually(() -> {
        try (var row = take.executeQuery()) {
          assertThat(row.next()).isTrue();
          values.addAll(
              List.of(
                  row.getString(1),
                  row.getString(2),
                  row.getTimestamp(3).toInstant(),
                  row.getString(4),
                  row.getInt(5)));
        }
      });
    }
    return values;
  }
}
