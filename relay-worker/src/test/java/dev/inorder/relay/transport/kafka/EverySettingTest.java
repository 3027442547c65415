package dev.inorder.relay.transport.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Classifies every setting of Kafka's clients by whether it can change, drop, reroute or reorder a
 * record. If an upgrade brings one that can, rule it out in {@code KafkaProperties}, or in {@code
 * Topic} and the consumer's {@code KafkaDestination}.
 */
class EverySettingTest {
  /** Each with a harmful value. */
  private static final List<String> REFUSED =
      words(
          """
          acks=1 enable.idempotence=false transactional.id=a bootstrap.servers=b:2
          interceptor.classes=a.B key.serializer=a.B value.serializer=a.B
          serializer.encoding=UTF-16 key.serializer.encoding=UTF-16
          value.serializer.encoding=US-ASCII
          enable.auto.commit=true auto.offset.reset=latest
          key.deserializer=a.B value.deserializer=a.B deserializer.encoding=UTF-16
          key.deserializer.encoding=UTF-16 value.deserializer.encoding=ISO-8859-1
          """);

  /** The consumer refuses the partitioner's, because its readers rely on the order. */
  private static final List<String> IGNORED =
      words(
          """
          partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner
          partitioner.ignore.keys=true check.crcs=false bootstrap.controllers=b:2
          """);

  private static final List<String> HARMLESS =
      words(
          // Idempotence keeps the order and rules out retries=0. The consumer allows one request.
          "max.in.flight.requests.per.connection retries",
          // Every record has a key, and these only place records without one.
          """
          partitioner.adaptive.partitioning.enable partitioner.availability.timeout.ms
          partitioner.rack.aware
          """,
          // These need a transactional.id, a share group or automatic commits.
          """
          transaction.timeout.ms transaction.two.phase.commit.enable isolation.level
          internal.throw.on.fetch.stable.offset.unsupported share.acknowledgement.mode
          share.acquire.mode auto.commit.interval.ms
          """,
          // Readers get the same bytes.
          "compression.type compression.gzip.level compression.lz4.level compression.zstd.level",
          // A write that exceeds a size or a time fails, and Inorder repeats it.
          """
          batch.size buffer.memory buffer.memory.allocation.strategy linger.ms max.request.size
          max.block.ms delivery.timeout.ms request.timeout.ms default.api.timeout.ms
          retry.backoff.ms retry.backoff.max.ms
          """,
          // These decide which relay reads, and when. An event is resent until the inbox has it.
          """
          group.id group.instance.id group.protocol group.remote.assignor
          partition.assignment.strategy heartbeat.interval.ms session.timeout.ms
          max.poll.interval.ms max.poll.records fetch.max.bytes fetch.min.bytes fetch.max.wait.ms
          max.partition.fetch.bytes allow.auto.create.topics exclude.internal.topics
          """,
          // Providers supply values, and a fixed setting is compared before they do.
          "config.providers",
          // Connections, metadata and metrics.
          """
          bootstrap.resolve.timeout.ms client.dns.lookup client.id client.rack
          connections.max.idle.ms receive.buffer.bytes send.buffer.bytes reconnect.backoff.ms
          reconnect.backoff.max.ms socket.connection.setup.timeout.ms
          socket.connection.setup.timeout.max.ms metadata.cluster.check.enable metadata.max.age.ms
          metadata.max.idle.ms metadata.recovery.strategy metadata.recovery.rebootstrap.trigger.ms
          enable.metrics.push metric.reporters metrics.num.samples metrics.recording.level
          metrics.sample.window.ms security.protocol security.providers
          """,
          // TLS and logins see connections, and never records.
          prefixed(
              "ssl.",
              """
              cipher.suites enabled.protocols endpoint.identification.algorithm engine.factory.class
              key.password keymanager.algorithm keystore.certificate.chain keystore.key
              keystore.location keystore.password keystore.type protocol provider
              secure.random.implementation trustmanager.algorithm truststore.certificates
              truststore.location truststore.password truststore.type
              """),
          prefixed(
              "sasl.",
              """
              mechanism jaas.config client.callback.handler.class kerberos.kinit.cmd
              kerberos.min.time.before.relogin kerberos.service.name kerberos.ticket.renew.jitter
              kerberos.ticket.renew.window.factor login.callback.handler.class login.class
              login.connect.timeout.ms login.read.timeout.ms login.refresh.buffer.seconds
              login.refresh.min.period.seconds login.refresh.window.factor
              login.refresh.window.jitter login.retry.backoff.max.ms login.retry.backoff.ms
              """),
          // One that names a URL or a file may also need a line in OAuthLogin.allow.
          prefixed(
              "sasl.oauthbearer.",
              """
              allow.unverified.audience allow.unverified.issuer assertion.algorithm
              assertion.claim.aud assertion.claim.exp.seconds assertion.claim.iss
              assertion.claim.jti.include assertion.claim.nbf.seconds assertion.claim.sub
              assertion.file assertion.private.key.file assertion.private.key.passphrase
              assertion.template.file client.credentials.client.id client.credentials.client.secret
              clock.skew.seconds expected.audience expected.issuer header.urlencode
              jwks.endpoint.refresh.ms jwks.endpoint.retry.backoff.max.ms
              jwks.endpoint.retry.backoff.ms jwks.endpoint.url jwt.retriever.class
              jwt.validator.class scope scope.claim.name sub.claim.name token.endpoint.url
              """));

  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();

  @Test
  void everySettingOfKafkasClientsIsClassified() {
    var names = readBySerialisers();
    names.addAll(ProducerConfig.configNames());
    names.addAll(ConsumerConfig.configNames());
    names.addAll(AdminClientConfig.configNames());

    assertThat(Stream.of(REFUSED, IGNORED, HARMLESS).flatMap(List::stream).map(this::name))
        .containsExactlyInAnyOrderElementsOf(names);
  }

  @ParameterizedTest
  @FieldSource("REFUSED")
  void harmfulSettingIsRefused(String line) {
    assertThatThrownBy(() -> read(line)).hasMessageContaining("sets " + name(line) + "; remove it");
  }

  @ParameterizedTest
  @FieldSource("IGNORED")
  void ignoredSettingReachesNoClient(String line) throws IOException {
    assertThat(read(line).brokers().client()).isEmpty();
    assertThat(warnings).singleElement().asString().contains(name(line));
  }

  @Test
  void defaultOfAnIgnoredSettingGetsNoWarning() throws IOException {
    read("check.crcs=true\npartitioner.ignore.keys=false");
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "heartbeat.interval.ms=10000, below session.timeout.ms (10000)",
    "group.id=, empty group.id",
    "partition.assignment.strategy=range, partition.assignment.strategy that cannot be found",
    "max.poll.records=\"5\", quotes around the value of max.poll.records"
  })
  void readerThatCouldNotBeOpenedIsRefused(String line, String cause) {
    assertThatThrownBy(() -> read(line)).hasMessageContaining(cause);
  }

  /** These are in no {@code ConfigDef}, so this records what the serialisers ask for. */
  private static Set<String> readBySerialisers() {
    Set<String> names = new HashSet<>();
    var recorder =
        new AbstractMap<String, Object>() {
          @Override
          public @Nullable Object get(Object name) {
            names.add(name.toString());
            return null;
          }

          @Override
          public Set<Entry<String, Object>> entrySet() {
            throw new AssertionError("a serialiser reads its settings in a new way");
          }
        };
    for (boolean isKey : List.of(true, false)) {
      new StringSerializer().configure(recorder, isKey);
      new StringDeserializer().configure(recorder, isKey);
    }
    return names;
  }

  private Topic read(String lines) throws IOException {
    var file = Files.writeString(folder.resolve("kafka.properties"), lines);
    return Topic.from(
        "a:1", "t", new Settings(Map.of("RELAY_KAFKA_PROPERTIES", file.toString()), warnings::add));
  }

  private String name(String line) {
    return line.split("=", 2)[0];
  }

  private static String prefixed(String prefix, String names) {
    return names.replaceAll("\\S+", prefix + "$0");
  }

  private static List<String> words(String... texts) {
    return List.of(String.join(" ", texts).strip().split("\\s+"));
  }
}
