package dev.inorder.node.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.Version;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Wrong settings, restores and recreated databases. */
@Tag("proof")
class FaultsTest extends Network {
  private static final String TOKEN = "0123456789abcdef";

  private static void failsWith(TestNode reader, String... parts) {
    eventually(() -> assertThat(reader.upstream().path("error").asText()).contains(parts));
  }

  @Test
  void eachWrongUpstreamSaysWhyAndStopsNoOther() throws Exception {
    var orders = orders(Engine.SQLITE);
    var proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.createContext(
        "/",
        exchange -> {
          var path = exchange.getRequestURI().getPath();
          var isJson = path.startsWith("/json");
          var page =
              (isJson ? "{\"ok\":true}" : "<html><title>Bad Gateway</title>\u001b[2J</html>")
                  .getBytes(UTF_8);
          exchange
              .getResponseHeaders()
              .add("Content-Type", isJson ? "application/json" : "text/html");
          exchange.sendResponseHeaders(path.startsWith("/error") ? 502 : 200, page.length);
          exchange.getResponseBody().write(page);
          exchange.close();
        });
    proxy.start();
    try {
      var entry = "%s: { url: \"http://127.0.0.1:%d%s\", from: now }";
      int port = proxy.getAddress().getPort();
      var payments =
          node(Engine.SQLITE, "payments")
              .start(
                  upstreams(
                      orders.asUpstream(BEGINNING),
                      entry.formatted("down", FreePort.find(), ""),
                      entry.formatted("ordres", orders.port, ""),
                      entry.formatted("path", orders.port, "/api"),
                      entry.formatted("error", port, "/error"),
                      entry.formatted("login", port, "/login"),
                      entry.formatted("json", port, "/json")));
      orders.append("order.placed", "A", 1);

      eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
      eventually(() ->
          assertThat(payments.consumer("/health/ready").toString())
              .isEqualTo(
                  "{\"status\":\"ready\",\"version\":\"%s\",\"failing_upstreams\":6}"
                      .formatted(Version.CURRENT)));
      assertThat(String.join("\n", payments.consumer("/upstreams").findValuesAsText("error")))
          .contains(
              "no response from",
              "name is orders, not ordres",
              "producer's port",
              "502",
              "Bad Gateway",
              "is not JSON",
              "not a page of a feed")
          .doesNotContain("\u001b");
      assertThat(orders.producer("/readers").path("items")).hasSize(1);
    } finally {
      proxy.stop(0);
    }
  }

  @Test
  void feedTokenPermitsOneReaderItsTypesAndNothingElse() throws Exception {
    var orders = node(Engine.SQLITE, "orders").define("order", "").define("refund", "");
    orders.variables.putAll(
        Map.of(
            "TEST_TOKEN",
            TOKEN + "w",
            "PRODUCER_TOKENS",
            "write:%sw,feed:payments:order:%<s".formatted(TOKEN)));
    orders.start("").append("refund.asked", "R", 1);
    orders.append("order.placed", "A", 1);
    var options = "from: beginning, token: " + TOKEN;

    failsWith(
        node(Engine.SQLITE, "shipping").start(upstreams(orders.asUpstream(options))),
        "403",
        "another reader");
    var payments = node(Engine.SQLITE, "payments");
    failsWith(
        payments.start(upstreams(orders.asUpstream(options + "x"))), "401", "feed:payments:TOKEN");
    failsWith(
        payments.start(upstreams(orders.asUpstream(options + ", types: [refund]"))),
        "permits only order");
    payments.start(upstreams(orders.asUpstream(options)));
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
    assertThat(payments.handled("orders", "R")).isEmpty();
    assertThat(orders.producer("POST", "/readers/payments/fetch", "{}").status()).isEqualTo(403);

    orders.variables.putAll(
        Map.of("TEST_TOKEN", TOKEN, "PRODUCER_TOKENS", "feed:payments:" + TOKEN));
    orders.restart();
    eventually(() -> assertThat(payments.handled("orders", "R")).hasSize(1));
    for (var path : List.of("/outbox", "/readers", "/flows/A", "/metrics")) {
      assertThat(orders.producer("GET", path, "").status()).isEqualTo(403);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void anotherDatabaseUnderAKnownNameIsRefused(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    orders.append("order.placed", "A", 1);
    payments.stop();

    var emptied = node(engine, "payments").start(upstreams(orders.asUpstream(BEGINNING)));
    failsWith(emptied, "belongs to the database", "readers delete payments");
    orders.producer("DELETE", "/readers/payments", Network.FORCED);
    eventually(() -> assertThat(emptied.handled("orders", "A")).hasSize(1));

    var recreated = orders(engine);
    recreated.append("order.placed", "B", 1);
    failsWith(
        emptied.start(upstreams(recreated.asUpstream(BEGINNING))),
        "has read from",
        "start over",
        engine == Engine.SQLITE
            ? "consumer.db.orders with its -wal"
            : "remove the schema inbox_orders in");
    assertThat(recreated.producer("/readers").path("items")).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void wrongCursorRewindsItsReaderAndLeavesWritesAlone(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.placed", "A", 1, 2);
    var fetch = "{'consumer':'c','from':'beginning','cursor':'%s'}";
    var cursor =
        orders
            .producer("POST", "/readers/r/fetch", fetch.formatted(""))
            .json()
            .path("cursor")
            .asText();

    for (var wrong :
        List.of(
            cursor.replaceFirst("^1\\.2", "1.99"), cursor.replaceFirst("^1", "9"), "nonsense")) {
      var page = orders.producer("POST", "/readers/r/fetch", fetch.formatted(wrong)).json();
      assertThat(page.path("rewound").asBoolean()).isTrue();
      assertThat(page.path("events")).hasSize(2);
    }
    orders.append("order.paid", "A", 3);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void restoredProducerWaitsForResumeAndThenRewindsTheReaderThatWasAhead(Engine engine)
      throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    var shipping = reader(engine, "shipping", orders, BEGINNING);
    assertThat(
            orders.advance("A", "?wait=applied&timeout_ms=30000", "order.placed", "A-1").status())
        .isEqualTo(201);
    shipping.stop();
    var restore = backUp(orders);
    orders.append("order.placed", "lost", 1, 2, 3);
    eventually(() -> assertThat(payments.handled("orders", "lost")).hasSize(3));

    restore.call();
    failsWith(payments, "restored", "resume");
    failsWith(shipping.restart(), "restored");
    assertThat(orders.advance("B", "", "order.placed", "B-1").status()).isEqualTo(503);
    // A reader counts as not ahead only with the fetch after it has heard of the restore.
    eventually(() ->
        assertThat(orders.producer("/readers").findValuesAsText("ahead"))
            .containsExactly("true", "false"));

    assertThat(orders.producer("POST", "/epoch", SIGNED).status()).isEqualTo(200);
    orders.append("order.placed", "B", 1, 2);
    for (var reader : List.of(payments, shipping)) {
      eventually(() -> assertThat(reader.handled("orders", "B")).containsExactly("B-1", "B-2"));
    }
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void restoredReaderReadsAgain(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    assertThat(
            orders.advance("A", "?wait=applied&timeout_ms=30000", "order.placed", "A-1").status())
        .isEqualTo(201);
    var restore = backUp(payments);
    assertThat(orders.advance("A", "?wait=applied&timeout_ms=30000", "order.paid", "A-2").status())
        .isEqualTo(201);

    restore.call();

    eventually(() ->
        assertThat(payments.consumer("/effects?source=orders").findValuesAsText("event_id"))
            .containsExactly("A-1", "A-2"));
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void writesResumeAfterPgUpgradeOnceEveryReaderHasFetched() throws Exception {
    try (var server = PostgresServer.with("fsync=off");
        var orders = node("orders", Optional.of(server.url()))) {
      var payments =
          reader(Engine.SQLITE, "payments", orders.define("order", "").start(""), BEGINNING);
      assertThat(
              orders.advance("A", "?wait=applied&timeout_ms=30000", "order.placed", "A-1").status())
          .isEqualTo(201);
      payments.stop();
      orders.stop();
      server.upgrade();
      assertThat(orders.restart().advance("A", "", "order.paid", "A-2").status()).isEqualTo(503);

      payments.restart();

      eventually(
          () -> assertThat(orders.advance("A", "", "order.paid", "A-2").status()).isEqualTo(201));
      eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-1", "A-2"));
    }
  }

  @Test
  void readerBeyondTheLimitIsRefused() throws Exception {
    var orders = orders(Engine.SQLITE);
    var codes =
        IntStream.rangeClosed(0, 100)
            .mapToObj(i ->
                orders.producer(
                    "POST", "/readers/r" + i + "/fetch", "{'consumer':'c','from':'now'}"))
            .map(reply -> reply.json().path("code").asText())
            .toList();

    assertThat(codes.subList(0, 100)).containsOnly("");
    assertThat(codes.getLast()).isEqualTo("too_many_readers");
  }
}
