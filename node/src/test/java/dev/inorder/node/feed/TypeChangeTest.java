package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An upstream's {@code types} differ between replicas, or between one start and the next. */
@Tag("proof")
class TypeChangeTest extends Network {
  private static final String ONLY_ORDERS = BEGINNING + ", types: [order]";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void droppedTypeIsStillErasedWhereItIsStored(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("refund.noted", "Whole", 1);
    orders.append("refund.noted", "Part", 1);
    eventually(() -> assertThat(mail.webhooks()).hasSize(2));
    mail.start(upstreams(orders.asUpstream(ONLY_ORDERS)));
    eventually(() -> assertThat(orders.producer("/readers/mail").path("types")).hasSize(1));
    mail.stop();
    orders.append("refund.noted", "Part", 2);
    orders.append("refund.noted", "Unread", 1);
    var flows = List.of("Whole", "Part", "Unread");
    flows.forEach(flow -> orders.producer("POST", "/flows/" + flow + "/erase", SIGNED));
    assertThat(orders.producer("/flows/Whole").path("erasure_held_by").toString()).contains("mail");

    mail.restart();

    flows.forEach(flow -> awaitErased(orders, flow));
    assertThat(mail.consumer("/inbox").findValuesAsText("kind"))
        .containsExactly("refund.@erased", "refund.@erased");
    eventually(() ->
        assertThat(mail.consumer("/missed").at("/items/0/flows").toString())
            .isEqualTo("[{\"flow_id\":\"Part\",\"first_seq\":2,\"last_seq\":2}]"));
    at(mail, "check --source=orders --producer-db=" + producerDb(orders)).ok();

    mail.start(upstreams(orders.asUpstream(BEGINNING)));
    eventually(() ->
        assertThat(mail.consumer("/projection/Unread").path("erasure").asText())
            .isEqualTo("erased"));
    at(mail, "check --source=orders --producer-db=" + producerDb(orders)).ok();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void droppedTypeThatTheProducerHasForgottenIsErased(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("refund.noted", "R", 1);
    eventually(() -> assertThat(mail.webhooks()).hasSize(1));
    mail.start(upstreams(orders.asUpstream(ONLY_ORDERS)));
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(mail.handled("orders", "A")).hasSize(1));
    mail.stop();
    at(orders.restart(), "readers delete mail --reason=r --yes").ok();
    orders.producer("POST", "/flows/R/erase", SIGNED);
    awaitErased(orders, "R");

    mail.restart();

    eventually(() ->
        assertThat(mail.consumer("/projection/R").path("erasure").asText()).isEqualTo("erased"));
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void oldReplicaFetchesTheTypesOfANewOneThatIsRestarting() throws Exception {
    var orders = orders(Engine.SQLITE);
    var old = reader(Engine.POSTGRES, "mail", orders, ONLY_ORDERS);
    var wide =
        node("mail", old.database())
            .start(upstreams(orders.asUpstream(BEGINNING + ", types: [order, refund]")));
    orders.append("refund.noted", "N", 1);
    eventually(() -> assertThat(old.consumer("/projection/N").path("last_seq").asInt()).isOne());
    wide.stop();

    orders.append("refund.noted", "N", 2);

    eventually(
        () -> assertThat(old.consumer("/projection/N").path("last_seq").asInt()).isEqualTo(2));
    old.restart();
    eventually(() -> assertThat(orders.producer("/readers/mail").path("types")).hasSize(1));
  }
}
