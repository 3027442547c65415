package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Digest;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A reader has no effect at the producer beyond the types that its token permits. */
@Tag("proof")
class ReaderTokenTest extends Network {
  private static final String OPERATOR = "o".repeat(32);

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void resumeLeavesOutAndNamesWhatTheTokenDoesNotPermit(Engine engine) throws Exception {
    var orders = guarded(engine, "shop:order");
    orders.append("refund.noted", "R", 1);
    orders.append("refund.noted", "S", 1);
    // The backup does not know the reader.
    var restore = backUp(orders);
    var shop = readerOf(orders, "shop");
    orders.append("order.noted", "A", 1, 2);
    eventually(() -> assertThat(shop.handled("orders", "A")).hasSize(2));
    post(shop, "R", 2, "R-closed", "refund.closed");
    post(shop, "R", 3, "R-erased", "refund.@erased");
    post(shop, "S", 2, "S-claimed", "order.@erased");
    post(shop, "N", 1, "N-new", "loan.opened");
    restore.call();
    awaitAhead(orders, "shop");

    assertThat(at(orders, "resume --timeout=0 --dry-run").ok())
        .contains(
            "From reader shop (permitted: order)",
            "to commit, order: 2 events in 1 flows: A",
            "LEFT OUT as not permitted, refund: 2 events in 1 flows: R",
            "ERASES 1 flows: R",
            "would not resume");
    var plan = json(at(orders, "resume --timeout=0 --dry-run --json").ok());
    assertThat(plan.path("needs_decision").asBoolean()).isTrue();
    assertThat(plan.at("/plan/0/to_commit/types/order/events").asInt()).isEqualTo(2);
    assertThat(plan.at("/plan/0/left_out/items").findValuesAsText("event_id"))
        .containsExactly("N-new", "R-closed", "R-erased", "S-claimed");
    assertThat(seq(orders, "A")).isZero();

    assertThat(at(orders, "resume --timeout=0").exit(1))
        .contains("R-closed", "--trust", "--only-permitted");
    assertThat(orders.producer("/epoch").has("restored")).isTrue();
    var resumed = at(orders, "resume --timeout=0 --only-permitted --json");
    assertThat(resumed.exit(0)).contains("left out", "R-erased");
    assertThat(json(resumed.out()).at("/plan/0/left_out/events").asInt()).isEqualTo(4);

    assertThat(orders.producer("/epoch").has("restored")).isFalse();
    assertThat(seq(orders, "A")).isEqualTo(2);
    assertThat(seq(orders, "R")).isEqualTo(1);
    assertThat(seq(orders, "S")).isEqualTo(1);
    assertThat(seq(orders, "N")).isZero();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void narrowedOrRemovedTokenCountsUntilTheOperatorTrustsTheReader(Engine engine) throws Exception {
    var orders = guarded(engine, "shop");
    var shop = readerOf(orders, "shop");
    orders.append("refund.noted", "Old", 1);
    var restore = backUp(orders);
    assertThat(orders.producer("PUT", "/flow-types/loan", "{'type':'loan'}").status())
        .isEqualTo(201);
    orders.append("loan.opened", "L", 1);
    orders.append("refund.noted", "Erased", 1, 2);
    orders.producer("POST", "/flows/Erased/erase", SIGNED);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(shop.handled("orders", "A")).hasSize(1));
    eventually(
        () -> assertThat(shop.consumer("/projection/Erased?source=orders").has("base")).isTrue());
    restore.call();
    awaitAhead(orders, "shop");
    var resume = "resume --timeout=0 --reader=shop=http://127.0.0.1:" + shop.consumerPort;

    orders.start(tokens(orders));
    assertThat(at(orders, resume).exit(1)).contains("no feed token", "A-1", "recommitted 0");
    orders.start(tokens(orders, "shop:order"));
    assertThat(at(orders, resume).exit(1))
        .contains("recommitted 1", "L-1", "refund.@base", "refund.@erased")
        .doesNotContain("Old");
    assertThat(orders.producer("GET", "/flow-types/loan", "").status()).isEqualTo(404);
    assertThat(seq(orders, "Erased")).isZero();

    assertThat(at(orders, resume + " --trust=shop,refund").exit(2)).contains("NAME=TYPE+TYPE");
    assertThat(at(orders, resume + " --trust=shop=refund+loan").ok())
        .contains("ERASES 1 flows: Erased", "definitions to register, if newer: loan", "resumed");
    assertThat(seq(orders, "L")).isEqualTo(1);
    assertThat(seq(orders, "Erased")).isEqualTo(3);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void nothingIsCommittedOfWhatReadersDisagreeAbout(Engine engine) throws Exception {
    var orders = guarded(engine, "audit:order", "shop");
    var audit = readerOf(orders, "audit");
    var shop = readerOf(orders, "shop");
    var restore = backUp(orders);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(audit.handled("orders", "A")).hasSize(1));
    orders.start(tokens(orders, "shop"));
    orders.append("order.noted", "A", 2);
    orders.append("refund.noted", "R", 1);
    orders.append("refund.noted", "S", 1);
    eventually(() -> assertThat(shop.handled("orders", "S")).hasSize(1));
    // These take a seq, a flow ID and an event ID that belong to lost events.
    post(audit, "A", 2, "A-other", "order.noted");
    post(audit, "R", 1, "R-other", "order.noted");
    post(audit, "X", 1, "S-1", "order.noted");
    restore.call();
    orders.start(tokens(orders, "audit:order", "shop"));
    awaitAhead(orders, "shop");

    var resume = "resume --timeout=0 --reader=audit=http://127.0.0.1:" + audit.consumerPort;
    assertThat(at(orders, resume).exit(1))
        .contains(
            "reader audit has A-other", "reader shop has A-2", "R-other", "flow X", "--without");
    assertThat(orders.producer("/outbox").findValuesAsText("event_id")).containsExactly("A-1");

    at(orders, "resume --timeout=0 --without=audit").exit(0);
    assertThat(orders.producer("/outbox").findValuesAsText("event_id"))
        .containsExactlyInAnyOrder("A-1", "A-2", "R-1", "S-1");
  }

  @Test
  void responseWithoutTheTokensPermitsAReaderNothing() throws Exception {
    var orders = guarded(Engine.SQLITE, "shop:order");
    var shop = readerOf(orders, "shop");
    var restore = backUp(orders);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(shop.handled("orders", "A")).hasSize(1));
    post(shop, "R", 1, "R-closed", "refund.closed");
    restore.call();
    awaitAhead(orders, "shop");

    var proxy = withoutTokenList(orders);
    try {
      var url = "http://127.0.0.1:" + proxy.getAddress().getPort();
      assertThat(CommandRun.of("resume --timeout=0 --only-permitted --producer=" + url).exit(0))
          .contains("R-closed");
    } finally {
      proxy.stop(0);
    }
    assertThat(seq(orders, "R")).isZero();
    assertThat(seq(orders, "A")).isZero();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void mistypedTokenReleasesNoHoldOfAReaderThatHasNotUsedIt(Engine engine) throws Exception {
    var orders = guarded(engine, "shop");
    readerOf(orders, "shop").stop();
    orders.start(tokens(orders, "shop:ordre"));
    orders.append("order.noted", "A", 1);

    orders.producer("POST", "/flows/A/erase", SIGNED);

    eventually(() ->
        assertThat(orders.producer("/flows/A").path("erasure_held_by").toString())
            .contains("shop"));
    assertThat(orders.producer("GET", "/outbox/A-1", "").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void fetchNeitherChangesNorRevealsFlowsOfOtherTypes(Engine engine) throws Exception {
    var orders = guarded(engine, "shop:order", "audit");
    orders.append("order.noted", "A", 1);
    orders.append("refund.noted", "R", 1);
    var stalled =
        "{'flow_id':'%s','seq':1,'accepted':1,'applied':0,'cause':'blocked','reason':'invalid_payload','since':'2026-01-01T00:00:00Z'}";
    var voided =
        "{'act':'void','flow_id':'%s','seq':1,'digest':'%s','actor':'ann','reason':'a test'}";
    var digest = Digest.of("any").value();
    var body =
        "{'consumer':'c','from':'beginning','types':['order'],'replica_types':['refund'],'complete':true,'stalled_flows':3,'behind':[%s,%s,%s],'decisions':[%s,%s],'flows':[{'flow_id':'R','after_seq':0}]}"
            .formatted(
                stalled.formatted("A"),
                stalled.formatted("R"),
                stalled.formatted("Later"),
                voided.formatted("A", digest),
                voided.formatted("R", digest));

    orders.variables.put("TEST_TOKEN", tokenOf("shop"));
    assertThat(orders.producer("POST", "/readers/audit/fetch", body).status()).isEqualTo(403);
    var page = orders.producer("POST", "/readers/shop/fetch", body).json();
    assertThat(page.path("definitions").findValuesAsText("type")).containsExactly("order");
    assertThat(page.path("events")).isEmpty();
    assertThat(page.at("/ends/0/seq").asInt(-1)).isZero();

    orders.variables.put("TEST_TOKEN", OPERATOR);
    assertThat(orders.producer("/readers/shop").findValuesAsText("flow_id")).containsExactly("A");
    // A void that had been stored would show once the reader reads the type.
    orders.start(tokens(orders, "shop"));
    orders.variables.put("TEST_TOKEN", tokenOf("shop"));
    orders.producer("POST", "/readers/shop/fetch", "{'consumer':'c','from':'beginning'}");
    orders.variables.put("TEST_TOKEN", OPERATOR);
    assertThat(orders.producer("/flows/A").path("readers").toString()).contains("voided");
    assertThat(orders.producer("/flows/R").path("readers").toString())
        .contains("shop")
        .doesNotContain("voided");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void narrowedTokenIsReportedUntilTheReaderListsItsTypes(Engine engine) throws Exception {
    var orders = guarded(engine, "shop");
    var shop = readerOf(orders, "shop");
    orders.append("refund.noted", "R", 1);
    eventually(() -> assertThat(shop.handled("orders", "R")).hasSize(1));

    orders.start(tokens(orders, "shop:order"));

    awaitMetric(orders, "inorder_reader_narrowed\\{.*} 1");
    orders.producer("POST", "/flows/R/erase", SIGNED);
    awaitErased(orders, "R");
    assertThat(shop.consumer("GET", "/inbox/R-1", "").status()).isEqualTo(404);
    shop.start(
        upstreams(orders.asUpstream(BEGINNING + ", types: [order], token: " + tokenOf("shop"))));
    awaitMetric(orders, "inorder_reader_narrowed\\{.*} 0");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void typeThatWasDroppedBeforeTheUpgradeIsErasedOnceTheTokenPermitsIt(Engine engine)
      throws Exception {
    var orders = guarded(engine, "shop");
    var shop = readerOf(orders, "shop");
    orders.append("refund.noted", "R", 1);
    eventually(() -> assertThat(shop.handled("orders", "R")).hasSize(1));
    shop.start(
        upstreams(orders.asUpstream(BEGINNING + ", types: [order], token: " + tokenOf("shop"))));
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(shop.handled("orders", "A")).hasSize(1));
    shop.stop();
    orders.stop();
    orders.inOutbox("UPDATE reader SET past_types = NULL, types = 'order'");
    shop.inSource("orders", "UPDATE upstream SET erasure_cursor = ''");
    orders.start(tokens(orders, "shop:order"));
    orders.producer("POST", "/flows/R/erase", SIGNED);
    awaitErased(orders, "R");
    orders.append("order.noted", "A", 2);

    shop.restart();
    awaitMetric(orders, "inorder_reader_narrowed\\{.*} 1");
    eventually(() -> assertThat(shop.handled("orders", "A")).hasSize(2));
    assertThat(shop.consumer("GET", "/inbox/R-1", "").status()).isEqualTo(200);

    orders.start(tokens(orders, "shop"));
    eventually(() -> assertThat(shop.consumer("GET", "/inbox/R-1", "").status()).isEqualTo(404));
    eventually(() ->
        assertThat(shop.inSource("orders", "SELECT 1 FROM upstream WHERE erasure_cursor = cursor"))
            .containsExactly("1"));
    awaitMetric(orders, "inorder_reader_narrowed\\{.*} 0");
    assertThat(shop.handled("orders", "A")).containsExactly("A-1", "A-2");
  }

  @Test
  void repairTakesNoCopyOfAnotherType() throws Exception {
    var orders = guarded(Engine.SQLITE, "shop:order");
    var shop = readerOf(orders, "shop");
    orders.append("refund.noted", "R", 1);
    post(shop, "R", 1, "R-1", "order.noted");
    orders.stop();
    orders.inOutbox("UPDATE outbox SET body = substr(body, 1, 20), history = NULL");
    orders.restart();

    assertThat(at(orders, "repair R-1 --reason=r").exit(1)).contains("does not permit", "--file");
  }

  /** A running node {@code orders}. Each grant is a reader's name, and maybe a colon and types. */
  private TestNode guarded(Engine engine, String... grants) throws IOException, SQLException {
    var orders = node(engine, "orders").define("order", "").define("refund", "");
    orders.variables.put("TEST_TOKEN", OPERATOR);
    return orders.start(tokens(orders, grants));
  }

  private static String tokens(TestNode node, String... grants) throws IOException {
    var text = new StringBuilder("operate:%s\nwrite:%<s\n".formatted(OPERATOR));
    for (var grant : grants) {
      text.append("feed:%s:%s\n".formatted(grant, tokenOf(grant.replaceFirst(":.*", ""))));
    }
    return "tokens_file: " + Files.writeString(node.folder.resolve("tokens"), text);
  }

  private static String tokenOf(String reader) {
    return reader.repeat(8);
  }

  private TestNode readerOf(TestNode orders, String name) throws IOException, SQLException {
    return reader(Engine.SQLITE, name, orders, BEGINNING + ", token: " + tokenOf(name));
  }

  private static void post(TestNode reader, String flow, int seq, String id, String kind) {
    var reply =
        reader.consumer(
            "POST",
            "/inbox?source=orders",
            "{'event_id':'%s','flow_id':'%s','seq':%d,'kind':'%s','schema':1,'payload':{}}"
                .formatted(id, flow, seq, kind));
    assertThat(reply.status()).as("%s", reply.json()).isEqualTo(202);
  }

  private static void awaitAhead(TestNode orders, String reader) {
    eventually(
        () -> assertThat(orders.producer("/readers/" + reader).path("ahead").asBoolean()).isTrue());
  }

  private static int seq(TestNode orders, String flow) {
    return orders.producer("/flows/" + flow).path("seq").asInt();
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  /** Responds like the node's producer, without the members that list its tokens. */
  private static HttpServer withoutTokenList(TestNode node) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          var reply =
              node.producer(
                  exchange.getRequestMethod(),
                  exchange.getRequestURI().toString(),
                  new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          var body = ((ObjectNode) reply.json()).without(List.of("requires_token", "feed_tokens"));
          exchange.getResponseHeaders().set("Content-Type", "application/json");
          exchange.sendResponseHeaders(reply.status(), 0);
          exchange.getResponseBody().write(body.toString().getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }
}
