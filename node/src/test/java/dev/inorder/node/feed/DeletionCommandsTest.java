package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** What the commands say about retention and erasure at a node and at its reader. */
@Tag("proof")
class DeletionCommandsTest extends Network {
  @Test
  void goneReaderHoldsRetentionAndComesBackToADeletedHistory() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(text(orders, "explain A")).contains("Waiting on the caller"));
    eventually(() ->
        assertThat(text(payments, "retention 1 second"))
            .contains("source orders: preview of 1s", "retention: 1s in the node's file")
            .doesNotContain("Consumer:"));
    payments.stop();
    orders.append("order.noted", "A", 2, 3, 4);
    orders.append("order.noted", "B", 1);
    eventually(() ->
        assertThat(text(orders, "retention 1s"))
            .contains(
                "Would delete: 1 event",
                "Held back by reader payments: 3 events",
                "It has not applied them."));

    assertThat(at(orders, "retention 1s").paste("readers delete").exit(1))
        .contains("unread events (up to 4)", "--yes");
    assertThat(at(orders, "retention 1s").paste("readers delete", " --yes").ok())
        .contains("no longer holds back retention");
    orders.start("retention: 1s");
    eventually(() ->
        assertThat(text(orders, "flow A")).contains("up to seq 4 are deleted at the producer"));
    assertThat(text(orders, "outbox --flow-id=A")).contains("up to seq 4 are deleted");
    orders.append("order.noted", "A", 5);
    payments.restart();
    eventually(
        () -> assertThat(text(orders, "explain A")).contains("history_gone", "up to seq 1, but"));
    assertThat(text(payments, "explain A"))
        .contains("history_gone", "has deleted")
        .doesNotContain("damaged");

    at(payments, "explain A").paste("void").ok();
    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-1", "A-5"));
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void formerNameThatHoldsAFlowIsToBeDeletedAndNotResumed() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    var renamed = "{'kinds':['order.*','refund.*'],'from':{'subscription':'all'}}";
    assertThat(payments.consumer("PUT", "/subscriptions/new", renamed).status()).isEqualTo(201);

    orders.append("order.noted", "A", 1);

    eventually(() ->
        assertThat(text(payments, "explain A"))
            .contains("subscriptions delete all")
            .doesNotContain("subscriptions resume"));
  }

  @Test
  void erasureNamesTheReaderAndItsSubscriptionUntilItIsDone() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    at(payments, "subscriptions pause all --reason=r").ok();
    orders.append("order.noted", "A", 1, 2);
    assertThat(text(orders, "erase A --reason=r --dry-run"))
        .contains("would be erased", "2 events");
    assertThat(orders.producer("/flows/A").has("erasure")).isFalse();

    assertThat(at(orders, "erase A --reason=r --wait --timeout=0").exit(4))
        .contains("reader payments");
    // Other explanations show only until the reader reports the pause, which it may do at once.
    eventually(() ->
        assertThat(text(orders, "explain A"))
            .contains("Waiting on reader payments at seq 1", "not handled it: paused")
            .contains("The erasure at seq 3 waits for this"));
    eventually(
        () -> assertThat(text(payments, "explain A")).contains("have not handled them: all"));
    assertThat(at(payments, "erase A --reason=r").exit(1)).contains("received from orders");

    at(payments, "subscriptions resume all --reason=r").ok();
    assertThat(text(orders, "erase A --reason=r --wait")).startsWith("erased: flow A, at seq 3");
    assertThat(text(orders, "flow A"))
        .contains("A is erased", "Finished at seq 3")
        .doesNotContain("Showing");
    assertThat(text(payments, "flow A"))
        .contains("Erased at seq 3", "up to seq 2 are deleted at the consumer");
  }

  /** The output without its line breaks. */
  private static String text(TestNode node, String line) {
    return at(node, line).ok().replaceAll("\\s+", " ");
  }
}
