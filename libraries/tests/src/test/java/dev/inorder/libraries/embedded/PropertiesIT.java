package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.FreePort;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PropertiesIT extends Applications {
  @Test
  void tokensThatYamlTakesForNumbersAreUsedAsWritten() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("tokens.yaml"),
            """
            secret: 0012345670123456
            inorder.tokens: { read: [&first 1234567890123456e12, 0x1234567890abcdef, "${secret}"] }
            """);

    var context = start(database, PORTS, "--spring.config.additional-location=file:" + file);

    var url = context.getBean(EmbeddedNode.class).producerUrl().resolve("/epoch").toURL();
    for (var token : List.of("1234567890123456e12", "0x1234567890abcdef", "0012345670123456")) {
      var request = (HttpURLConnection) url.openConnection();
      request.setRequestProperty("Authorization", "Bearer " + token);
      assertThat(request.getResponseCode()).as(token).isEqualTo(200);
    }
  }

  @Test
  void variablesOverrideKeysWithDashesAndReplaceLists() throws IOException {
    var token = Files.writeString(folder.resolve("token"), TOKEN).toString();
    var environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .replace(
            "systemEnvironment",
            new SystemEnvironmentPropertySource(
                "systemEnvironment",
                Map.of(
                    "INORDER_UPSTREAMS_BIGDEPOT_TOKEN_FILE", token,
                    "INORDER_SUBSCRIPTIONS_AUDIT_KINDS_0", "parcel.lost",
                    "INORDER_TOKEN", "for the command line",
                    "INORDER_TLS_AUTHORITIES", "for the command line")));
    var application =
        new SpringApplicationBuilder(Parcels.class)
            .environment(environment)
            .properties(
                "inorder.retention=false",
                "inorder.upstreams.big-depot.url=http://127.0.0.1:" + FreePort.find(),
                "inorder.upstreams.big-depot.from=now",
                "inorder.subscriptions.audit.kinds[0]=parcel.sent",
                "inorder.subscriptions.audit.kinds[1]=parcel.scanned");

    var context = start(application, database, PORTS);
    var node = context.getBean(EmbeddedNode.class);

    assertThat(get(node.consumerUrl().resolve("/subscriptions/audit")))
        .contains("\"kinds\":[\"parcel.lost\"]");
    eventually(() -> assertThat(health(context)).startsWith("UP").contains("upstream big-depot="));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          inorder.upstream.depot.url=x | inorder.upstream is not a key; did you mean upstreams?
          inorder.upstreams.depot.url=8081 | inorder.upstreams.depot.from
          inorder.kafka=127.0.0.1:1 | inorder.kafka is only for a separate node
          inorder.subscriptions.events.kafka.topic=t | with its own KafkaTemplate
          inorder.host=0.0.0.0 | no tokens are configured
          inorder.database=data | inorder.database must be a PostgreSQL URL
          inorder.retention=${MISSING} | MISSING
          inorder.embedded.feed-path=/feed | would make /feed public
          inorder.embedded.admin-path=/admin | would make /admin public
          inorder.embedded.feed-path=/ | must be a path such as /inorder/feed
          inorder.flows=classpath:missing | inorder.flows is classpath:missing, which does not exist
          """)
  void faultyPropertyStopsTheStart(String property, String message) {
    assertThatThrownBy(() -> start(database, "--" + property))
        .rootCause()
        .hasMessageContaining(message);
  }
}
