package dev.inorder.system.api;

import static dev.inorder.fixtures.Takes.confirming;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresUnhandledFlowsTest extends UnhandledFlowsContract {
  PostgresUnhandledFlowsTest() throws IOException {
    engine = Engine.POSTGRES;
  }

  @Test
  void sqlWorkersAreFollowedThroughOtherReplicas() throws IOException, SQLException {
    var otherProducer = keep(Served.producer(folder, 1000, settings));
    var otherConsumer = keep(Served.consumer(folder, 1000, settings));
    keep(Served.relay(otherProducer.port(), otherConsumer.port()));
    send(consumer, "PUT /subscriptions/stock", "{}", "Content-Type", JSON);
    reserve(producer, "A", 3);

    await().until(() -> isAnyRow("SELECT 1 WHERE fail('stock', 'A', 1, 'out of stock')"));
    awaitJson(producer, "/overview?show=attention", "stock is failing (out of stock)");
    await().until(() -> isAnyRow(confirming("SELECT * FROM take('stock', 1)")));
    awaitAttention(producer);

    reserve(producer, "B", 3);
    update(jdbcUrl("CONSUMER_DB"), "UPDATE effect SET at = at - 600000 WHERE flow_id = 'B'");
    awaitJson(producer, "/overview?show=attention", "'flow_id':'B'", "stock is behind");
  }
}
