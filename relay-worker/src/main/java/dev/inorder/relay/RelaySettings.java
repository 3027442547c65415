package dev.inorder.relay;

import dev.inorder.event.SealingSecret;
import dev.inorder.kafka.Brokers;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.EntranceSettings;
import dev.inorder.kit.http.Tokens;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.Settings;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.relay.transport.kafka.Topic;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What the relay is told by its environment (configuration.md, Variables).
 *
 * @param transport the topic that events go by, unless they go straight to the consumer
 */
public record RelaySettings(
    Entrance entrance, Contact producer, Contact consumer, Optional<Topic> transport) {
  private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,248}");

  private enum Choice {
    HTTP,
    KAFKA
  }

  /**
   * Reads the variables.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid if a variable has no meaning
   */
  public static RelaySettings from(Settings settings) {
    var proxies = Proxies.from(settings);
    return new RelaySettings(
        EntranceSettings.read(settings, "RELAY", 8083),
        contact(settings, "RELAY_PRODUCER", "http://127.0.0.1:8081", Optional.empty())
            .through(proxies),
        contact(
                settings,
                "RELAY_CONSUMER",
                "http://127.0.0.1:8082",
                settings.secret("RELAY_CONSUMER_SECRET", SealingSecret.RULE, SealingSecret::parse))
            .through(proxies),
        topic(settings));
  }

  static Optional<Topic> topic(Settings settings) {
    if (settings.choice("RELAY_TRANSPORT", Choice.HTTP) == Choice.HTTP) {
      return Optional.empty();
    }
    var rule = "a comma-separated list of host:port, because RELAY_TRANSPORT is kafka";
    var servers = settings.text("RELAY_KAFKA", "", rule, Brokers.SERVERS);
    var name = settings.text("RELAY_TOPIC", "inorder", "the name of a topic", TOPIC);
    return Optional.of(Topic.from(servers, name, settings));
  }

  private static Contact contact(
      Settings settings, String side, String usual, Optional<Supplier<SealingSecret>> secret) {
    return new Contact(
        settings.url(side + "_URL", usual),
        settings.secret(side + "_TOKEN", Tokens.ONE, Tokens::token),
        settings.authorities("RELAY_TLS_AUTHORITIES"),
        secret);
  }
}
