package dev.inorder.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.kafka.KafkaBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.spi.ToolProvider;
import org.apache.kafka.clients.producer.KafkaProducer;

/** A broker that verifies OAuth tokens and passwords, and the client files that log in to it. */
final class LoginBroker implements AutoCloseable {
  enum Login {
    OAUTH,
    VENDOR
  }

  private static final String MODULE =
      """
      package com.acme;

      public class Module extends org.apache.kafka.common.security.plain.PlainLoginModule {}
      """;

  /** Like a cloud's, it finds the credentials by itself, with the help of a second jar. */
  private static final String HANDLER =
      """
      package com.acme;

      import java.util.*;
      import javax.security.auth.callback.*;
      import javax.security.auth.login.AppConfigurationEntry;
      import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

      public class Handler implements AuthenticateCallbackHandler {
        public void configure(Map<String, ?> all, String name, List<AppConfigurationEntry> jaas) {}

        public void handle(Callback[] callbacks) {
          for (var each : callbacks) {
            if (each instanceof NameCallback name) name.setName("app");
            if (each instanceof PasswordCallback secret) secret.setPassword(com.sdk.Vault.read());
          }
        }

        public void close() {}
      }
      """;

  private static final String VAULT =
      """
      package com.sdk;

      public class Vault {
        public static char[] read() { return "madeup".toCharArray(); }
      }
      """;

  final TokenEndpoint tokens = new TokenEndpoint();
  final KafkaBroker kafka;
  private final Path folder;

  LoginBroker(Path folder) throws IOException, GeneralSecurityException {
    this.folder = folder;
    kafka =
        KafkaBroker.begin(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + tokens.url("/keys")),
            """
            sasl.enabled.mechanisms=PLAIN,OAUTHBEARER
            listener.name.login.oauthbearer.sasl.jaas.config=%1$s.OAuthBearerLoginModule required;
            listener.name.login.oauthbearer.sasl.server.callback.handler.class=%1$s.OAuthBearerValidatorCallbackHandler
            sasl.oauthbearer.jwks.endpoint.url=%2$s
            sasl.oauthbearer.expected.audience=kafka
            sasl.oauthbearer.expected.issuer=test
            """
                .formatted("org.apache.kafka.common.security.oauthbearer", tokens.url("/keys")));
    buildJars();
  }

  /** Writes a file of client settings into the folder, beside the vendor's jars. */
  Path file(Login login) throws IOException {
    var lines =
        switch (login) {
          case OAUTH ->
              """
              sasl.mechanism=OAUTHBEARER
              sasl.jaas.config=%1$s.OAuthBearerLoginModule required;
              sasl.login.callback.handler.class=%1$s.OAuthBearerLoginCallbackHandler
              sasl.oauthbearer.token.endpoint.url=%2$s
              sasl.oauthbearer.client.credentials.client.id=app
              sasl.oauthbearer.client.credentials.client.secret=madeup
              """
                  .formatted("org.apache.kafka.common.security.oauthbearer", tokens.url("/token"));
          case VENDOR ->
              """
              inorder.jars=login jars
              sasl.mechanism=PLAIN
              sasl.jaas.config=com.acme.Module required;
              sasl.client.callback.handler.class=com.acme.Handler
              """;
        };
    return Files.writeString(
        folder.resolve(login + ".properties"), "security.protocol=SASL_PLAINTEXT\n" + lines);
  }

  private void buildJars() throws IOException {
    var classes = folder.resolve("classes").toString();
    var client = KafkaProducer.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    run(
        "javac",
        "-d",
        classes,
        "-cp",
        client,
        "--release=25",
        source("Module", MODULE),
        source("Handler", HANDLER),
        source("Vault", VAULT));
    var jars = Files.createDirectory(folder.resolve("login jars"));
    for (var name : List.of("acme", "sdk")) {
      run("jar", "cf", jars.resolve(name + ".jar").toString(), "-C", classes, "com/" + name);
    }
  }

  private String source(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name + ".java"), text).toString();
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  @Override
  public void close() {
    kafka.close();
    tokens.close();
  }
}
