package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.net.URLEncoder;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WebhookSecretsTest extends SubscriptionFixture {
  private static final String TARGET =
      "/order-events-inbox/B0KEY1/KEY2xYzAbC9dEf8GhI7j?key=KEY3%2Fa&KEY4";

  @Override
  public Engine engine() {
    return Engine.SQLITE;
  }

  @Test
  void quotedSecretsAreNeitherStoredNorShown() {
    receiver.behave((ignored, exchange) -> {
      var target = exchange.getRequestURI().toString();
      var page =
          "Cannot POST %s %s KEY5pass %s"
              .formatted(target, URLEncoder.encode(target, UTF_8), Receiver.SECRET.substring(6));
      exchange.getResponseHeaders().add("Retry-After", "3600");
      exchange.sendResponseHeaders(404, page.length());
      exchange.getResponseBody().write(page.getBytes(UTF_8));
    });
    failOnce();

    assertThat(consumer.tables().rows("SELECT error FROM subscription_event"))
        .singleElement()
        .asString()
        .contains("Cannot POST /hook/***/***/***?***&*** ")
        .doesNotContain("KEY", "MfKQ");
    assertThat(status("mail").at("/webhook/url").asText())
        .isEqualTo(receiver.url() + "/order-events-inbox/B0KEY1/***");
  }

  @Test
  void secretsThatAnEarlierReleaseStoredAreNotShown() {
    receiver.behave((ignored, exchange) -> {
      exchange.getResponseHeaders().add("Retry-After", "3600");
      exchange.sendResponseHeaders(404, -1);
    });
    failOnce();
    consumer
        .tables()
        .change("UPDATE subscription_event SET error = 'status 404: no key=KEY3%2Fa, KEY2xY'");

    for (var path :
        new String[] {
          "/subscriptions", "/subscriptions/mail/flows", "/projection/A", "/progress"
        }) {
      eventually(() ->
          assertThat(consumer.get(path).body().toString()).contains("status 404: no ***, ***"));
    }
  }

  @Test
  void urlThatIsPutBackAsItIsShownKeepsItsKey() {
    var paths = new CopyOnWriteArrayList<String>();
    receiver.behave((ignored, exchange) -> {
      paths.add(exchange.getRequestURI().getPath());
      exchange.sendResponseHeaders(204, -1);
    });
    subscribe("mail", receiver.webhook("").replace("/hook", "/hook/KEY2xYzAbC9dEf8GhI7j"));
    var shown = status("mail").at("/webhook/url").asText();

    subscribe("mail", receiver.webhook(",\"concurrency\":3").replace(receiver.url(), shown));
    apply(logged("A", 1));

    assertThat(shown).endsWith("/***");
    eventually(() -> assertThat(paths).containsOnly("/hook/KEY2xYzAbC9dEf8GhI7j"));
    assertThat(consumer.tables().rows("SELECT definition FROM subscription").toString())
        .contains("KEY2xYzAbC9dEf8GhI7j");
  }

  private void failOnce() {
    var headers = ",\"headers\":{\"Authorization\":\"Basic YW5uOktFWTVwYXNz\"}";
    subscribe("mail", receiver.webhook(headers).replace("/hook", "/hook" + TARGET));
    apply(logged("A", 1));
    awaitStatus("mail", "/failing_flows", 1);
  }
}
