package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Erasure with readers, and without retention. */
@Tag("proof")
class ErasureTest extends Network {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void erasureWaitsForHandlersAndReachesOnlyThoseThatNameIt(Engine engine) throws Exception {
    var orders = node(engine, "orders").define("order", "projection: merge").start("");
    var mail = reader(engine, "mail", orders, BEGINNING);
    var hook = mail.consumer("/subscriptions/all").at("/webhook/url").asText();
    assertThat(
            mail.consumer(
                    "PUT",
                    "/subscriptions/forget",
                    "{'kinds':['order.@erased'],'webhook':{'url':'%s','secrets':['whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw']}}"
                        .formatted(hook))
                .status())
        .isEqualTo(201);
    mail.consumer("POST", "/subscriptions/all/pause", SIGNED);
    orders.append("order.noted", "A", 1, 2);

    var dry =
        orders
            .producer("POST", "/flows/A/erase", "{'actor':'ann','reason':'asked','dry_run':true}")
            .json();
    assertThat(dry.toString()).contains("\"seq\":3,\"events\":2");
    assertThat(orders.producer("/flows/A").has("erasure")).isFalse();
    assertThat(orders.producer("POST", "/flows/A/erase", SIGNED).json().path("result").asText())
        .isEqualTo("erasing");
    eventually(() ->
        assertThat(orders.producer("/flows/A").path("erasure_held_by").toString())
            .isEqualTo("[{\"by\":\"reader\",\"name\":\"mail\"}]"));
    eventually(() ->
        assertThat(mail.consumer("/projection/A?source=orders").path("erasure").asText())
            .isEqualTo("erasing"));
    assertThat(mail.consumer("/inbox?source=orders").path("items")).hasSize(3);
    assertThat(orders.advance("A", "", "order.noted", "A-4").status()).isEqualTo(422);

    mail.consumer("POST", "/subscriptions/all/resume", SIGNED);
    awaitErased(orders);
    eventually(() ->
        assertThat(mail.webhooks().stream().map(body -> body.at("/event/kind").asText()))
            .containsExactly("order.noted", "order.noted", "order.@erased"));
    assertThat(orders.producer("/outbox").findValuesAsText("kind"))
        .containsExactly("order.@erased");
    assertThat(mail.consumer("/inbox?source=orders").findValuesAsText("kind"))
        .containsExactly("order.@erased");
    assertThat(mail.consumer("/effects?source=orders").findValuesAsText("kind"))
        .containsExactly("order.@erased");
    assertThat(mail.consumer("/projection/A?source=orders").has("data")).isFalse();
    assertThat(orders.producer("/acts").path("items").toString())
        .contains("\"act\":\"erase\"", "\"actor\":\"ann\"");
    assertThat(orders.producer("POST", "/flows/A/erase", SIGNED).json().toString())
        .contains("\"result\":\"erased\"", "\"seq\":3,\"events\":0");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void restoredReaderErasesAgainWithoutTheEventsThatItMissed(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(mail.handled("orders", "A")).hasSize(1));
    var restore = backUp(mail);
    orders.append("order.noted", "A", 2, 3);
    orders.producer("POST", "/flows/A/erase", SIGNED);
    awaitErased(orders);

    restore.call();
    eventually(() -> {
      mail.consumer("POST", "/subscriptions/all/resume", SIGNED);
      assertThat(mail.consumer("/inbox?source=orders").findValuesAsText("kind"))
          .containsExactly("order.@erased");
    });
    awaitErased(orders);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void erasureInSqlIsAuditedAndEndsAStream() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var mail = reader(Engine.POSTGRES, "mail", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    orders.inOutbox(
        "DO $$ BEGIN ASSERT erase('A', dry_run => true) = 2 AND NOT EXISTS (SELECT FROM erasure); END $$");
    orders.inOutbox(
        "DO $$ BEGIN ASSERT erase('A', 'ann', 'asked') = 2; ASSERT erase('A') = 2; END $$");

    awaitErased(orders);
    assertThat(mail.consumer("/projection/A?source=orders").path("state").asText())
        .isEqualTo("@erased");
    orders.inOutbox(
        "DO $$ BEGIN ASSERT (SELECT count(*) FROM audit WHERE entry LIKE '%\"erase\",\"subject\":\"flow A\",\"actor\":\"ann\"%') = 1; END $$");
    Map.of(
            "append('A', 'order.noted')",
            "IN422",
            "erase('B')",
            "IN404",
            "append('B', 'order.@erased')",
            "IN400",
            "erase(NULL)",
            "IN400")
        .forEach((call, state) ->
            assertThatThrownBy(() -> orders.inOutbox("SELECT " + call))
                .as(call)
                .isInstanceOfSatisfying(
                    SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state)));
  }

  private static void awaitErased(TestNode orders) {
    eventually(
        () -> assertThat(orders.producer("/flows/A").path("erasure").asText()).isEqualTo("erased"));
  }
}
