package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.launcher.InorderCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands for running nodes keep a node's own flows apart from those of its upstreams. */
@Tag("proof")
class FlowCommandsTest extends Network {
  private static final String RIVAL =
      "{'event_id':'rival','flow_id':'-A','seq':1,'kind':'order.noted','schema':1,'payload':{}}";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void flowsWithOneIdStayApart(Engine engine) throws Exception {
    var orders = orders(engine);
    var billing = node(Engine.SQLITE, "billing").define("order", "").start("");
    var payments =
        node(engine, "payments")
            .define("refund", "")
            .start(upstreams(orders.asUpstream(BEGINNING), billing.asUpstream(BEGINNING)));
    payments.append("refund.noted", "A", "own");
    orders.append("order.noted", "A", "ordered");
    orders.append("order.noted", "B", "ordered");
    billing.append("order.noted", "B", "billed");
    orders.append("order.noted", "C", "ordered");
    eventually(() -> assertThat(payments.webhooks()).hasSize(4));

    assertThat(at(payments, "flow A").ok())
        .contains("A-own", "no reader")
        .doesNotContain("A-ordered", "Subscription");
    assertThat(at(payments, "flow A --source=orders").ok())
        .contains("A from orders", "A-ordered", "Subscription all")
        .doesNotContain("A-own");
    assertThat(at(payments, "flow C").ok()).contains("C from orders");
    assertThat(at(payments, "explain B").exit(2)).contains("--source billing or --source orders");
    assertThat(at(payments, "explain Z").exit(1)).contains("Not found");
    assertThat(at(payments, "inbox").exit(2)).contains("--source billing or --source orders");
    assertThat(at(payments, "inbox --source=billing").ok())
        .contains("B-billed")
        .doesNotContain("ordered");
    assertThat(at(payments, "projection --source=order").exit(2))
        .contains("it has billing, orders");
    assertThat(at(payments, "flow --source=orders --starts-with=C").ok())
        .contains("3 accepted", "\nC ")
        .doesNotContain("\nB ");
    assertThat(at(payments, "flow").ok()).contains("1 committed", "No readers", "billing");
    assertThat(at(payments, "types").ok()).contains("refund").doesNotContain("order", "missing");
    assertThat(at(payments, "types --source=billing").ok())
        .contains("order")
        .doesNotContain("refund");
    assertThat(at(payments, "types register").ok())
        .contains("at the producer")
        .doesNotContain("consumer");
    assertThat(at(payments, "subscriptions show all --source=orders").ok()).contains("active");
    assertThat(at(payments, "retry --all --reason=r").ok()).contains("Retried 0");
    assertThat(
            at(orders, "advance C order.noted --wait=applied --reader=payments --timeout=30").ok())
        .contains("it is applied");
    assertThat(at(orders, "flow C").ok())
        .containsPattern("payments +2 +2")
        .doesNotContain("waiting");
    assertThat(at(orders, "outbox").ok()).contains("C-ordered").doesNotContain("waiting");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void pastedRemediesLeadFromTheProducerToTheParkedFlow(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    assertThat(payments.consumer("POST", "/inbox?source=orders", RIVAL).status()).isEqualTo(202);
    eventually(() -> assertThat(payments.handled("orders", "-A")).hasSize(1));
    orders.append("order.noted", "-A", 1, 2);
    eventually(() -> assertThat(orders.producer("/readers/payments").path("stalled")).hasSize(1));

    assertThat(at(orders, "readers").ok()).containsPattern("payments .* ago +1");
    assertThat(at(orders, "readers payments").ok())
        .contains(
            "parked",
            "sequence_conflict",
            "explain --source " + orders.producer("/epoch").path("source").asText() + " -- ");
    assertThat(at(orders, "flow --show=attention").ok()).contains("has parked the flow");
    assertThat(at(payments, "check").exit(0)).contains("parked flows", "No inconsistencies");
    var acknowledged = at(payments, "upstreams").paste("explain").paste("acknowledge");
    assertThat(acknowledged.ok()).startsWith("acknowledged");

    eventually(() -> assertThat(payments.handled("orders", "-A")).containsExactly("rival", "-A-2"));
    var producerDb =
        orders
            .database()
            .map(url -> url + "&currentSchema=outbox")
            .orElse(orders.folder.resolve("data/orders/producer.db").toString());
    assertThat(at(payments, "check --producer-db=" + producerDb).ok()).contains("against");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void blockedFlowIsRetriedAndVoidedAtItsReader() throws Exception {
    var orders =
        node(Engine.POSTGRES, "orders")
            .define("order", "events: { noted: { 1: { required: [n] } } }")
            .start("");
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    orders.inOutbox("SELECT append('A', 'order.noted', '{}', event_id => 'A-1')");
    orders.append("order.noted", "A", 2);
    eventually(() -> assertThat(orders.producer("/readers/payments").path("stalled")).hasSize(1));

    assertThat(at(orders, "retry A").exit(1)).contains("stalled at a reader", "explain A --source");
    assertThat(at(payments, "retry --all --reason=r --dry-run").ok())
        .contains("event A-1, from orders");
    var explanation = at(payments, "explain A");
    assertThat(explanation.paste("retry").exit(1)).contains("Blocked at seq 1", "invalid_payload");
    explanation.paste("void").ok();
    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-2"));
  }

  @Test
  void repairTakesAReadersCopy() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
    orders.stop();
    orders.inOutbox("UPDATE outbox SET body = substr(body, 1, 20)");
    orders.restart();

    assertThat(at(orders, "repair A-1 --reason=r").ok()).startsWith("repaired");
    assertThat(orders.producer("/outbox/A-1").at("/event/payload/n").asInt()).isEqualTo(1);
  }

  @Test
  void readerIsDeletedOnlyWithAReasonAndAFailingUpstreamShowsItsError() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    payments.stop();

    assertThat(at(orders, "readers delete payments").exit(2)).contains("needs a --reason");
    assertThat(at(orders, "readers show \u001b[2J").exit(2)).doesNotContain("\u001b");
    assertThat(at(orders, "readers delete payments --reason=gone --yes").ok())
        .contains("deleted: reader payments");
    assertThat(at(orders, "readers payments").exit(1)).contains("there is no reader payments");
    assertThat(at(orders, "readers --json").ok()).contains("\"items\":[]");
    orders.stop();
    payments.restart();
    eventually(
        () -> assertThat(at(payments, "upstreams orders").ok()).contains("has been failing"));
    assertThat(at(payments, "flow A --source=orders").exit(1))
        .contains("has no flow A", "has been failing");
  }

  @Test
  void tailFollowsASource() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    var tail =
        Thread.ofVirtual()
            .start(() ->
                InorderCommand.execute(
                    out, out, "tail", "--source=orders", "--node=" + payments.folder));
    try {
      eventually(() -> assertThat(text.toString()).contains("A-1"));
      orders.append("order.noted", "A", 2);
      eventually(() -> assertThat(text.toString()).contains("applied", "A-2"));
      assertThat(text.toString()).containsOnlyOnce("A-1");
    } finally {
      eventually(() -> {
        tail.interrupt();
        assertThat(tail.isAlive()).isFalse();
      });
    }
  }
}
