package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checking, backing up and migrating the databases of nodes. */
@Tag("proof")
class DatabaseCommandsTest extends Network {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void checkComparesASourceOnlyWithItsOwnProducer(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "old", 1);
    var payments =
        node(engine, "payments")
            .define("order", "")
            .start(upstreams(orders.asUpstream("from: now, types: [order]")));
    eventually(() -> assertThat(payments.upstream().path("state").asText()).isEqualTo("reading"));
    payments.append("order.paid", "A", "own");
    orders.append("refund.noted", "R", 1);
    orders.append("order.noted", "A", 3);
    orders.append("order.noted", "B", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-3"));
    eventually(() -> assertThat(payments.handled("orders", "B")).hasSize(1));
    payments.stop();
    orders.stop();
    var against = "check --source=orders --producer-db=" + producerDb(orders);

    assertThat(at(payments, "check").ok())
        .contains("Producer in", "Source orders", "1 flows, 1 committed", "4 in the inbox")
        .doesNotContain("against");
    assertThat(at(payments, against).ok()).contains("against", "6 committed");
    assertThat(at(payments, "check --source=other").exit(2))
        .contains("has no source other", "orders");

    for (var table :
        List.of(
            "subscription_cursor",
            "subscription_event",
            "effect",
            "projection",
            engine == Engine.SQLITE ? "inbox" : "inbox_log")) {
      payments.inSource("orders", "DELETE FROM " + table + " WHERE flow_id = 'B'");
    }
    assertThat(at(payments, against).exit(1)).contains("missing from reader: B 1");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void checkFindsFaultsInTheNumbersOfTheFeed() throws Exception {
    var orders = orders(Engine.POSTGRES);
    orders.append("order.noted", "A", 1, 2, 3);
    orders.stop();

    assertThat(checkWithRuns(orders, "(1, 1, 3, '', '')").ok()).contains("3 committed");
    assertThat(checkWithRuns(orders, "(1, 1, 1, '', ''), (3, 2, 2, '', '')").exit(1))
        .contains("broken feed", "the next number is 2");
    assertThat(checkWithRuns(orders, "(1, 1, 2, '', ''), (3, 2, 2, '', '')").exit(1))
        .contains("position 2 has two numbers");
    assertThat(checkWithRuns(orders, "(1, 2, 2, '', ''), (3, 1, 1, '', '3')").exit(1))
        .contains("ahead of seq 1");
    assertThat(checkWithRuns(orders, "(1, 1, 2, '', '3')").exit(1))
        .contains("position 3 has no number");
    checkWithRuns(orders, "(1, 1, 2, '', '4 3-3-900-1')").ok();
  }

  @Test
  void backupHasEveryNamedSourceAndRestoresOneOrAll() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    var backup = folder.resolve("backup");
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
    payments.stop();
    assertThat(at(payments, "backup " + backup).ok())
        .contains("consumer.db.orders", "1 in the inbox", backup + " --node ");
    payments.restart();
    orders.append("order.noted", "A", 2);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(2));
    payments.stop();

    assertThat(at(payments, "restore consumer --source=other " + backup).exit(2))
        .contains("no copy of source other");
    assertThat(at(payments, "restore consumer --source=orders " + backup).ok())
        .containsOnlyOnce("Restored")
        .contains("consumer.db.orders");
    assertThat(at(payments, "check --source=orders").ok()).contains("1 in the inbox");
    payments.restart();
    eventually(
        () -> assertThat(payments.consumer("/inbox?source=orders").path("items")).hasSize(2));
    payments.stop();

    var data = payments.folder.resolve("data/payments");
    Files.delete(data.resolve("consumer.db.orders"));
    assertThat(at(payments, "backup " + folder.resolve("partial")).exit(1))
        .contains("missing source: orders");
    assertThat(at(payments, "check").exit(1)).contains("missing source: orders");
    Files.move(data, payments.folder.resolve("lost"));
    assertThat(at(payments, "restore all " + backup).ok())
        .contains(
            "producer.db from", "consumer.db from", "consumer.db.orders from", "resume --node ");
    assertThat(payments.restart().producer("/epoch").has("restored")).isTrue();
    payments.stop();
    Files.delete(backup.resolve("consumer.db.orders"));
    assertThat(at(payments, "restore consumer " + backup).exit(2))
        .contains("consumer.db.orders is missing");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void cursorsOnBothSidesSurviveAMigration() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    var shipping = reader(Engine.SQLITE, "shipping", orders, BEGINNING);
    orders.append("order.noted", "A", 1, 2);
    eventually(
        () -> assertThat(orders.producer("/flows/A").at("/ledgers/applied").asInt()).isEqualTo(2));
    eventually(
        () -> assertThat(payments.consumer("/subscriptions/all").path("lag").asInt(-1)).isZero());
    payments.stop();
    orders.append("order.noted", "A", 3);
    eventually(() -> assertThat(shipping.handled("orders", "A")).hasSize(3));
    migrate(orders);
    migrate(payments);
    // A rewind would record the number 0, and then no fetch could succeed.
    orders.inOutbox("ALTER TABLE reader ADD CONSTRAINT is_never_rewound CHECK (fetched >= 2)");

    assertThat(orders.restart().producer("/epoch").has("restored")).isFalse();
    payments.restart();
    orders.append("order.noted", "A", 4);
    for (var reader : List.of(payments, shipping)) {
      eventually(() ->
          assertThat(reader.handled("orders", "A")).containsExactly("A-1", "A-2", "A-3", "A-4"));

      assertThat(reader.consumer("/parked?source=orders").path("items")).isEmpty();
    }
    assertThat(orders.producer("/epoch").path("epoch").asInt()).isEqualTo(1);
    assertThat(orders.producer("/epoch").has("restored")).isFalse();
    assertThat(at(payments, "check").ok()).contains("4 in the inbox");
  }

  private static CommandRun checkWithRuns(TestNode node, String runs) throws SQLException {
    node.inOutbox("DELETE FROM feed_run; INSERT INTO feed_run VALUES " + runs);
    return at(node, "check");
  }
}
