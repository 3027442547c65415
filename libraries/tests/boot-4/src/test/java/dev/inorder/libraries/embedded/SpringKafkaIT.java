package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the code and the properties of spring-kafka.md against a broker. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ExtendWith(OutputCaptureExtension.class)
@Tag("proof")
class SpringKafkaIT extends Applications {
  @AutoClose private static final KafkaBroker BROKER = KafkaBroker.begin();

  @Test
  void manualShowsTheTestedClasses() throws IOException {
    var sources = Path.of("src/test/java/dev/inorder/libraries/embedded");
    var code =
        Files.readString(sources.resolve("ParcelPublisher.java"))
            + Files.readString(sources.resolve("ScanListener.java"));
    assertThat(blocks("java")).hasSize(2).allMatch(code::contains);
  }

  @Test
  void bundleHasNoKafkaClient() {
    assertThat(getClass().getResource("/META-INF/inorder/node/okhttp3/Call.class")).isNotNull();
    assertThat(getClass().getResource("/META-INF/inorder/node/org/apache/kafka/common/Node.class"))
        .isNull();
  }

  @Test
  void eventIsHandledOnlyOnceTheBrokerHasConfirmedItAndItsReplayIsMarked() throws IOException {
    var topic = new ScratchTopic(BROKER, "parcels").create();
    topic.limit(70);
    var context = startWith(ParcelPublisher.class);
    Parcels.append(context, "parcel:1", "sent", "delivered");

    eventually(() ->
        assertThat(database.rows("SELECT error FROM inbox_shop.subscription_event").toString())
            .contains("RecordTooLargeException"));
    assertThat(topic.records()).isEmpty();
    topic.limit(100_000);

    eventually(() ->
        assertThat(topic.records())
            .extracting(each ->
                each.key()
                    + " "
                    + Long.parseLong(ScratchTopic.header(each, "ce_sequence"))
                    + " "
                    + each.value())
            .containsExactly("parcel:1 1 {}", "parcel:1 2 {}"));

    var subscription = context.getBean(EmbeddedNode.class).consumerUrl() + "/subscriptions/kafka";
    eventually(() -> assertThat(send(subscription, "")).contains("\"lag\":0"));
    send(subscription + "/replay", "{'actor':'test','reason':'test','force':true}");

    eventually(() ->
        assertThat(topic.records())
            .extracting(each ->
                ScratchTopic.header(each, "ce_replayedat").replaceAll(".+Z", "replayed ")
                    + ScratchTopic.header(each, "ce_ishistory"))
            .containsExactly("", "", "replayed true", "replayed true"));
  }

  @Test
  void recordIsAppendedOnceDespiteFailuresRepeatsAndLostOffsets(CapturedOutput output)
      throws Exception {
    var topic = new ScratchTopic(BROKER, "scans").create();
    try (var ignored = startWith(ScanListener.class)) {
      database.jdbc().execute("ALTER FUNCTION outbox.append_validated RENAME TO hidden");
      scan("a", "a", "", "b");
      eventually(() -> assertThat(output).contains("Attempt 11 failed at scans-0@0"));
      database.jdbc().execute("ALTER FUNCTION outbox.hidden RENAME TO append_validated");
      awaitEvents("scans:a", "scans:0:2", "scans:b");
    }
    topic.administer(admin -> admin.deleteConsumerGroups(List.of("tracking")).all());
    scan("c");

    startWith(ScanListener.class);

    awaitEvents("scans:a", "scans:0:2", "scans:b", "scans:c");
  }

  private void awaitEvents(String... ids) {
    eventually(() ->
        assertThat(database.rows("SELECT event_id FROM outbox.outbox ORDER BY seq"))
            .containsExactly(ids));
  }

  /** Writes a record for each ID, without the header if that is empty. */
  private static void scan(String... ids) throws Exception {
    try (var producer =
        new KafkaProducer<>(
            Map.<String, Object>of("bootstrap.servers", BROKER.address()),
            new StringSerializer(),
            new StringSerializer())) {
      for (var id : ids) {
        var record = new ProducerRecord<>("scans", 0, "7", "{ \"depot\": 1 }");
        if (!id.isEmpty()) {
          record.headers().add("id", id.getBytes(UTF_8));
        }
        producer.send(record).get();
      }
    }
  }

  private ConfigurableApplicationContext startWith(Class<?> example) throws IOException {
    var properties = String.join("", blocks("properties")).lines().toArray(String[]::new);
    return start(
        new SpringApplicationBuilder(Parcels.class, example).properties(properties),
        database,
        PORTS,
        "--spring.application.name=shop",
        "--spring.kafka.bootstrap-servers=" + BROKER.address());
  }

  private static List<String> blocks(String language) throws IOException {
    var manual = Path.of(System.getProperty("inorder.home"), "docs/develop/spring-kafka.md");
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(manual))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
