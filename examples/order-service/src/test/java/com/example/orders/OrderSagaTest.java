package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.orders.Order.Payment;
import com.example.orders.Order.Status;
import com.example.orders.OrderController.Request;
import com.example.orders.OrderSaga.About;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.test.AutoConfigureInorder;
import dev.inorder.test.InorderTester;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.jdbc.JdbcTestUtils;

@SpringBootTest
@AutoConfigureInorder(
    upstreamFlows = {
      "file:../stock-service/src/main/resources/flows",
      "file:../payment-service/flows"
    })
class OrderSagaTest {
  private static final Request ANVILS = new Request(7, "anvil", 3);
  private static final CustomerController.Request ADDRESS =
      new CustomerController.Request("buyer@example.com");

  @Autowired InorderTester inorder;
  @Autowired OrderController orders;
  @Autowired CustomerController customers;
  @Autowired JdbcClient jdbc;

  @BeforeEach
  void placeOrder() {
    JdbcTestUtils.deleteFromTables(jdbc, "orders", "customer");
    customers.save(7, ADDRESS);
    orders.place(1, ANVILS);
  }

  @Test
  void retriedRequestAppendsNothing() {
    orders.place(1, ANVILS);
    assertThatThrownBy(() -> orders.place(1, new Request(7, "cog", 1)))
        .hasMessageContaining("Order 1 exists");

    assertThat(kinds("order:1")).containsExactly("order.placed");
  }

  @Test
  void orderIsConfirmedByTheSecondReply() {
    reply("payment.received");
    assertThat(orders.get(1).status()).isEqualTo(Status.OPEN);
    reply("reservation.made");

    assertThat(orders.get(1).status()).isEqualTo(Status.CONFIRMED);
    assertThat(kinds("order:1")).containsExactly("order.placed", "order.confirmed");
  }

  @Test
  void expiredOrderStaysCancelledAfterALatePayment() {
    reply("reservation.made");
    inorder.fireTimeout("order:1");
    reply("payment.received");
    reply("payment.refunded");

    assertThat(orders.get(1)).isEqualTo(new Order(Status.EXPIRED, true, Payment.REFUNDED));
    assertThat(kinds("order:1"))
        .containsExactly("order.placed", "order.expired", "order.cancelled");
  }

  @Test
  void paymentThatOvertakesTheFiredTimeoutConfirmsTheOrder() {
    reply("reservation.made");
    inorder.appendTimeout("order:1");
    reply("payment.received");
    inorder.deliverAppended();

    assertThat(orders.get(1).status()).isEqualTo(Status.CONFIRMED);
    assertThat(kinds("order:1"))
        .containsExactly("order.placed", "order.expired", "order.confirmed");
  }

  @Test
  void refusalThatOvertakesTheFiredTimeoutCancelsTheOrderOnce() {
    inorder.appendTimeout("order:1");
    reply("reservation.refused");
    inorder.deliverAppended();

    assertThat(orders.get(1).status()).isEqualTo(Status.SOLD_OUT);
    assertThat(kinds("order:1"))
        .containsExactly("order.placed", "order.expired", "order.cancelled");
  }

  @Test
  void erasedCustomerCannotReturnButItsOpenOrderContinues() {
    customers.erase(7);
    reply("reservation.made");
    reply("payment.received");

    assertThat(kinds("customer:7")).endsWith("customer.@erased");
    assertThat(orders.get(1).status()).isEqualTo(Status.CONFIRMED);
    assertThatThrownBy(() -> customers.save(7, ADDRESS)).hasMessageContaining("was erased");
    assertThatThrownBy(() -> orders.place(2, ANVILS)).hasMessageContaining("Unknown customer 7");
    assertThatThrownBy(() -> customers.erase(8)).hasMessageContaining("Unknown customer 8");
  }

  private void reply(String kind) {
    inorder.deliver(kind.split("\\.")[0] + ":1", kind, new About(1));
  }

  private List<String> kinds(String flow) {
    return inorder.appended(flow).stream().map(ReceivedEvent::kind).toList();
  }
}
