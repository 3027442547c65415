package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.ConsumerSettings;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.MockProxy;
import dev.inorder.kit.service.Settings;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Only the mock proxy ever sees the receivers' names. */
class ProxiedWebhookTest extends SubscriptionFixture {
  @Override
  public Engine engine() {
    return Engine.SQLITE;
  }

  @Test
  void refusalsNameTheProxyAndLoseNothing() throws IOException {
    try (var proxy = new MockProxy(receiver.port())) {
      settings.put("http_proxy", proxy.url());
      settings.put("CONSUMER_WEBHOOK_HOSTS", "hooks.test,127.0.0.1");
      restart();
      proxy.refuseWith(407);
      subscribe("mail", at("http://hooks.test/in#top"));
      subscribe("local", receiver.webhook(""));
      apply(logged("A", 1));

      awaitStatus("mail", "/state", "down");
      assertThat(status("mail").path("reason").asText())
          .contains(proxy.address(), "407", "http_proxy");
      proxy.refuseWith(403);
      eventually(() ->
          assertThat(status("mail").at("/last_error/error").asText())
              .startsWith("status 403 from the receiver or from the proxy " + proxy.address())
              .contains("Basic ***"));
      proxy.allow();
      consumer.post("/subscriptions/mail/flows/A/retry", BY);

      awaitHandled("mail");
      awaitHandled("local");
      assertThat(receiver.steps()).containsExactly("A1", "A1");
      assertThat(proxy.heads()).allMatch(head -> head.startsWith("POST http://hooks.test/in HTTP"));
      assertThat(consumer.put("/subscriptions/other", "{" + at("http://other.test") + "}").status())
          .isEqualTo(400);
    }
  }

  @Test
  void socksProxyIsRefusedAtStartOnlyIfAWebhookCouldNeedIt() {
    var socks = new Settings(Map.of("HTTPS_PROXY", "socks5://127.0.0.1:1"));

    assertThat(ConsumerSettings.from(socks.with(Map.of("CONSUMER_WEBHOOK_HOSTS", "stock:8080"))))
        .isNotNull();
    assertThatThrownBy(() ->
            ConsumerSettings.from(socks.with(Map.of("CONSUMER_WEBHOOK_HOSTS", "*.hooks.test"))))
        .hasMessageContaining("HTTPS_PROXY has the scheme socks5");
  }

  private String at(String url) {
    return receiver.webhook("").replace(receiver.url(), url);
  }
}
