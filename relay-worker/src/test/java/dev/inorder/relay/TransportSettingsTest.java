package dev.inorder.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kafka.Brokers;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.relay.transport.kafka.Topic;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransportSettingsTest {

  @Test
  void eventsGoStraightToTheConsumerUnlessATransportIsNamed() {
    assertThat(RelaySettings.topic(new Settings(Map.of("RELAY_KAFKA", "kafka:9092")))).isEmpty();
  }

  @Test
  void aTopicNeedsABroker() {
    assertThatThrownBy(() -> RelaySettings.topic(new Settings(Map.of("RELAY_TRANSPORT", "kafka"))))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessage(
            "RELAY_KAFKA is \"\"; it must be a comma-separated list of host:port, because RELAY_TRANSPORT is kafka");
  }

  @ParameterizedTest
  @CsvSource({"RELAY_ROAD", "RELAY_TRANSPROT", "relay_transport"})
  void transportUnderAnotherNameIsRefusedInsteadOfRunningHttp(String name) {
    var settings = new Settings(Map.of(name, "kafka", "RELAY_KAFKA", "kafka:9092"));
    assertThatThrownBy(() -> RelaySettings.from(settings))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageStartingWith(name + " is not a setting; did you mean RELAY_TRANSPORT?");
  }

  @Test
  void kafkasClientIsToldWhatAFileSays(@TempDir Path folder) throws IOException {
    var settings = settings(folder, "security.protocol=SSL\n# a comment\n");
    assertThat(RelaySettings.topic(settings))
        .contains(new Topic(new Brokers("a:1,b:2", Map.of("security.protocol", "SSL")), "inorder"));
  }

  @Test
  void whatAnEventsSafetyRestsOnCannotBeSet(@TempDir Path folder) throws IOException {
    var settings = settings(folder, "acks=0");
    assertThatThrownBy(() -> RelaySettings.topic(settings))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageStartingWith("RELAY_KAFKA_PROPERTIES is ")
        .hasMessageEndingWith("which sets acks; remove it, because the relay sets it");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          compression.type=lz4 | use gzip or none
          compression.type=snappy | use gzip or none
          compression.type=zstd | use gzip or none
          retries=0 | retries
          max.in.flight.requests.per.connection=6 | max.in.flight
          group.protocol=consumer~session.timeout.ms=9000 | session.timeout.ms
          SECURITY_PROTOCOL=SSL | misspells security.protocol
          securty.protocol=SASL_SSL | misspells security.protocol
          export security.protocol=SSL | misspells security.protocol
          security.protocol=SSL ssl.key.password=madeup | security.protocol
          linger.ms=https://app:madeup@localhost | linger.ms
          security.protocol=SASL_SSL~sasl.jaas.config=M required password=a madeup; | sasl.jaas.config
          """)
  void unusableSettingIsRefusedWithoutItsSecret(String lines, String cause, @TempDir Path folder)
      throws IOException {
    var settings = settings(folder, lines.replace('~', '\n'));
    assertThatThrownBy(() -> RelaySettings.topic(settings))
        .isInstanceOf(SettingsInvalid.class)
        .message()
        .contains(cause)
        .doesNotContain("madeup")
        .hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"UTF-16", "ISO-8859-1"})
  void valueThatIsNotUtf8IsRefused(Charset charset, @TempDir Path folder) throws IOException {
    var settings = settings(folder, "");
    Files.writeString(folder.resolve("client.properties"), "client.id=café\n", charset);
    assertThatThrownBy(() -> RelaySettings.topic(settings))
        .hasMessageEndingWith("is not valid UTF-8; save the file as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, \uFEFF", "ISO-8859-1, ''"})
  void fileIsReadAsEditorsSaveIt(Charset charset, String bom, @TempDir Path folder)
      throws IOException {
    var settings = settings(folder, "");
    Files.writeString(
        folder.resolve("client.properties"),
        bom + "group.protocol = consumer \r\n# café\r\nacks=all\r\n",
        charset);
    assertThat(RelaySettings.topic(settings).orElseThrow().brokers().client())
        .isEqualTo(Map.of("group.protocol", "consumer", "acks", "all"));
  }

  private static Settings settings(Path folder, String client) throws IOException {
    var file = Files.writeString(folder.resolve("client.properties"), client);
    return new Settings(
        Map.of(
            "RELAY_TRANSPORT",
            "kafka",
            "RELAY_KAFKA",
            "a:1,b:2",
            "RELAY_KAFKA_PROPERTIES",
            file.toString()));
  }
}
