package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restored producer gets its events back from its readers. */
class ResumeCommandTest extends Network {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void recommitsFromEveryReaderThatIsAhead(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING + ", types: [order]");
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
    var restore = backUp(orders);
    var refunds = reader(Engine.SQLITE, "refunds", orders, BEGINNING + ", types: [refund]");
    orders.append("order.noted", "A", 2, 3);
    orders.append("refund.noted", "R", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(3));
    eventually(() -> assertThat(refunds.handled("orders", "R")).hasSize(1));
    payments.stop();
    restore.call();
    eventually(() -> assertThat(orders.producer("/epoch").has("restored")).isTrue());

    assertThat(at(orders, "resume --timeout=0").exit(1))
        .contains(
            "reader payments has not fetched",
            "--reader payments=URL",
            "--without payments",
            "--as-it-is");
    assertThat(
            at(
                    orders,
                    "resume --timeout=0 --reader=payments=http://127.0.0.1:" + refunds.consumerPort)
                .exit(1))
        .contains("is not the consumer of");
    payments.restart();
    assertThat(at(orders, "resume --timeout=60").ok())
        .contains("2 events from reader payments", "1 events from reader refunds");

    orders.append("order.noted", "A", 4);
    eventually(() ->
        assertThat(payments.handled("orders", "A")).containsExactly("A-1", "A-2", "A-3", "A-4"));
    assertThat(orders.producer("/flows/R").path("seq").asInt()).isEqualTo(1);
  }

  @Test
  void tokenOfTheProducerIsNotSentToAReportedUrl() throws Exception {
    var tokens =
        "tokens: { operate: 0123456789abcdef0123456789abcdef, write: 0123456789abcdef0123456789abcdef, feed: { payments: fedcba9876543210fedcba9876543210 } }";
    var orders = node(Engine.SQLITE, "orders").define("order", "");
    orders.variables.put("TEST_TOKEN", "0123456789abcdef0123456789abcdef");
    orders.start(tokens);
    var payments =
        node(Engine.SQLITE, "payments")
            .start(
                tokens
                    + "\n"
                    + upstreams(
                        orders.asUpstream(
                            BEGINNING + ", token: fedcba9876543210fedcba9876543210")));
    eventually(() -> assertThat(orders.producer("/readers").path("items")).hasSize(1));
    var restore = backUp(orders);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
    restore.call();
    eventually(
        () -> assertThat(orders.producer("/readers/payments").path("ahead").asBoolean()).isTrue());

    // The reader would accept that token.
    assertThat(at(orders, "resume --timeout=0").exit(1))
        .contains("requires a valid token", "INORDER_READER_TOKEN_PAYMENTS");
    assertThat(at(orders, "resume --timeout=0 --without=payments").ok())
        .contains("Recommitted nothing", "resumed");
  }

  @Test
  void nodeThatReadsItsOwnFeedRecoversFromItsOwnConsumer() throws Exception {
    var orders = orders(Engine.SQLITE).start(upstreams("orders: { from: beginning }"));
    var backup = folder.resolve("backup");
    orders.stop();
    at(orders, "backup " + backup).ok();
    orders.restart().append("order.noted", "A", 1, 2);
    eventually(() -> assertThat(orders.handled("orders", "A")).hasSize(2));
    orders.stop();
    at(orders, "restore producer " + backup).ok();
    assertThat(at(orders, "check").exit(1)).contains("in inbox but never committed");
    orders.restart();

    assertThat(at(orders, "resume").ok()).contains("2 events from reader orders");
    orders.stop();
    assertThat(at(orders, "check").ok()).contains("Source orders", "against", "2 committed");
  }
}
