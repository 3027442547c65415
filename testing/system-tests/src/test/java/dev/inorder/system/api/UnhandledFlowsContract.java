package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The producer lists a flow for as long as a subscription is not handling it. */
abstract class UnhandledFlowsContract extends CommandStack {
  private final HttpServer receiver =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  private volatile boolean isFixed;

  /** The receiver rejects the amount 13 until it is fixed. */
  UnhandledFlowsContract() throws IOException {
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(isFixed || !body.contains("\"amount\":13") ? 200 : 500, 0);
            exchange.getResponseBody().write("100%s\0 unlucky".getBytes(StandardCharsets.UTF_8));
          }
        });
    receiver.start();
  }

  @AfterEach
  void stopReceiver() {
    receiver.stop(0);
  }

  @Test
  void failingFlowNeedsAttentionUntilItsHandlerRecovers() throws IOException {
    givenFailingFlow();

    awaitJson(producer, "/overview?show=unhandled", "'unhandled':1", "'cause':'failing'");
    assertThat(json(producer, "/flows/A").at("/ledgers/applied").asInt()).isOne();
    var why = "Seq 1 is applied but not handled: the handler of subscription mail is failing";
    assertThat(run(producer, "flow").ok()).contains(why, "is not handling: 1");
    assertThat(run(producer, "flow A").ok()).contains(why, "unlucky", "subscriptions skip mail A");
    assertThat(run(producer, "flow B").ok()).doesNotContain("not handled");
    assertThat(run(producer, "retry A").exit(1)).contains("subscriptions show mail");

    isFixed = true;
    awaitAttention(producer);
    assertThat(run(producer, "flow A").ok()).doesNotContain("not handled");
  }

  @Test
  void skipAndDeleteEndTheAttention() throws IOException {
    givenFailingFlow();
    run(producer, "subscriptions skip mail A --seq=1 --reason=r").ok();
    awaitAttention(producer);

    reserve(producer, "C", 13);
    awaitAttention(producer, "C");
    run(producer, "subscriptions delete mail --yes").ok();
    awaitAttention(producer);
  }

  @Test
  void pausedAndDownSubscriptionsHoldTheirFlows() throws IOException {
    startRelay();
    subscribe();
    reserve(producer, "Handled", 3);
    awaitJson(consumer, "/projection/Handled", "'handled_seq':1");
    run(producer, "subscriptions pause mail --reason=maintenance").ok();
    reserve(producer, "A", 3);
    awaitAttention(producer, "A");
    awaitJson(producer, "/flows/A/explain", "mail is paused (maintenance)");

    receiver.stop(0);
    run(producer, "subscriptions resume mail").ok();
    awaitJson(producer, "/overview?show=attention", "'cause':'down'");
  }

  @Test
  void listSurvivesRestartsAndFollowsWhatChangedMeanwhile() throws IOException {
    var relay = givenFailingFlow();
    shutDown(relay);
    shutDown(producer);
    producer = keep(Served.producer(folder, 1000, settings));
    assertThat(flows(producer, "/overview?show=attention")).containsExactly("A");

    run(producer, "subscriptions skip mail A --seq=1 --reason=r").ok();
    shutDown(consumer);
    consumer = keep(Served.consumer(folder, 1000, settings));
    startRelay();
    awaitAttention(producer);
  }

  @Test
  void eachProducerListsOnlyItsOwnFlows() throws IOException {
    givenFailingFlow();
    var second = startSecondProducer();
    connect(second);
    reserve(second, "A", 3);
    reserve(second, "B", 13);

    awaitAttention(second, "B");
    awaitAttention(producer, "A");
  }

  @Test
  void unchangedListIsNotSentAgain() throws IOException {
    givenFailingFlow();
    var next = json(consumer, "/progress").path("next").asText();

    var page = json(consumer, "/progress?after=" + next);
    assertThat(page.path("next").asText()).isEqualTo(next);
    assertThat(page.has("unhandled")).isFalse();
    assertThat(page.path("from_start").asBoolean()).isFalse();
  }

  @Test
  void moreFlowsThanTheLimitDoNotStopProgress() throws IOException {
    startRelay();
    subscribe();
    run(producer, "subscriptions pause mail --reason=r").ok();
    for (var prefix : new String[] {"A", "B"}) {
      postJson(
          producer,
          "/flows/advance",
          IntStream.range(0, 260)
              .mapToObj(n ->
                  "{'flow_id':'%s','event_id':'%<s','expected_seq':0,'kind':'reserved','payload':{'amount':3}}"
                      .formatted(prefix + n))
              .collect(Collectors.joining(",", "{'advances':[", "]}")));
    }

    awaitJson(producer, "/overview?limit=1", "'unhandled':500");
    awaitJson(producer, "/flows/B259", "'applied':1");
    assertThat(run(producer, "flow --limit=1").ok()).contains("is not handling: 500+");
  }

  boolean isAnyRow(String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(jdbcUrl("CONSUMER_DB"));
        var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      return rows.next();
    }
  }

  /** Flow A fails and flow B is handled. Returns the relay. */
  private Served givenFailingFlow() {
    var relay = startRelay();
    subscribe();
    reserve(producer, "A", 13);
    reserve(producer, "B", 3);
    awaitAttention(producer, "A");
    return relay;
  }

  private void subscribe() {
    var definition =
        "{\"webhook\":{\"url\":\"http://127.0.0.1:%d\",\"secrets\":[\"whsec_%s\"]}}"
            .formatted(receiver.getAddress().getPort(), "A".repeat(32));
    assertThat(send(consumer, "PUT /subscriptions/mail", definition, "Content-Type", JSON))
        .startsWith("201");
  }

  void reserve(Served at, String flow, int amount) {
    run(at, "advance %s reserved --amount=%d".formatted(flow, amount)).ok();
    awaitText(at, "/flows/" + flow, "\"applied\":1");
  }

  void awaitAttention(Served at, String... flows) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () -> assertThat(flows(at, "/overview?show=attention")).containsExactly(flows));
  }
}
