package dev.inorder.kafka;

import static org.apache.kafka.common.config.SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_JAAS_CONFIG;
import static org.apache.kafka.common.config.SaslConfigs.SASL_KERBEROS_SERVICE_NAME;
import static org.apache.kafka.common.config.SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_LOGIN_CLASS;
import static org.apache.kafka.common.config.SaslConfigs.SASL_MECHANISM;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.spi.LoginModule;
import javax.security.sasl.Sasl;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;

/** Checks a SASL login without trying it. A vendor's classes are loaded, but not called. */
record LoginCheck(
    ProducerConfig config, List<AppConfigurationEntry> entries, Consumer<String> warnings) {
  private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
  private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
  private static final String OAUTH =
      "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
  private static final String KERBEROS = "com.sun.security.auth.module.Krb5LoginModule";

  /** The mechanisms of each module. SCRAM's also supplies what PLAIN needs. */
  private static final Map<String, List<String>> MECHANISMS =
      Map.of(
          PLAIN, List.of("PLAIN"),
          SCRAM, List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"),
          OAUTH, List.of("OAUTHBEARER"),
          KERBEROS, List.of("GSSAPI"));

  /** The parser's own messages quote parts of the entry, such as half a password. */
  private static final Map<String, String> SYNTAX =
      Map.of(
          "JAAS config entry not terminated",
          "does not end with a semicolon (a line that continues must end with a backslash)",
          "Value not specified",
          "has an option that is not name=\"value\"",
          "JAAS config property contains",
          "has more than one login module",
          "Login module not specified",
          "is empty");

  static LoginCheck of(ProducerConfig config, Consumer<String> warnings) {
    try {
      var entries = JaasContext.loadClientContext(config.values()).configurationEntries();
      return new LoginCheck(config, entries, warnings);
    } catch (IllegalArgumentException | SecurityException | KafkaException e) {
      throw config.getPassword(SASL_JAAS_CONFIG) == null
          ? withoutLogin(config)
          : new Unusable(
              "has a sasl.jaas.config that %s; write it like: MODULE required username=\"...\" password=\"...\";",
              syntaxFault(String.valueOf(e.getMessage())));
    }
  }

  private static Unusable withoutLogin(ProducerConfig config) {
    if (System.getProperty("java.security.auth.login.config") != null) {
      return new Unusable(
          "turns SASL on without sasl.jaas.config, and the file in java.security.auth.login.config has no usable entry KafkaClient");
    }
    return new Unusable(
        "turns SASL on without a login; add sasl.jaas.config%s",
        config.originals().containsKey("sasl.username")
            ? ", because Kafka's Java client does not read sasl.username and sasl.password"
            : "");
  }

  private static String syntaxFault(String message) {
    return SYNTAX.entrySet().stream()
        .filter(each -> message.startsWith(each.getKey()))
        .map(Map.Entry::getValue)
        .findAny()
        .orElse("does not start with an allowed login module and the word required");
  }

  void run() {
    for (var entry : entries) {
      ExtraJars.require(SASL_JAAS_CONFIG, entry.getLoginModuleName(), LoginModule.class);
      if (entry.getOptions().values().stream()
          .anyMatch(value -> String.valueOf(value).matches("(?s)[“”„‘].*[“”’]"))) {
        throw new Unusable("has typographic quotes in sasl.jaas.config; use straight ones");
      }
    }
    requireType(SASL_LOGIN_CLASS, Login.class);
    requireType(SASL_LOGIN_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class);
    requireType(SASL_CLIENT_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class);
    checkMechanism();
    // Only a JAAS file can have several modules, and then any of them may supply the login.
    if (entries.size() == 1 && config.getClass(SASL_LOGIN_CLASS) == null) {
      checkModule(entries.getFirst());
    }
    if (mechanism().equals("GSSAPI")
        && config.getClass(SASL_LOGIN_CLASS) == null
        && option("serviceName").or(this::serviceName).isEmpty()) {
      throw new Unusable("needs sasl.mechanism, or for Kerberos %s", SASL_KERBEROS_SERVICE_NAME);
    }
  }

  private void checkMechanism() {
    if (!mechanism().matches("[A-Z0-9_-]+")) {
      throw new Unusable(
          "has an invalid sasl.mechanism; write only its name, in capitals, such as PLAIN, SCRAM-SHA-512 or OAUTHBEARER");
    }
    // Loading a login module registers its mechanisms, though a vendor's could do that later.
    if (Collections.list(Sasl.getSaslClientFactories()).stream()
        .flatMap(factory -> Stream.of(factory.getMechanismNames(Map.of())))
        .noneMatch(mechanism()::equals)) {
      warnings.accept("sets a sasl.mechanism that its login module does not seem to provide");
    }
  }

  private void checkModule(AppConfigurationEntry entry) {
    var module = entry.getLoginModuleName();
    boolean hasOwnHandler = config.getClass(SASL_CLIENT_CALLBACK_HANDLER_CLASS) != null;
    var fitting = MECHANISMS.getOrDefault(module, List.of(mechanism()));
    if (!fitting.contains(mechanism()) && !hasOwnHandler) {
      throw new Unusable(
          "uses the login module %s, but sasl.mechanism is %s; that module needs %s",
          module,
          config.originals().containsKey(SASL_MECHANISM) ? mechanism() : "not set",
          String.join(" or ", fitting));
    }
    if (module.equals(OAUTH)) {
      OAuthLogin.check(config, entry);
    } else if (List.of(PLAIN, SCRAM).contains(module) && !hasOwnHandler) {
      for (var name : List.of("username", "password")) {
        if (option(name).isEmpty()) {
          throw new Unusable("has no %s=\"...\" in sasl.jaas.config, or an empty one", name);
        }
      }
    }
  }

  private void requireType(String setting, Class<?> type) {
    Optional.ofNullable(config.getClass(setting))
        .ifPresent(given -> ExtraJars.require(setting, given.getName(), type));
  }

  private String mechanism() {
    return config.getString(SASL_MECHANISM);
  }

  private Optional<String> serviceName() {
    return Optional.ofNullable(config.getString(SASL_KERBEROS_SERVICE_NAME));
  }

  private Optional<String> option(String name) {
    return Optional.ofNullable(JaasContext.configEntryOption(entries, name, null))
        .filter(value -> !value.isEmpty());
  }
}
