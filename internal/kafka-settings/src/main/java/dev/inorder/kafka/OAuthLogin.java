package dev.inorder.kafka;

import static org.apache.kafka.common.config.SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_LOGIN_CONNECT_TIMEOUT_MS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_LOGIN_READ_TIMEOUT_MS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_ASSERTION_FILE;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.oauthbearer.JwtRetriever;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Prepares and checks Kafka's own OAUTHBEARER login. */
final class OAuthLogin {
  private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  private static final String ALLOWED_FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";

  /** A list that the JVM was started with is the operator's restriction, and stays as it is. */
  private static final Set<String> RESTRICTED =
      Stream.of(ALLOWED_URLS, ALLOWED_FILES)
          .filter(property -> System.getProperty(property) != null)
          .collect(Collectors.toSet());

  /** By default, Kafka waits for a silent token endpoint forever. */
  private static final int TIMEOUT_MS = 10_000;

  private OAuthLogin() {}

  static void addTimeouts(Map<String, String> client) {
    if (client.containsKey(SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)) {
      client.putIfAbsent(SASL_LOGIN_CONNECT_TIMEOUT_MS, Integer.toString(TIMEOUT_MS));
      client.putIfAbsent(SASL_LOGIN_READ_TIMEOUT_MS, Integer.toString(TIMEOUT_MS));
    }
  }

  /**
   * Lets Kafka use the URLs and files that the settings name. Its lists protect programs such as
   * Kafka Connect, whose client settings come from requests. Here they come from the operator.
   */
  static void allow(ProducerConfig config) {
    for (var url :
        List.of(SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL, SASL_OAUTHBEARER_JWKS_ENDPOINT_URL)) {
      allow(ALLOWED_URLS, config.getString(url), UnaryOperator.identity());
    }
    for (var file :
        List.of(
            SASL_OAUTHBEARER_ASSERTION_FILE,
            SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE,
            SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE)) {
      allow(ALLOWED_FILES, config.getString(file), path -> new File(path).getAbsolutePath());
    }
  }

  private static void allow(String property, @Nullable String value, UnaryOperator<String> form) {
    if (value != null && !value.isEmpty() && !RESTRICTED.contains(property)) {
      System.getProperties().merge(property, form.apply(value), (old, added) -> old + "," + added);
    }
  }

  static void check(ProducerConfig config, AppConfigurationEntry entry) {
    var handler = config.getClass(SASL_LOGIN_CALLBACK_HANDLER_CLASS);
    if (handler == null
        && entry.getOptions().keySet().stream().noneMatch(key -> key.startsWith("unsecured"))) {
      throw new Unusable(
          "uses OAUTHBEARER, but nothing would fetch a token; add %s=%s, or your vendor's handler",
          SASL_LOGIN_CALLBACK_HANDLER_CLASS, OAuthBearerLoginCallbackHandler.class.getName());
    }
    if (OAuthBearerLoginCallbackHandler.class.equals(handler)) {
      checkValues(config);
      checkRetriever(config, entry);
    }
  }

  private static void checkValues(ProducerConfig config) {
    for (var name : ProducerConfig.configNames()) {
      if (name.startsWith("sasl.oauthbearer.")
          && config.originals().get(name) instanceof String value) {
        if (KafkaProperties.isQuoted(value)) {
          throw KafkaProperties.quoted(name);
        }
        if (name.matches(".*\\.(url|file)") && value.contains(",")) {
          throw new Unusable(
              "has a comma in %s, which Kafka rules out; in a URL, write %%2C", name);
        }
      }
    }
  }

  /** Kafka's own retrievers read their settings and files here, and fetch a token only later. */
  private static void checkRetriever(ProducerConfig config, AppConfigurationEntry entry) {
    var type = config.getClass(SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS);
    ExtraJars.require(SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS, type.getName(), JwtRetriever.class);
    if (type.getPackageName().equals(JwtRetriever.class.getPackageName())) {
      try (var retriever = Utils.newInstance(type, JwtRetriever.class)) {
        retriever.configure(config.values(), "OAUTHBEARER", List.of(entry));
      } catch (IOException e) {
        throw new KafkaException(e);
      }
    }
  }
}
