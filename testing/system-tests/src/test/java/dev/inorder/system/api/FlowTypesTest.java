package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.check.LedgerCheck;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.Engine;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Flow types over HTTP, with the three services in this process. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class FlowTypesTest extends InProcessStack {
  @Test
  void wideIdsAndExactDataReachTheProjection() throws Exception {
    register(consumer, DOOR);
    keep(Served.relay(producer.port(), consumer.port()));
    var ids =
        List.of(
            "%2B+ &#?",
            "../../x",
            "a\\\"';b",
            "ann@example.com",
            "auth0|x",
            "eu/42",
            "\u2028",
            "订单-7",
            "～",
            "😀".repeat(255));
    for (var id : ids) {
      var path = new FlowId(id).encoded();
      var event =
          "{\"event_id\":%s,\"kind\":\"door.opened\",\"payload\":{\"z\":[\"\\u0000\"],\"n\":12.50}}"
              .formatted(JsonNodeFactory.instance.textNode(id));
      assertThat(post(producer, "/flows/" + path + "/advance?wait=applied&timeout_ms=30000", event))
          .startsWith("201");
      assertThat(get(consumer, "/projection/" + path))
          .contains("\"type\":\"door\",\"data\":{\"n\":12.50,\"z\":[\"\\u0000\"]}");
      assertThat(flows(consumer, "/projection?type=door&flow_id=" + path)).containsExactly(id);
      assertThat(get(producer, "/outbox/" + path)).contains("\"accepted\":true");
    }
    advance("L", "L1", "log.Any.Name", "");
    assertThat(flows(consumer, "/projection?type=door&state=open")).isEqualTo(ids);
    assertThat(flows(producer, "/flows?type=door")).isEqualTo(ids);
    assertThat(flows(producer, "/overview?type=door")).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(flows(producer, "/flows?type=log&state=open")).containsExactly("L");
    assertThat(check()).isEmpty();
    var url = settings.getOrDefault("CONSUMER_DB", "");
    try (var connection =
            DriverManager.getConnection(engine == Engine.POSTGRES ? url : "jdbc:sqlite:" + url);
        var statement = connection.createStatement()) {
      statement.execute(
          "UPDATE projection_data SET data = replace(data, '12.50', '12.5') WHERE flow_id = 'eu/42'");
    }
    assertThat(check())
        .singleElement()
        .asString()
        .contains("projection does not match effects: eu/42");
  }

  @Test
  void producerRefusesWithTheCauseAndRecognisesRetries() {
    assertThat(advance("D", "1", "opened", "")).startsWith("400").contains("put its name first");
    assertThat(advance("D", "1", "none.x", ""))
        .startsWith("400")
        .contains("unknown flow type none");
    assertThat(advance("D", "1", "door.opened", ",\"payload\":{\"n\":-1}"))
        .startsWith("400")
        .contains("\"/payload/n\"");
    assertThat(advance("D", "1", "door.opened", ",\"schema\":2"))
        .startsWith("400")
        .contains("\"/schema\"");
    assertThat(advance("D", "1", "door.closed", ""))
        .startsWith("422")
        .contains("\"from\":\"shut\",\"legal\":[\"door.opened\"]");
    assertThat(get(producer, "/flows/D")).startsWith("404");
    assertThat(advance("D", "1", "door.opened", "")).startsWith("201");
    assertThat(advance("D", "2", "log.x", "")).startsWith("422").contains("log:42");
    assertThat(advance("D", "2", "reserved", ",\"expected_seq\":1,\"payload\":{\"amount\":1}"))
        .startsWith("422");
    assertThat(advance("D", "2", "door.closed", ",\"expected_seq\":0")).startsWith("412");
    assertThat(advance("D", "2", "door.closed", "")).startsWith("201");
    assertThat(advance("D", "3", "door.opened", "")).startsWith("201");
    assertThat(advance("D", "2", "door.closed", "")).startsWith("200").contains("\"seq\":2}");
    assertThat(advance("D", "2", "door.closed", ",\"expected_seq\":3")).startsWith("409");
    assertThat(advance("E", "2", "door.closed", "")).startsWith("409");
  }

  @Test
  void blockedFlowResumesWhenTheDefinitionArrives() {
    keep(Served.relay(producer.port(), consumer.port()));
    register(producer, NEWER);
    advance("D", "1", "door.opened", ",\"schema\":2");
    awaitText(producer, "/flows/D/explain", "unknown_kind", "PUT /flow-types/door");
    register(consumer, DOOR);
    awaitText(consumer, "/projection/D", "unsupported_schema", "\"shut\"");
    assertThat(get(consumer, "/schemas")).doesNotContain("\"blocked_flows\":1");
    register(consumer, NEWER);
    awaitText(producer, "/flows/D/explain", "door.closed", "door.slammed");
  }

  @Test
  void typeChangesFreelyUntilItsFirstEventOnAnyInstance() throws IOException {
    var other =
        engine == Engine.POSTGRES ? keep(Served.producer(folder, 1000, settings)) : producer;
    var five = ",\"payload\":{\"n\":5}";
    assertThat(advance("D", "1", "door.closed", "")).startsWith("422");
    var stricter = DOOR.replace("minimum: 0", "minimum: 9");
    assertThat(register(other, stricter)).contains("updated");
    assertThat(advance("D", "1", "door.opened", five)).startsWith("400");
    assertThat(register(other, NEWER)).contains("updated");
    assertThat(advance("D", "1", "door.opened", five + ",\"schema\":2")).startsWith("201");
    assertThat(register(other, stricter)).startsWith("409").contains("schema 1 of event opened");
    assertThat(register(other, DOOR)).startsWith("200").contains("\"subset\"");

    running.remove(producer);
    producer.close();
    Files.writeString(folder.resolve("door.yaml"), stricter);
    assertThatThrownBy(() -> Served.producer(folder, 1000, settings))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContainingAll("door.yaml", "only additions");
    Files.writeString(folder.resolve("door.yaml"), DOOR);
    producer = keep(Served.producer(folder, 1000, settings));
    assertThat(advance("D", "2", "door.slammed", "")).startsWith("201");
  }

  @Test
  void firstSchemaMayReachTheConsumerAfterItsEvents() {
    var checked = "type: door\nevents: { knocked: { 1: {} } }";
    register(consumer, "type: door");
    register(producer, checked);
    keep(Served.relay(producer.port(), consumer.port()));
    advance("D", "1", "door.knocked", "");
    advance("D", "2", "door.rang", "");
    awaitText(consumer, "/projection/D", "\"last_seq\":2");
    assertThat(register(consumer, checked))
        .startsWith("200")
        .contains("only the producer enforces the schemas");
    assertThat(register(producer, checked.replace("{ knocked", "{ rang: { 1: {} }, knocked")))
        .startsWith("409")
        .contains("rang gets its first schema");
    assertThat(check()).isEmpty();
  }

  @Test
  void largeEventsPassAloneInBatchesAndAsLines() {
    var large =
        "{\"flow_id\":\"L\",\"event_id\":\"%s\",\"kind\":\"%s\",\"payload\":{\"a\":\""
            + "x".repeat(262_000)
            + "\"}}";
    var lines =
        String.join(
            "\n",
            large.formatted(1, "log.x"),
            large.formatted(2, "log.x"),
            large.formatted(3, "reserved"));
    assertThat(
            send(producer, "POST /flows/advance", lines, "Content-Type", "application/x-ndjson")
                .lines()
                .map(line -> line.replaceAll(".*\"status\":(\\d+).*", "$1")))
        .containsExactly("201", "201", "413");
    assertThat(
            post(
                producer, "/flows/advance", "{\"advances\":[" + large.formatted(3, "log.x") + "]}"))
        .endsWith("201}]}");
    assertThat(advance("L", "4", "log.x", " ".repeat(1_000_000))).startsWith("201");
    assertThat(advance("L", "5", "reserved", " ".repeat(66_000))).startsWith("413");
    assertThat(advance("L", "5", "log.x", ",\"payload\":{\"a\":\"" + "x".repeat(262_100) + "\"}"))
        .startsWith("400")
        .contains("256 KiB");
    var expanding =
        "{\"flow_id\":\"L\",\"event_id\":\"5\",\"kind\":\"log.x\",\"payload\":{\"a\":["
            + "1e399,".repeat(600)
            + "0]}}";
    assertThat(
            post(
                producer,
                "/flows/advance",
                "{\"advances\":" + Collections.nCopies(100, expanding) + "}"))
        .startsWith("413")
        .contains("16777216");
    assertThat(get(producer, "/flows/L")).contains("\"committed\":4");
  }

  @Test
  void secondSourceSharesTypesAndCarriesOnAfterItsDataOverflows() {
    register(consumer, DOOR);
    var second = "22222222-2222-2222-2222-222222222222";
    for (var source : List.of(second.replace('2', '1'), second)) {
      send(consumer, "PUT /sources/" + source, "", "Accept", JSON);
    }
    for (int seq = 1; seq <= 6; seq++) {
      assertThat(
              send(
                  consumer,
                  "POST /inbox?source=" + second,
                  "{\"%d\":\"%s\"}".formatted(seq, "x".repeat(250_000)),
                  "ce-specversion",
                  "1.0",
                  "ce-id",
                  "e" + seq,
                  "ce-source",
                  "/flows/D",
                  "ce-sequence",
                  "" + seq,
                  "ce-subject",
                  "any",
                  "ce-type",
                  seq % 2 == 1 ? "door.opened" : "door.closed"))
          .startsWith("202");
    }
    awaitText(
        consumer, "/projection/D?source=" + second, "\"last_seq\":6", "data_error", "1048576");
    assertThat(register(consumer, "type: door")).startsWith("409");
    assertThat(get(consumer, "/flow-types/door")).contains("shut");
  }

  private List<String> check() {
    var all = new Settings(settings);
    return LedgerCheck.of(
            Storage.of(all, "PRODUCER_DB", ""), Storage.of(all, "CONSUMER_DB", ""), List.of())
        .faults()
        .stream()
        .map(fault -> fault.line())
        .toList();
  }
}
