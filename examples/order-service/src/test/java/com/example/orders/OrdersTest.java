package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.testcontainers.utility.MountableFile.forHostPath;

import com.example.orders.Order.Line;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

/** Tests appends on PostgreSQL. The real producer creates the outbox and registers the flow. */
@SpringBootTest
@DirtiesContext // Closes the application before its database.
@Testcontainers(disabledWithoutDocker = true)
class OrdersTest {
  @AutoClose static final Network NETWORK = Network.newNetwork();

  @Container
  static final PostgreSQLContainer DATABASE =
      new PostgreSQLContainer("postgres:17")
          .withNetwork(NETWORK)
          .withNetworkAliases("db")
          .withCopyToContainer(
              forHostPath("db/setup.sql", 0644), "/docker-entrypoint-initdb.d/setup.sql");

  @Container
  static final GenericContainer<?> PRODUCER =
      new GenericContainer<>("inorder-producer-service")
          .dependsOn(DATABASE)
          .withNetwork(NETWORK)
          .withEnv(
              "PRODUCER_DB",
              "jdbc:postgresql://db/test?user=inorder_producer&password=example&currentSchema=outbox")
          .withEnv("PRODUCER_GUARDED", "elsewhere")
          .withEnv("PRODUCER_FLOWS", "/flows")
          .withCopyToContainer(forHostPath("../flows", 0755), "/flows")
          .waitingFor(Wait.forLogMessage(".*serving http.*", 1));

  /** The application's own role may append, but cannot read the outbox. */
  static JdbcClient admin;

  @Autowired Orders orders;

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) {
    properties.add("spring.datasource.url", DATABASE::getJdbcUrl);
  }

  @BeforeAll
  static void grant() throws Exception {
    admin =
        JdbcClient.create(
            new DriverManagerDataSource(
                DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword()));
    admin.sql(Files.readString(Path.of("db/grants.sql"))).update();
  }

  @Test
  void eachChangeAppendsOneEventEvenWhenRetried() {
    orders.place(new Line(1, "anvil", 3), "visa");
    orders.place(new Line(1, "anvil", 3), "visa");
    orders.ship(1);
    orders.ship(1);

    assertThat(events("order:1"))
        .containsExactly(
            "1 order.placed {\"order\":1,\"product\":\"anvil\",\"quantity\":3}",
            "2 order.shipped {\"order\":1,\"product\":\"anvil\",\"quantity\":3}");
  }

  @Test
  void declinedCardRollsBackOrderAndEventWithoutLeavingAGap() {
    assertThatThrownBy(() -> orders.place(new Line(2, "anvil", 3), "declined"))
        .hasMessageContaining("The card was declined");
    assertThat(events("order:2")).isEmpty();

    orders.place(new Line(2, "bolt", 1), "visa");
    assertThat(events("order:2"))
        .containsExactly("1 order.placed {\"order\":2,\"product\":\"bolt\",\"quantity\":1}");
  }

  @Test
  void cancelledOrderCannotBeShipped() {
    orders.place(new Line(3, "cog", 1), "visa");
    orders.cancel(3);

    assertThatThrownBy(() -> orders.ship(3)).hasMessageContaining("Order 3 is CANCELLED");
    assertThat(events("order:3")).hasSize(2).last().asString().startsWith("2 order.cancelled");
  }

  private static List<String> events(String flow) {
    return admin
        .sql(
            """
            SELECT concat_ws(' ', seq, body::json ->> 'kind', body::json -> 'payload')
            FROM outbox.outbox WHERE flow_id = ? ORDER BY seq
            """)
        .param(flow)
        .query(String.class)
        .list();
  }
}
