package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.service.Version;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.api.Served;
import dev.inorder.system.api.ServedNode;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A relay's console shows a map only if its services have readers or upstreams. */
class RelayMapIT extends NetworkPageTest {
  private static final int LIMIT = 1000;

  RelayMapIT() throws IOException {}

  @Test
  void relayBesideAReaderShowsBoth() throws IOException {
    var producer = client(producer().port());
    var consumer = client(consumer().port());
    for (var service : List.of(producer, consumer)) {
      assertThat(service.put("/flow-types/order", ServedNode.ORDER).status()).isEqualTo(201);
    }
    openRelay(producer.url().getPort(), consumer.url().getPort());
    producer.post("/flows/A/advance?event_id=new", "{\"kind\":\"order.placed\",\"payload\":{}}");
    awaitText(row("A"), "All committed events are applied");
    assertThat(browser.find("#map").isDisplayed()).isFalse();

    fetchOnce(producer, "billing");
    awaitText(onMap("readers", "consumer"), "by relay", "lag 0");
    awaitText(onMap("readers", "billing"), "lag 1");
    awaitText(row("A"), "accepted", "applied", "event 1 at billing");
    awaitText("#lamps", "relay");
    awaitText("#version", Version.CURRENT);
    assertThat(browser.text("#lamps")).doesNotContain(Version.CURRENT, "too old");
    assertThatAllCanUseItOnAnyScreen();
    click(row("A") + " a");
    awaitText("#flow", "Identical in outbox and inbox", "accepted 0, applied 0 of 1");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void serviceOfAnotherReleaseShowsItsVersion() {
    openRelay(producer().port(), consumerWithHealth(ready().put("version", "0.5.0")));

    awaitText("#version", Version.CURRENT);
    awaitText("#lamps [data-key=consumer]", "0.5.0", "ready");
    assertThat(browser.text("#notices")).isEmpty();
  }

  @Test
  void serviceWithoutAVersionIsShownAsTooOld() {
    openRelay(producer().port(), consumerWithHealth(ready()));

    awaitText("#lamps [data-key=consumer]", "too old");
    awaitText("#notices", "The consumer is older than release 0.5", "upgrade them together");
    assertThat(browser.text("#lamps [data-key=producer]")).doesNotContain("too old");
    assertThatAllCanUseItOnAnyScreen();
    assertThat(browser.complaints()).isEmpty();
  }

  private Served producer() {
    return closedLater(
        Served.producer(folder.resolve("producer.db"), LIMIT, Map.of("PRODUCER_NAME", "orders")));
  }

  private Served consumer() {
    return closedLater(
        Served.consumer(folder.resolve("consumer.db"), LIMIT, Map.of("CONSUMER_APPLY", "auto")));
  }

  private static ObjectNode ready() {
    return JsonNodeFactory.instance.objectNode().put("status", "ready");
  }

  private int consumerWithHealth(ObjectNode health) {
    var routes =
        consumer().routes().stream()
            .map(route ->
                route.path().equals("/health/ready")
                    ? Route.get(Role.ANYBODY, route.path(), ignored -> Response.json(200, health))
                    : route);
    return closedLater(HttpServer.start("127.0.0.1", 0, routes.toList(), ignored -> {})).port();
  }

  private void openRelay(int producer, int consumer) {
    browser.open(client(closedLater(Served.relay(producer, consumer)).port()).url() + "/console/");
  }

  private static Client client(int port) {
    return new Client(URI.create("http://127.0.0.1:" + port));
  }
}
