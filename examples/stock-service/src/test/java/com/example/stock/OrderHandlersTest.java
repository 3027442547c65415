package com.example.stock;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.stock.StockController.Level;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.test.AutoConfigureInorder;
import dev.inorder.test.Delivery;
import dev.inorder.test.InorderTester;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.jdbc.Sql;

@SpringBootTest
@AutoConfigureInorder(upstreamFlows = "file:../order-service/src/main/resources/flows")
@Sql(statements = {"DELETE FROM reservation", "UPDATE stock SET available = 100, sold = 0"})
class OrderHandlersTest {
  @Autowired InorderTester inorder;
  @Autowired StockController stock;
  @Autowired JdbcClient jdbc;

  @Test
  void confirmedOrderSellsItsReservation() {
    inorder.deliver(placed(3));
    assertThat(replies()).containsExactly("reservation.made");
    assertThat(stock.level("anvil")).isEqualTo(new Level(97, 3, 0));

    inorder.deliver("order:1", "order.confirmed", Map.of("order", 1));
    assertThat(stock.level("anvil")).isEqualTo(new Level(97, 0, 3));
  }

  @Test
  void cancelledOrderReleasesItsReservation() {
    inorder.deliver(placed(3));
    inorder.deliver("order:1", "order.cancelled", Map.of("order", 1));

    assertThat(stock.level("anvil")).isEqualTo(new Level(100, 0, 0));
  }

  @Test
  void refusedOrderReleasesNothing() {
    inorder.deliver(placed(101));
    inorder.deliver("order:1", "order.cancelled", Map.of("order", 1));

    assertThat(replies()).containsExactly("reservation.refused");
    assertThat(stock.level("anvil")).isEqualTo(new Level(100, 0, 0));
  }

  @Test
  void orderThatIsHandledAgainAfterARestoreGetsNoSecondReply() {
    var placed = placed(3).withEventId("placed-1");
    inorder.deliver(placed);
    jdbc.sql("DELETE FROM reservation; UPDATE stock SET available = 100").update();
    inorder.deliver(placed);

    assertThat(replies()).containsExactly("reservation.made");
    assertThat(stock.level("anvil")).isEqualTo(new Level(97, 3, 0));
  }

  private static Delivery placed(int quantity) {
    var order =
        Map.of("order", 1, "customer", 7, "product", "anvil", "quantity", quantity, "cents", 1);
    return Delivery.of("order:1", "order.placed", order);
  }

  private List<String> replies() {
    return inorder.appended("reservation:1").stream().map(ReceivedEvent::kind).toList();
  }
}
