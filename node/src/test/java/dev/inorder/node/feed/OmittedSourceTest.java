package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.Engine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests and commands without a source, at nodes that read upstreams. */
@Tag("proof")
class OmittedSourceTest extends Network {
  private static final String POSTED =
      "{'event_id':'B1','flow_id':'B','seq':1,'kind':'reserved','schema':1,'payload':{'amount':1}}";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void theOnlyUpstreamIsTheDefaultUntilAnEventIsPosted(Engine engine) throws Exception {
    var orders = orders(engine);
    var node = reader(engine, "shipping", orders, BEGINNING);
    node.consumer(
        "PUT",
        "/subscriptions/mail",
        "{'from':'beginning','webhook':{'url':'http://127.0.0.1:%d/none','secrets':['whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw']}}"
            .formatted(orders.port));
    orders.append("order.placed", "A", 1);

    eventually(() ->
        assertThat(node.consumer("/subscriptions/mail/flows").findValuesAsText("flow_id"))
            .containsExactly("A"));
    for (var path :
        List.of("/inbox", "/inbox/A-1", "/projection", "/effects", "/progress", "/flow-types")) {
      assertThat(node.consumer(path)).isEqualTo(node.consumer(path + "?source=orders"));
    }
    assertThat(node.consumer("/overview").at("/events/applied").asInt()).isOne();
    assertThat(node.consumer("/flow-types/order").path("type").asText()).isEqualTo("order");
    assertThat(node.consumer("POST", "/subscriptions/mail/flows/A/retry", SIGNED).status())
        .isEqualTo(200);
    assertThat(node.consumer("/acts").findValuesAsText("flow_id")).containsExactly("A");
    assertThat(node.consumer("/sources").path("sources")).hasSize(1);
    assertThat(node.consumer("/progress?after=&wait_ms=0").path("applied")).isEmpty();

    assertThat(node.consumer("POST", "/inbox", POSTED).status()).isEqualTo(202);

    assertThat(node.consumer("/inbox").findValuesAsText("event_id")).containsExactly("B1");
    assertThat(node.consumer("/inbox?source=orders").findValuesAsText("event_id"))
        .containsExactly("A-1");
    assertThat(node.consumer("/sources").path("sources")).hasSize(2);
    assertThat(
            List.of(
                node.consumer("/inbox?flow_id=A"),
                node.consumer("/projection/A"),
                node.consumer("POST", "/subscriptions/mail/flows/A/retry", SIGNED).json()))
        .allSatisfy(miss -> assertThat(texts(miss, "other_sources")).containsExactly("orders"));
  }

  @Test
  void severalSourcesAreNamedAlsoIfOneWasNeverReached() throws Exception {
    var stopped = node(Engine.SQLITE, "billing");
    var node = node(Engine.SQLITE, "orders").define("order", "");
    node.start(upstreams("orders: { from: beginning }", stopped.asUpstream(BEGINNING)));

    for (var path :
        List.of(
            "/inbox",
            "/projection/A",
            "/effects",
            "/overview",
            "/progress",
            "/parked",
            "/evicted",
            "/retention",
            "/schemas",
            "/acts?flow_id=A",
            "/subscriptions/all/flows")) {
      var reply = node.consumer("GET", path, "");
      assertThat(reply.status()).as(path).isEqualTo(400);
      assertThat(reply.json().path("detail").asText())
          .endsWith("add ?source=billing or ?source=orders");
    }
    assertThat(
            texts(node.consumer("POST", "/subscriptions/all/flows/A/skip", SIGNED).json(), "items"))
        .containsExactly("billing", "orders");

    node.consumer("POST", "/subscriptions/all/pause", SIGNED);
    assertThat(node.consumer("/acts").findValuesAsText("act")).containsExactly("pause");
    assertThat(texts(node.consumer("/acts"), "other_sources")).containsExactly("billing", "orders");
    assertThat(CommandRun.at(node, "retention").exit(0)).contains("billing", "orders");
    assertThat(CommandRun.at(node, "subscriptions show all").ok()).contains("paused");
    assertThat(CommandRun.at(node, "subscriptions show none").exit(1)).contains("does not exist");
  }

  @Test
  void namingTheOtherSourcesKeepsTheSpellingOfNumbers() throws Exception {
    var stopped = node(Engine.SQLITE, "billing");
    var node = node(Engine.SQLITE, "orders").define("order", "");
    node.start(upstreams("orders: { from: beginning }", stopped.asUpstream(BEGINNING)));
    node.consumer(
        "PUT",
        "/flow-types/dose",
        "{'type':'dose','events':{'given':{'1':{'properties':{'grams':{'minimum':0.0000001}}}}}}");

    assertThat(node.consumer("GET", "/flow-types", "").text())
        .contains("\"minimum\":0.0000001", "other_sources");
  }

  @Test
  void aNodeThatReadsOnlyItselfShowsItsOwnEvents() throws Exception {
    var node = node(Engine.SQLITE, "orders").define("order", "");
    node.start(upstreams("orders: { from: beginning }")).append("order.placed", "A", 1);

    eventually(() -> assertThat(node.consumer("/projection/A").path("last_seq").asInt()).isOne());
  }

  private static List<String> texts(JsonNode body, String member) {
    return body.path(member).valueStream().map(JsonNode::asText).toList();
  }
}
