package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restored producer gets its events back from its readers. */
@Tag("proof")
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

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void lostEventDoesNotFollowAnotherThatTookItsPredecessorsSeq(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    orders.append("order.noted", "B", 1);
    var restore = backUp(orders);
    orders.append("order.noted", "A", "lost2", "lost3", "lost4");
    orders.append("order.noted", "B", 2);
    eventually(() -> assertThat(payments.handled("orders", "B")).hasSize(2));
    payments.stop();
    restore.call();
    // What a producer does that has not noticed its rollback.
    var advance = "{'advances':[{'flow_id':'A','event_id':'A-new2','kind':'order.noted'}]}";
    orders.producer("POST", "/flows/advance?recovered=true", advance);
    payments.restart();
    eventually(
        () -> assertThat(orders.producer("/readers/payments").path("ahead").asBoolean()).isTrue());

    assertThat(at(orders, "resume --timeout=0").exit(1))
        .contains("rejected 3", "A-lost2", "recommitted 1 other");

    assertThat(orders.producer("/flows/A").path("seq").asInt()).isEqualTo(2);
    assertThat(orders.producer("/flows/B").path("seq").asInt()).isEqualTo(2);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void replyWithAFixedEventIdIsNotRepeatedAfterARestore() throws Exception {
    var reply =
        "SELECT inbox.done(count(outbox.append(flow_id, 'refund.paid', payload, event_id => md5(source || ' ' || event_id)))) FROM inbox.take('reply')";
    var orders = orders(Engine.SQLITE);
    var billing =
        node(Engine.POSTGRES, "billing")
            .define("refund", "")
            .start(upstreams(orders.asUpstream(BEGINNING)));
    billing.consumer("PUT", "/subscriptions/reply", "{'from':'beginning'}");
    orders.start(upstreams(billing.asUpstream(BEGINNING)));
    var restore = backUp(billing);
    orders.append("order.placed", "A", 1);
    eventually(() -> {
      billing.inOutbox(reply);
      assertThat(orders.handled("billing", "A")).hasSize(1);
    });
    restore.call();
    eventually(
        () -> assertThat(billing.producer("/readers/orders").path("ahead").asBoolean()).isTrue());

    assertThat(at(billing, "resume --timeout=0").ok())
        .contains("1 events from reader orders", "fixed event IDs");

    eventually(() -> {
      billing.inOutbox(reply);
      assertThat(billing.consumer("/projection/A?source=orders").path("subscriptions"))
          .filteredOn(each -> each.path("name").asText().equals("reply"))
          .extracting(each -> each.path("handled_seq").asInt())
          .containsExactly(1);
    });
    assertThat(billing.producer("/flows/A").path("seq").asInt()).isEqualTo(1);
    assertThat(at(billing, "explain A").ok()).contains("--source orders");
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
    assertThat(at(orders, "resume --timeout=0 --without=payments").exit(0))
        .contains("Recommitted nothing", "resumed", "stall as conflicts");
  }

  @Test
  void nodeThatReadsItsOwnFeedRecoversFromItsOwnConsumer() throws Exception {
    var orders = orders(Engine.SQLITE);
    orders.variables.put("TEST_TOKEN", "w".repeat(32));
    // Resuming needs both tokens.
    orders.start(
        "tokens: { operate: %s, write: %s }\n".formatted("o".repeat(32), "w".repeat(32))
            + upstreams("orders: { from: beginning }"));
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
