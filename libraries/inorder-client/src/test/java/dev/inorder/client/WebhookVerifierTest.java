package dev.inorder.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebhookVerifierTest {
  private static final String SECRET = "whsec_" + "A".repeat(32);

  @Test
  void onlyAReplayedWebhookHasTheTimeOfItsReplay() throws InvalidWebhookException {
    var waiting = verify(",\"after_replay\":\"1970-01-01T00:00:00.000Z\"");
    assertThat(waiting.afterReplay()).isEqualTo(Instant.EPOCH);
    assertThat(waiting.replayedAt()).isNull();
    var replayed = verify(",\"attempt\":2,\"replayed_at\":\"1970-01-01T00:00:00.000Z\"");

    assertThat(verify("").replayedAt()).isNull();
    assertThat(replayed.replayedAt()).isEqualTo(Instant.EPOCH);
    assertThat(replayed.event().attempt()).isEqualTo(2);
  }

  @Test
  void laterPayloadVersionIsRefusedUnlessItIsNamed() throws InvalidWebhookException {
    var body = "{\"event\":{\"kind\":\"a.b\",\"payload\":{},\"schema\":2,\"seq\":1}}";
    var verifier = new WebhookVerifier(SECRET);
    var all = verifier.payloadSchemas("*", Handler.ANY_SCHEMA);

    for (var refusing :
        List.of(verifier, verifier.payloadSchemas("a.c", 2), all.payloadSchemas("a.b", 1))) {
      assertThatThrownBy(() -> verify(refusing, body))
          .isInstanceOf(InvalidWebhookException.class)
          .hasMessageContaining("payloadSchemas(\"a.b\", 1, 2)");
    }
    for (var accepting : List.of(all, verifier.payloadSchemas("a.b", 1, 2))) {
      assertThat(verify(accepting, body).event().schema()).isEqualTo(2);
    }
  }

  private static Webhook verify(String members) throws InvalidWebhookException {
    return verify(
        new WebhookVerifier(SECRET), "{\"event\":{\"payload\":{},\"seq\":1}" + members + "}");
  }

  private static Webhook verify(WebhookVerifier verifier, String text)
      throws InvalidWebhookException {
    var body = text.getBytes(StandardCharsets.UTF_8);
    var seal =
        Seal.ofMessage(
            "id", body, Instant.now(), List.of(SealingSecret.parse(SECRET).orElseThrow()));
    return verifier.verify(seal.headers()::get, body);
  }
}
