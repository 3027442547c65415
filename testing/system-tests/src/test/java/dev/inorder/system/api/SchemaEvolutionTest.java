package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes to the schemas of a type that has events. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class SchemaEvolutionTest extends InProcessStack {
  private static final String NOTE = "type: note\nevents: { left: { 1: { properties: { %s } } } }";

  @Test
  void addedPropertyIsEnforcedAndTheOldDefinitionStillRegisters() {
    leaveNote("{\"by\":\"Ann\"}");
    for (var service : List.of(producer, consumer)) {
      assertThat(putNote(service, "by: { type: string }")).contains("\"updated\"");
      assertThat(putNote(service, "")).contains("\"subset\"");
    }
    assertThat(advance("N", "2", "note.left", ",\"payload\":{\"by\":1}")).startsWith("400");
    assertThat(advance("N", "2", "note.left", "")).startsWith("201");
    awaitText(consumer, "/projection/N", "\"last_seq\":2");
  }

  @Test
  void addedPropertyThatAStoredEventViolatesCanBeCorrectedAtBothServices() {
    leaveNote("{\"by\":null}");
    assertThat(putNote(producer, "by: { type: string }"))
        .startsWith("409")
        .contains("event 1 of flow N", "/payload/by");
    assertThat(putNote(consumer, "by: { type: string }")).contains("\"unchanged\"", "is kept");
    for (var service : List.of(producer, consumer)) {
      assertThat(putNote(service, "by: { type: string, nullable: true }")).contains("\"updated\"");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ type: object }", "{ items: { type: string } }"})
  void typeStoredWithTheMergeKeyAsANameStillStarts(String merged) throws IOException {
    putNote(producer, "'<<': " + merged);
    assertThat(advance("N", "1", "note.left", "")).startsWith("201");
    var file = Files.writeString(folder.resolve("note.yaml"), NOTE.formatted("<<: " + merged));
    running.remove(producer);
    producer.close();

    producer = keep(Served.producer(folder, 1000, settings));

    assertThat(advance("N", "2", "note.left", ",\"payload\":{\"items\":1}")).startsWith("201");
    running.remove(producer);
    producer.close();
    Files.writeString(file, NOTE.formatted("<<: { type: object }").replace("note", "fresh"));
    assertThatThrownBy(() -> Served.producer(folder, 1000, settings))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContaining("note.yaml:2");
  }

  private void leaveNote(String payload) {
    putNote(producer, "");
    putNote(consumer, "");
    keep(Served.relay(producer.port(), consumer.port()));
    assertThat(advance("N", "1", "note.left", ",\"payload\":" + payload)).startsWith("201");
    awaitText(consumer, "/projection/N", "\"last_seq\":1");
  }

  private String putNote(Served service, String properties) {
    return send(service, "PUT /flow-types/note", NOTE.formatted(properties), "Accept", JSON);
  }
}
