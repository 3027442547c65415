package dev.inorder.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.ConsumerSettings.ApplyMode;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.subscription.definition.WebhookHosts;
import dev.inorder.consumer.upstream.Upstreams;
import dev.inorder.event.SourceId;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.service.Storage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerSettingsTest {
  private static final String ONE = "1ba75bdb-67d0-40af-965d-4caadd4c52d1";
  private static final String OTHER = "2ba75bdb-67d0-40af-965d-4caadd4c52d1";

  @Test
  void whatIsNotSetHasItsDefault() {
    var settings = new Settings(Map.of());
    var read = ConsumerSettings.from(settings);
    assertThat(read.entrance())
        .extracting(Entrance::host, Entrance::port)
        .containsExactly("127.0.0.1", 8082);
    assertThat(read)
        .isEqualTo(
            new ConsumerSettings(
                read.entrance(),
                new Storage.LocalFile(Path.of("data/consumer.db")),
                ApplyMode.AUTO,
                Set.of(1),
                new InboxLimits(1_000_000, 10_000),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                settings.get("CONSUMER_SUBSCRIPTIONS", ""),
                WebhookHosts.LOOPBACK,
                Optional.empty(),
                Upstreams.NONE,
                Optional.empty()));
  }

  @Test
  void everyVariableIsRead() {
    var environment =
        Map.of(
            "CONSUMER_HOST", "::1",
            "CONSUMER_PORT", "0",
            "CONSUMER_DB", "/var/lib/inorder/c.db",
            "CONSUMER_APPLY", "manual",
            "CONSUMER_SCHEMAS", "2, 1",
            "CONSUMER_INBOX_LIMIT", "7",
            "CONSUMER_FLOW_LIMIT", "5",
            "CONSUMER_SOURCES", ONE + ", " + OTHER,
            "CONSUMER_KEEP_DAYS", "90");
    var settings = new Settings(environment);
    var read = ConsumerSettings.from(settings);
    assertThat(read.entrance())
        .extracting(Entrance::host, Entrance::port)
        .containsExactly("::1", 0);
    assertThat(read)
        .isEqualTo(
            new ConsumerSettings(
                read.entrance(),
                new Storage.LocalFile(Path.of("/var/lib/inorder/c.db")),
                ApplyMode.MANUAL,
                Set.of(1, 2),
                new InboxLimits(7, 5),
                List.of(new SourceId(ONE), new SourceId(OTHER)),
                Optional.of(Duration.ofDays(90)),
                Optional.empty(),
                List.of(),
                List.of(),
                settings.get("CONSUMER_SUBSCRIPTIONS", ""),
                WebhookHosts.LOOPBACK,
                Optional.empty(),
                Upstreams.NONE,
                Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CONSUMER_HOST|a b|a host name or an address",
        "CONSUMER_PORT|65536|an integer from 0 to 65535",
        "CONSUMER_PORT|http|an integer from 0 to 65535",
        "CONSUMER_DB|a?mode=ro|a file path",
        "CONSUMER_DB|:memory:|a file path",
        "CONSUMER_APPLY|never|one of auto, manual",
        "CONSUMER_SCHEMAS|3|a comma-separated list of numbers from [1, 2]",
        "CONSUMER_SCHEMAS|1,|a comma-separated list of numbers from [1, 2]",
        "CONSUMER_SCHEMAS|1;2|a comma-separated list of numbers from [1, 2]",
        "CONSUMER_SOURCES|orders|source IDs as returned by a producer's GET /epoch, separated by commas",
        "CONSUMER_INBOX_LIMIT|0|an integer from 1 to 999999999",
        "CONSUMER_FLOW_LIMIT|many|an integer from 1 to 999999999",
        "CONSUMER_KEEP_DAYS|0|an integer from 1 to 36500"
      })
  void aValueWithoutAMeaningIsNamedWithWhatIsAllowed(String name, String value, String rule) {
    assertThatThrownBy(() -> ConsumerSettings.from(new Settings(Map.of(name, value))))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContaining(name)
        .hasMessageContaining(value)
        .hasMessageContaining(rule);
  }
}
