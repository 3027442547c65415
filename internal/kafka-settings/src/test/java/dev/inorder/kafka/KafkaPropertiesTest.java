package dev.inorder.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the files of these tests, ~ ends a line, and every secret contains "madeup". */
class KafkaPropertiesTest {
  private static final String SECURITY = "org.apache.kafka.common.security.";
  private static final Map<String, String> SHORTHANDS =
      Map.of(
          "@TLS", "security.protocol=SSL",
          "@SASL", "security.protocol=SASL_PLAINTEXT",
          "@Plain", SECURITY + "plain.PlainLoginModule required",
          "@Scram", SECURITY + "scram.ScramLoginModule required",
          "@Bearer", SECURITY + "oauthbearer.OAuthBearerLoginModule required",
          "@User", "username=\"app\" password=\"madeup\"",
          "@Handler",
              "sasl.login.callback.handler.class="
                  + SECURITY
                  + "oauthbearer.OAuthBearerLoginCallbackHandler",
          "@Client", "sasl.oauthbearer.client.credentials.client",
          "@Url", "sasl.oauthbearer.token.endpoint.url",
          "@Files",
              "config.providers=file~config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider");
  private static final String OAUTH = "@SASL~sasl.mechanism=OAUTHBEARER~sasl.jaas.config=@Bearer;";

  private static Path folder;

  private final List<String> warnings = new ArrayList<>();

  @BeforeAll
  static void writeStores(@TempDir Path temporary) throws Exception {
    folder = temporary;
    var keys = folder.resolve("keys.p12").toFile();
    var keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool");
    keytool.command().addAll(List.of("-genkeypair -alias a -keyalg EC -dname CN=a".split(" ")));
    keytool.command().addAll(List.of("-storepass", "madeup", "-keystore", keys.toString()));
    assertThat(keytool.start().waitFor()).isZero();
    var certificate = KeyStore.getInstance(keys, "madeup".toCharArray()).getCertificate("a");
    for (var store : List.of("PKCS12 madeup", "JKS madeup", "JKS \"madeup\"")) {
      var parts = store.split(" ", 2);
      var trusted = KeyStore.getInstance(parts[0]);
      trusted.load(null, null);
      trusted.setCertificateEntry("a", certificate);
      var name = parts[1].startsWith("\"") ? "quoted" : parts[0];
      try (var out = Files.newOutputStream(folder.resolve(name))) {
        trusted.store(out, parts[1].toCharArray());
      }
    }
    Files.writeString(
        folder.resolve("ca.pem"),
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(Base64.getMimeEncoder().encodeToString(certificate.getEncoded())));
    Files.writeString(folder.resolve("values"), "protocol=SASL_SSL\npassword=madeup\n");
    Files.writeString(folder.resolve("token"), "e30.e30.e30");
    Files.writeString(folder.resolve("broken.jar"), "<html>404</html>");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          value.serializer.encoding=ISO-8859-1 | sets value.serializer.encoding; remove it, because records are always UTF-8
          interceptor.classes=a.B | it could change, lose or reorder records
          sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User; | sets sasl.jaas.config, but security.protocol is not set
          sasl.mechanism=PLAIN | sets sasl.mechanism, but security.protocol is not set
          sasl.username=app~sasl.password=madeup | without a login
          SASL_JAAS_CONFIG=@Plain @User; | without a login
          ssl.truststore.location=@/JKS | connects in plain text; set security.protocol to SSL
          @SASL~sasl.mechanism=PLAIN | without a login; add sasl.jaas.config
          @SASL~sasl.mechanism=PLAIN~sasl.username=app~sasl.password=madeup | does not read sasl.username
          @SASL~sasl.jaas.config=@Plain @User; | sasl.mechanism is not set; that module needs PLAIN
          @SASL~sasl.mechanism=SCRAM-SHA-512~sasl.jaas.config=@Plain @User; | sasl.mechanism is SCRAM-SHA-512; that module needs PLAIN
          @SASL~sasl.mechanism=SCRAM-SHA512~sasl.jaas.config=@Scram @User; | needs SCRAM-SHA-256 or SCRAM-SHA-512
          @SASL~sasl.mechanism=plain~sasl.jaas.config=@Plain @User; | in capitals
          @SASL~sasl.mechanism=PLAIN password=madeup~sasl.jaas.config=@Plain @User; | write only its name
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User | does not end with a semicolon
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain~  @User; | must end with a backslash
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain password=a madeup; | not name="value"
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User; @Plain @User; | more than one login module
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@User; | does not start with an allowed login module
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=madeup required; | names a class in sasl.jaas.config that cannot be found
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain user="app" password="madeup"; | has no username
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username="app" password=""; | has no password
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username=“app” password=“madeup”; | typographic quotes
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username="app" password="${PASSWORD}"; | placeholder in sasl.jaas.config
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username="app" password="${file:@/values:other}";~@Files | placeholder in sasl.jaas.config
          @SASL~sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required; | sasl.kerberos.service.name
          @SASL~sasl.mechanism=ACME~sasl.jaas.config=com.acme.Module required; | the class com.acme.Module in sasl.jaas.config that cannot be found; check the name, or name its jar in inorder.jars
          sasl.client.callback.handler.class=com.acme.Handler | com.acme.Handler could not be found; check the name, or name its jar in inorder.jars
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User;~sasl.login.class=java.lang.String | that is no org.apache.kafka.common.security.auth.Login
          metric.reporters=com.acme.Reporter | com.acme.Reporter in metric.reporters
          @TLS~security.providers=com.acme.Provider | com.acme.Provider in security.providers
          config.providers=a~config.providers.a.class=com.acme.Vault | inorder.jars
          inorder.jars=missing | missing" in inorder.jars, but that is neither a jar nor a folder with jars
          inorder.jars=. | broken.jar through inorder.jars, but it cannot be read
          @OAuth~@Url=http://127.0.0.1:1/ | nothing would fetch a token
          @OAuth~@Handler | sasl.oauthbearer.token.endpoint.url
          @OAuth~@Handler~@Url=http://127.0.0.1:1/~@Client.id=app | client.credentials.client.secret
          @OAuth~@Handler~@Url=htp://app:madeup@127.0.0.1:1/ | malformed
          @OAuth~@Handler~@Url=http://127.0.0.1:1/?a=madeup,b | has a comma in sasl.oauthbearer.token.endpoint.url
          @OAuth~@Handler~@Url=file://@/missing | doesn't exist
          @OAuth~sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler | its name has no ".secured"
          @TLS~ssl.truststore.location=@/missing | no readable file at
          @TLS~ssl.truststore.location=@/ca.pem | set ssl.truststore.type=PEM
          @TLS~ssl.truststore.location=@/values~ssl.truststore.type=PEM | No matching CERTIFICATE
          @TLS~ssl.truststore.location=@/JKS~ssl.truststore.password=madeup2 | has a wrong ssl.truststore.password
          @TLS~ssl.truststore.location=@/PKCS12 | no certificate can be read; set ssl.truststore.password
          @TLS~ssl.keystore.location=@/keys.p12 | key store password is not specified
          @TLS~ssl.keystore.location=@/keys.p12~ssl.keystore.password=madeup2 | has a wrong ssl.keystore.password
          @TLS~ssl.keystore.location=@/keys.p12~ssl.keystore.password=madeup~ssl.key.password=madeup2 | has a wrong ssl.key.password
          @TLS~ssl.keystore.type=PEM~ssl.keystore.key=madeup~ssl.keystore.certificate.chain=madeup | ssl.keystore.*
          @TLS~ssl.enabled.protocols=TLS1.3 | TLS1.3
          @TLS~ssl.endpoint.identification.algorithm=none | needs https or no value
          security.protocol="SSL" | quotes around the value of security.protocol
          acks='all' | quotes around the value of acks
          linger.ms=“5” | quotes around the value of linger.ms
          @SASL~sasl.mechanism="PLAIN"~sasl.jaas.config=@Plain @User; | quotes around the value of sasl.mechanism
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config="@Plain @User;" | quotes around the value of sasl.jaas.config
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config='@Plain @User;' | quotes around the value of sasl.jaas.config
          @TLS~ssl.endpoint.identification.algorithm="" | quotes around the value of ssl.endpoint
          @TLS~ssl.truststore.location="@/JKS" | quotes around the value of ssl.truststore.location
          @TLS~ssl.truststore.location=@/JKS~ssl.truststore.password="madeup" | quotes around the value of ssl.truststore.password
          @OAuth~@Handler~@Url=http://127.0.0.1:1/~@Client.id=app~@Client.secret="madeup" | quotes around the value of sasl.oauthbearer.client.credentials.client.secret
          client.id="shop"~delivery.timeout.ms=5000 | at least linger.ms (0) plus request.timeout.ms (30000)
          batch.size=2048~buffer.memory=1024 | buffer.memory (1024) of at least batch.size (2048)
          buffer.memory.allocation.strategy=incremental~compression.type=gzip | rules out compression.type
          max.block.ms=0 | no record could be written
          linger.ms=${file:@/values:password}~@Files | linger.ms
          """)
  void fileThatCannotWorkIsRefusedWithItsCauseAndNoSecret(String lines, String cause) {
    assertThatThrownBy(() -> read(lines))
        .isInstanceOf(SettingsInvalid.class)
        .hasNoCause()
        .message()
        .contains(cause)
        .doesNotContain("madeup")
        .hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          serializer.encoding=utf8~value.serializer.encoding=UTF-8~interceptor.classes=
          value.deserializer.encoding=UTF-16~group.id="readers"~client.id="shop"
          sasl.mechanism=GSSAPI~sasl.jaas.config=~ssl.protocol=TLSv1.3~ssl.endpoint.identification.algorithm=""
          schema.registry.ssl.truststore.location=/missing~basic.auth.user.info=app:madeup
          security.protocol=sasl_ssl~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username='app' password='${madeup';
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Scram @User;
          @SASL~sasl.mechanism=SCRAM-SHA-256~sasl.jaas.config=@Scram \\~  @User;
          @SASL~sasl.mechanism=OAUTHBEARER~sasl.jaas.config=@Bearer unsecuredLoginStringClaim_sub="app";
          @SASL~sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required serviceName="kafka";
          @Files~security.protocol=${file:@/values:protocol}~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username="app" password="${file:@/values:password}";
          @OAuth~@Handler~@Url=http://127.0.0.1:1/~sasl.oauthbearer.assertion.file=@/token
          @OAuth~@Handler~@Url=file://@/token
          @TLS~ssl.endpoint.identification.algorithm=
          @TLS~ssl.truststore.location=@/JKS
          @TLS~ssl.truststore.location=@/quoted~ssl.truststore.password="madeup"
          @TLS~ssl.truststore.location=@/ca.pem~ssl.truststore.type=PEM
          @TLS~ssl.truststore.location=@/PKCS12~ssl.truststore.password=madeup~ssl.keystore.location=@/keys.p12~ssl.keystore.password=madeup
          @TLS~ssl.truststore.location=@/keys.p12~ssl.truststore.password=madeup
          delivery.timeout.ms=30000~batch.size=0~metric.reporters=
          """)
  void fileThatWorksIsAcceptedWithoutAWarning(String lines) throws IOException {
    assertThat(read(lines).client()).isNotEmpty();
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          security.protocol=PLAINTEXT~sasl.mechanism=PLAIN | security.protocol is PLAINTEXT, so Kafka ignores it
          @TLS~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User; | security.protocol is SSL, so Kafka ignores it and connects without a login
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User;~ssl.truststore.location=@/JKS | set security.protocol to SASL_SSL
          @TLS~ssl.ca.location=@/ca.pem | did you mean ssl.truststore.location?
          ~ | has no settings
          LINGER_MS=5 | did you mean linger.ms?
          bootstrap.controllers=a:1 | the consumer ignores it
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username="app" password="$PASSWORD"; | looks like a placeholder
          @SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain username="app" password="{{ SECRET }}"; | looks like a placeholder
          """)
  void settingWithoutEffectGetsAWarning(String lines, String warning) throws IOException {
    read(lines);
    assertThat(warnings).singleElement().asString().contains(warning);
  }

  @Test
  void oauthIsPreparedWithoutAskingForAToken() throws IOException {
    try (var endpoint = ServerSocketChannel.open()) {
      endpoint.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var url = "http://127.0.0.1:" + endpoint.socket().getLocalPort() + "/token";

      var brokers = read("@OAuth~@Handler~@Client.id=app~@Client.secret=madeup~@Url=" + url);

      endpoint.configureBlocking(false);
      assertThat(endpoint.accept()).isNull();
      assertThat(brokers.client()).containsEntry("sasl.login.read.timeout.ms", "10000");
      assertThat(System.getProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls"))
          .endsWith(url);
    }
  }

  @Test
  void failureThatRepeatsAJaasSecretIsRedacted() throws IOException {
    var brokers = read("@SASL~sasl.mechanism=PLAIN~sasl.jaas.config=@Plain @User;");
    assertThat(brokers.describe(new KafkaException("app with madeup"), "t"))
        .endsWith("app with [hidden]");
  }

  private Brokers read(String lines) throws IOException {
    var text = lines.replace("@OAuth", OAUTH).replace("@/", folder + "/");
    for (var each : SHORTHANDS.entrySet()) {
      text = text.replace(each.getKey(), each.getValue());
    }
    var file = Files.writeString(folder.resolve("kafka.properties"), text.replace('~', '\n'));
    var settings = new Settings(Map.of("FILE", file.toString()), warnings::add);
    return new KafkaProperties(settings, "FILE", "consumer").read("a:1", Map.of(), ignored -> {});
  }
}
