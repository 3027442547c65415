package dev.inorder.kafka;

import static dev.inorder.kafka.KafkaProperties.letters;
import static org.apache.kafka.common.config.SecurityConfig.SECURITY_PROVIDERS_CONFIG;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.security.auth.SecurityProviderCreator;

/**
 * Checks that {@code security.protocol} uses the file's login and TLS settings, and that these can
 * work. It opens no connection.
 *
 * @param client the file's settings, with the values of its config providers
 */
record SecurityCheck(Map<String, String> client, ProducerConfig config, Consumer<String> warnings) {
  static final String PROTOCOL = "security.protocol";

  /** Nobody sets these unless a login is meant. The last ones are librdkafka's. */
  private static final List<String> LOGIN =
      List.of(
          "sasl.jaas.config",
          "sasl.mechanism",
          "sasl.login.class",
          "sasl.login.callback.handler.class",
          "sasl.client.callback.handler.class",
          "sasl.oauthbearer.token.endpoint.url",
          "sasl.oauthbearer.client.credentials.client.id",
          "sasl.oauthbearer.client.credentials.client.secret",
          "sasl.username",
          "sasl.password");

  /** The same for TLS. */
  private static final List<String> TLS =
      List.of(
          "ssl.truststore.location",
          "ssl.truststore.certificates",
          "ssl.keystore.location",
          "ssl.keystore.key",
          "ssl.keystore.certificate.chain",
          "ssl.engine.factory.class",
          "ssl.ca.location",
          "ssl.certificate.location",
          "ssl.key.location");

  /** A whole value, or a whole option of a JAAS line. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("(^|=\\s*[\"'])\\$\\{[A-Za-z_][\\w.]*(:[^}]*)?}($|[\"'])");

  /** These could also be real passwords. */
  private static final Pattern LIKE_PLACEHOLDER =
      Pattern.compile("(^|=\\s*[\"'])(\\$[A-Z][A-Z0-9_]+|\\{\\{[^}]+}})($|[\"'])");

  void run() {
    boolean hasLogin = protocol().startsWith("SASL");
    boolean hasTls = protocol().endsWith("SSL");
    if (!hasLogin) {
      checkIgnored(LOGIN, "without a login", "SASL_SSL, or SASL_PLAINTEXT without TLS");
    }
    if (!hasTls) {
      checkIgnored(TLS, "in plain text", hasLogin ? "SASL_SSL" : "SSL");
    }
    if (hasLogin || hasTls) {
      requireProviders();
    }
    if (hasLogin) {
      refusePlaceholders("sasl.");
      LoginCheck.of(config, warnings).run();
    }
    if (hasTls) {
      refusePlaceholders("ssl.");
      new TlsCheck(config).run();
    }
  }

  private String protocol() {
    return config.getString(PROTOCOL).toUpperCase(Locale.ROOT);
  }

  /** A template may keep such settings beside any protocol, but not without one. */
  private void checkIgnored(List<String> names, String effect, String meant) {
    var given = names.stream().filter(this::isGiven).findFirst();
    if (given.isEmpty()) {
      return;
    }
    var fault =
        "sets %s, but %s is %s, so Kafka ignores it and connects %s; set %2$s to %s, or remove %1$s"
            .formatted(
                given.get(),
                PROTOCOL,
                client.containsKey(PROTOCOL) ? protocol() : "not set",
                effect,
                meant);
    if (!client.containsKey(PROTOCOL)) {
      throw new Unusable("%s", fault);
    }
    warnings.accept(fault);
  }

  /** GSSAPI is the default mechanism, which a full list of settings repeats. */
  private boolean isGiven(String name) {
    return client.entrySet().stream()
        .anyMatch(each ->
            letters(each.getKey()).equals(letters(name)) && !each.getValue().matches("|GSSAPI"));
  }

  /** Kafka only logs a provider that it cannot load. */
  private void requireProviders() {
    Stream.of(client.getOrDefault(SECURITY_PROVIDERS_CONFIG, "").split("[,\\s]+"))
        .filter(name -> !name.isEmpty())
        .forEach(name ->
            ExtraJars.require(SECURITY_PROVIDERS_CONFIG, name, SecurityProviderCreator.class));
  }

  private void refusePlaceholders(String prefix) {
    for (var name : ProducerConfig.configNames()) {
      if (name.startsWith(prefix) && PLACEHOLDER.matcher(client.getOrDefault(name, "")).find()) {
        throw new Unusable(
            "has a placeholder in %s that nothing has filled in; write ${env:NAME}, set that variable, and add config.providers=env and config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider",
            name);
      }
      if (name.startsWith(prefix)
          && LIKE_PLACEHOLDER.matcher(client.getOrDefault(name, "")).find()) {
        warnings.accept(
            "has a value in %s that looks like a placeholder; Kafka uses it as it is"
                .formatted(name));
      }
    }
  }
}
