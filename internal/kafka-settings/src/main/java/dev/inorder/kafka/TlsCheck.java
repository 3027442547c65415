package dev.inorder.kafka;

import static org.apache.kafka.common.config.SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG;
import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG;

import dev.inorder.kit.text.Redaction;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Loads the trust store and the key store as Kafka's client will, and sets up a TLS engine. */
record TlsCheck(ProducerConfig config) {
  private static final String TRUST_STORE = "ssl.truststore";
  private static final String KEY_STORE = "ssl.keystore";

  void run() {
    var factory = config.getClass(SSL_ENGINE_FACTORY_CLASS_CONFIG);
    if (factory != null && !factory.equals(DefaultSslEngineFactory.class)) {
      ExtraJars.require(SSL_ENGINE_FACTORY_CLASS_CONFIG, factory.getName(), SslEngineFactory.class);
      return;
    }
    if (!config
        .getString(SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG)
        .matches("(?i)|https|ldaps?")) {
      throw new Unusable(
          "needs https or no value for %s", SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG);
    }
    // Kafka's errors call both stores a keystore, so they are added one at a time.
    load("the TLS settings", without(TRUST_STORE, KEY_STORE));
    loadStore(TRUST_STORE, without(KEY_STORE));
    loadStore(KEY_STORE, without());
    requireCertificates();
  }

  private Map<String, ?> without(String... stores) {
    var values = new HashMap<>(config.values());
    for (var store : stores) {
      values.keySet().removeIf(name -> name.startsWith(store));
    }
    return values;
  }

  private void loadStore(String store, Map<String, ?> values) {
    var location = config.getString(store + ".location");
    if (location != null && !(new File(location).canRead() && !new File(location).isDirectory())) {
      throw new Unusable(
          "sets %s.location to \"%s\", but there is no readable file at %s",
          store, Redaction.of(location), Redaction.of(new File(location).getAbsolutePath()));
    }
    try {
      load(store + ".*", values);
    } catch (KafkaException e) {
      if (Brokers.isCausedBy(e, UnrecoverableKeyException.class)) {
        // KeyStore.load wraps a wrong store password in an IOException.
        throw new Unusable(
            "has a wrong %s.password",
            Brokers.isCausedBy(e, IOException.class) ? store : "ssl.key");
      }
      if (location != null && !isPem(store) && Brokers.isCausedBy(e, IOException.class)) {
        throw new Unusable(
            "names a file in %s.location that is no JKS or PKCS12 store; for a PEM file, set %1$s.type=PEM",
            store);
      }
      throw e;
    }
  }

  private static void load(String subject, Map<String, ?> values) {
    try (var factory = new DefaultSslEngineFactory()) {
      factory.configure(values);
      factory.createClientSslEngine("broker", 0, "");
    } catch (KafkaException | IllegalArgumentException e) {
      throw new KafkaException("check " + subject, e);
    }
  }

  /** Without its password, a PKCS12 file loads as if it were empty. */
  private void requireCertificates() {
    var location = config.getString(SSL_TRUSTSTORE_LOCATION_CONFIG);
    if (location == null || isPem(TRUST_STORE)) {
      return;
    }
    var password = config.getPassword(SSL_TRUSTSTORE_PASSWORD_CONFIG);
    try (var in = new FileInputStream(location)) {
      var store = KeyStore.getInstance(config.getString(SSL_TRUSTSTORE_TYPE_CONFIG));
      store.load(in, password == null ? null : password.value().toCharArray());
      for (var alias : Collections.list(store.aliases())) {
        if (store.getCertificate(alias) != null) {
          return;
        }
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new KafkaException(e);
    }
    throw new Unusable(
        "names a trust store in which no certificate can be read; %s",
        password == null ? "set " + SSL_TRUSTSTORE_PASSWORD_CONFIG : "import one with keytool");
  }

  private boolean isPem(String store) {
    return config.getString(store + ".type").equals("PEM");
  }
}
