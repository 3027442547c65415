package dev.inorder.consumer.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.kit.service.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubscriptionFileTest {
  @TempDir Path folder;

  @Test
  void onlyKeysThatHoldAnAnchorAreLeftOut() throws IOException {
    var yaml = "x-orders: &o { kinds: [order.*] }\nstock: { <<: *o, from: beginning }\nx-ray: {}";
    assertThat(read(yaml))
        .extracting(each -> each.name() + each.kinds())
        .containsExactly("stock[order.*]", "x-ray[*]");
  }

  @Test
  void variablesAreExpandedAndMustBeSet() throws IOException {
    var yaml =
        """
        mail:
          webhook:
            url: http://localhost/hook?token=${TOKEN}
            secrets: [whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw]
            headers: { Authorization: Bearer ${TOKEN} }
            rate_limit: ${RATE:-0.5}
        """;
    var webhook = read(yaml).getFirst().webhook().orElseThrow();
    assertThat(webhook.url().queryParameter("token")).isEqualTo("t0ken");
    assertThat(webhook.headers()).containsValue("Bearer t0ken");
    assertThat(webhook.rateLimit()).hasValue(0.5);
    assertThatThrownBy(() -> read(yaml.replace("TOKEN", "OTHER")))
        .hasMessageContaining("subscriptions.yaml:3: mail.webhook.url needs the variable OTHER");
  }

  private List<Definition> read(String yaml) throws IOException {
    var file = Files.writeString(folder.resolve("subscriptions.yaml"), yaml);
    return SubscriptionFile.fromSetting(
        new Settings(Map.of(Definition.FILE_VARIABLE, file.toString(), "TOKEN", "t0ken")));
  }
}
