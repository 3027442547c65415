package com.example.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.testcontainers.utility.MountableFile.forHostPath;

import com.example.stock.OrderHandlers.Line;
import com.example.stock.StockController.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.web.client.RestClient;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

/**
 * Tests handlers on PostgreSQL with the real consumer. The test delivers events as a relay does.
 */
@SpringBootTest
@DirtiesContext // Stops the handlers before their database.
@Testcontainers(disabledWithoutDocker = true)
class OrderHandlersTest {
  @AutoClose static final Network NETWORK = Network.newNetwork();

  @Container
  static final PostgreSQLContainer DATABASE =
      new PostgreSQLContainer("postgres:17")
          .withNetwork(NETWORK)
          .withNetworkAliases("db")
          .withCopyToContainer(
              forHostPath("db/setup.sql", 0644), "/docker-entrypoint-initdb.d/setup.sql");

  @Container
  static final GenericContainer<?> CONSUMER =
      new GenericContainer<>("inorder-consumer-service")
          .dependsOn(DATABASE)
          .withNetwork(NETWORK)
          .withEnv(
              "CONSUMER_DB",
              "jdbc:postgresql://db/test?user=inorder_consumer&password=example&currentSchema=inbox")
          .withEnv("CONSUMER_GUARDED", "elsewhere")
          .withEnv("CONSUMER_FLOWS", "/flows")
          .withEnv("CONSUMER_SUBSCRIPTIONS", "/subscriptions.yaml")
          .withCopyToContainer(forHostPath("../flows", 0755), "/flows")
          .withCopyToContainer(forHostPath("subscriptions.yaml", 0644), "/subscriptions.yaml")
          .withExposedPorts(8082)
          .waitingFor(Wait.forHttp("/health/ready"));

  static RestClient consumer;

  @Autowired StockController stock;
  @Autowired JdbcClient jdbc;

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) {
    properties.add("spring.datasource.url", DATABASE::getJdbcUrl);
  }

  @BeforeAll
  static void grant() throws Exception {
    try (var admin = DATABASE.createConnection("")) {
      admin.createStatement().execute(Files.readString(Path.of("db/grants.sql")));
    }
    consumer =
        RestClient.create("http://" + CONSUMER.getHost() + ":" + CONSUMER.getMappedPort(8082));
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
  }

  @Test
  void orderDeliveredTwiceIsReservedAndShippedOnce() {
    var line = new Line(1, "anvil", 3);
    deliver(1, "order.placed", line);
    awaitLevel("anvil", new Level(97, 3, 0));

    deliver(1, "order.placed", line);
    deliver(2, "order.shipped", line);
    awaitLevel("anvil", new Level(97, 0, 3));
  }

  @Test
  void cancellationThatArrivesFirstStillReleasesTheReservation() {
    var line = new Line(2, "bolt", 5);
    deliver(2, "order.cancelled", line);
    deliver(1, "order.placed", line);
    deliver(1, "order.placed", new Line(3, "bolt", 1));

    awaitLevel("bolt", new Level(99, 1, 0));
  }

  @Test
  void unknownProductDelaysOnlyItsOwnOrder() {
    deliver(1, "order.placed", new Line(4, "drill", 2));
    await().untilAsserted(() -> assertThat(subscription()).contains("reservation_product_fkey"));

    deliver(1, "order.placed", new Line(5, "cog", 1));
    awaitLevel("cog", new Level(99, 1, 0));

    jdbc.sql("INSERT INTO stock (product, available) VALUES ('drill', 10)").update();
    awaitLevel("drill", new Level(8, 2, 0));
  }

  private static void deliver(int seq, String kind, Line line) {
    var flow = "order:" + line.order();
    var event =
        Map.of(
            "flow_id", flow,
            "seq", seq,
            "event_id", flow + "/" + seq,
            "kind", kind,
            "schema", 1,
            "payload", line);
    consumer
        .post()
        .uri("/inbox")
        .contentType(MediaType.APPLICATION_JSON)
        .body(event)
        .retrieve()
        .toBodilessEntity();
  }

  private static String subscription() {
    return consumer.get().uri("/subscriptions/stock").retrieve().body(String.class);
  }

  private void awaitLevel(String product, Level expected) {
    await().untilAsserted(() -> assertThat(stock.level(product)).isEqualTo(expected));
  }
}
