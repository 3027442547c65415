package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Void, evict, acknowledge and bulk retry, from the stall to a passing check. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class InterventionsTest extends InProcessStack {
  private static final String DRY_RUN = ",'dry_run':true";

  @Test
  void voidedStepIsSkippedAlsoByRebuiltConsumer() throws Exception {
    register(consumer, DOOR.replace("minimum: 0", "minimum: 5"));
    var relay = startRelay();
    advance("D", "D1", "door.opened", ",\"payload\":{\"n\":1}");
    advance("D", "D2", "door.closed", ",\"payload\":{\"m\":2}");
    awaitJson(producer, "/flows/D/explain", "'action':'void','event_id':'D1'");
    assertThat(post(consumer, "/inbox/D1/void", "{}")).startsWith("400");
    assertThat(act(consumer, "/inbox/D1/void", DRY_RUN)).startsWith("200").contains("state open");
    awaitJson(consumer, "/acts", "'items':[]");
    assertThat(act(consumer, "/inbox/D1/void", "")).startsWith("200");
    assertFirstStepVoided();
    assertThat(act(consumer, "/inbox/D1/void", "")).contains("not_blocked");

    rebuildConsumer(relay);
    assertFirstStepVoided();
  }

  private void assertFirstStepVoided() throws IOException {
    awaitJson(consumer, "/projection/D", "'state':'shut','last_seq':2", "'data':{'m':2}");
    awaitJson(consumer, "/effects?limit=1", "'voided':true");
    awaitJson(consumer, "/inbox/D1", "'voided':true");
    awaitJson(consumer, "/acts", "'act':'void'", "anna", "bad");
    awaitJson(producer, "/flows/D?wait=applied:1", "'applied':2", "'voided':true");
    assertThat(get(producer, "/flows/D?wait=applied:2")).doesNotContain("\"voided\":true");
    assertCheckPasses();
  }

  @Test
  void voidBeforeRegistrationTakesItsTransitionLater() throws Exception {
    startRelay();
    advance("D", "D1", "door.opened", "");
    awaitJson(producer, "/flows/D/explain", "'action':'void'");
    act(consumer, "/inbox/D1/void", "");
    assertCheckPasses();
    register(consumer, DOOR);
    assertCheckPasses();
    advance("D", "D2", "door.closed", "");
    awaitJson(consumer, "/projection/D", "'state':'shut','last_seq':2");
    assertCheckPasses();
  }

  @Test
  void stepThatRestoredConsumerExecutedIsNotShownAsVoided() throws Exception {
    var relay = startRelay();
    advance("D", "D1", "door.opened", "");
    awaitJson(producer, "/flows/D/explain", "'action':'void'");
    act(consumer, "/inbox/D1/void", "");
    awaitJson(producer, "/flows/D", "voided_seqs");

    rebuildConsumer(relay, event("D1", "D", 1, "door.opened", "{}"));
    advance("D", "D2", "door.closed", "");
    awaitJson(producer, "/flows/D", "'applied':2");
    assertThat(get(producer, "/flows/D?wait=applied:1")).doesNotContain("voided");
  }

  @Test
  void builtInFlowContinuesAfterVoidedForeignPayload() throws Exception {
    startRelay();
    postJson(consumer, "/inbox", event("X1", "A", 1, "reserved", "{'amount':-1}"));
    awaitJson(consumer, "/projection/A", "invalid_payload");
    act(consumer, "/inbox/X1/void", "");
    assertCheckPasses();
    var kinds = List.of("reserved", "confirmed", "released");
    for (int seq = 0; seq < kinds.size(); seq++) {
      advance(
          "A",
          "A" + (seq + 1),
          kinds.get(seq),
          ",\"payload\":{\"amount\":3},\"expected_seq\":" + seq);
    }
    awaitJson(producer, "/flows/A/explain", "'action':'acknowledge'");
    act(producer, "/outbox/A1/acknowledge", "");
    awaitJson(consumer, "/projection/A", "'state':'released'");
    assertThat(get(producer, "/flows/A")).doesNotContain("voided");
    assertCheckPasses();
  }

  @Test
  void moreVoidsThanOnePageReachTheProducer() throws Exception {
    var relay = startRelay();
    for (int seq = 1; seq <= 21; seq++) {
      advance("L", "L" + seq, "log.line", "");
    }
    awaitJson(producer, "/flows/L", "'accepted':21");
    shutDown(relay);
    for (int seq = 1; seq <= 21; seq++) {
      post(consumer, "/apply", "{}");
      assertThat(act(consumer, "/inbox/L" + seq + "/void", "")).startsWith("200");
    }
    startRelay();
    assertThat(get(producer, "/flows/L?wait=applied:21"))
        .startsWith("200")
        .contains("[1,2,", ",20,21]");
  }

  @Test
  void evictionLetsTheProducersEventTakeThePlace() throws Exception {
    register(consumer, DOOR);
    postJson(consumer, "/inbox", event("X1", "D", 1, "door.closed", "{}"));
    postJson(consumer, "/inbox", event("E1", "elsewhere", 2, "door.closed", "{}"));
    startRelay();
    advance("D", "D1", "door.opened", "");
    advance("E", "E1", "door.opened", "");
    awaitJson(producer, "/flows/D/explain", "'action':'evict'", "sequence_conflict");
    awaitJson(producer, "/flows/E/explain", "'action':'evict','event_id':'E1'");
    assertThat(act(producer, "/outbox/D1/acknowledge", "")).contains("rival_not_applied");
    assertThat(act(consumer, "/inbox/X1/evict", DRY_RUN)).startsWith("200");
    awaitJson(consumer, "/evicted", "'items':[]");

    act(consumer, "/inbox/E1/evict", "");
    act(consumer, "/inbox/X1/evict", "");
    awaitJson(
        consumer, "/overview", "'accepted':2,'applied':2,'to_apply':0", "'gap':0,'blocked':0");
    awaitJson(producer, "/overview?show=attention", "'items':[]");
    awaitJson(consumer, "/evicted?flow_id=D", "door.closed", "'state':'blocked'");
    assertThat(act(consumer, "/inbox/D1/evict", "")).contains("already_applied");
    assertCheckPasses();
  }

  @Test
  void acknowledgedEventStaysUnacceptedUntilItsRivalIsLost() throws Exception {
    register(consumer, DOOR);
    postJson(consumer, "/inbox", event("X1", "D", 1, "door.opened", "{}"));
    var relay = startRelay();
    advance("D", "D1", "door.opened", "");
    awaitJson(producer, "/flows/D/explain", "'action':'acknowledge','event_id':'D1'");
    assertThat(act(producer, "/outbox/D1/acknowledge", DRY_RUN)).startsWith("200");
    assertThat(act(producer, "/outbox/D1/acknowledge", "")).startsWith("200");
    awaitJson(producer, "/flows/D", "'committed':1,'accepted':0,'applied':0");
    advance("D", "D2", "door.closed", "");
    awaitJson(producer, "/flows/D", "'applied':2", "'acknowledged_seqs':[1]");
    assertThat(get(producer, "/flows/D?wait=accepted:1"))
        .startsWith("202")
        .contains("\"acknowledged\":true");
    assertThat(act(producer, "/outbox/D1/redeliver", ""))
        .contains("\"accepted\":false", "acknowledged");
    awaitJson(producer, "/overview?show=attention", "'items':[]", "'to_send':0");
    awaitJson(producer, "/acts", "'act':'acknowledge'");
    assertCheckPasses();

    rebuildConsumer(relay);
    awaitJson(consumer, "/effects", "D1", "D2");
    assertCheckPasses();
  }

  @Test
  void bulkRetryReleasesOnlyMatchingEvents() throws Exception {
    for (var flow : List.of("eu:1", "eu:2", "eu:3", "us:1")) {
      advance(flow, flow, flow.equals("eu:3") ? "log.line" : "door.opened", "");
      postJson(
          producer,
          "/outbox/receipts",
          "{'receipts':[{'event_id':'%s','result':'%s'}]}"
              .formatted(flow, flow.equals("eu:2") ? "id_conflict" : "invalid_event"));
    }
    assertThat(act(producer, "/outbox/redeliver", DRY_RUN + ",'after':'eu:2'"))
        .contains("eu:3", "us:1")
        .doesNotContain("eu:2");
    assertThat(act(producer, "/outbox/redeliver", ",'filter':{'typo':'x'}"))
        .startsWith("400")
        .contains("/filter/typo");
    act(
        producer,
        "/outbox/redeliver",
        ",'filter':{'reason':'invalid_event','type':'door','starts_with':'eu:'}");
    startRelay();
    awaitJson(producer, "/outbox/eu:1", "'accepted':true");
    assertThat(flows(producer, "/outbox?delivery=quarantined"))
        .containsExactly("eu:2", "eu:3", "us:1");
  }

  private void rebuildConsumer(Served relay, String... applied) {
    shutDown(relay);
    shutDown(consumer);
    settings.put(
        "CONSUMER_DB",
        engine == Engine.POSTGRES
            ? PostgresServer.newPlace()
            : folder.resolve("rebuilt").toString());
    consumer = keep(Served.consumer(folder, 1000, settings));
    register(consumer, DOOR);
    Stream.of(applied).forEach(event -> postJson(consumer, "/inbox", event));
    post(consumer, "/apply", "{}");
    startRelay();
  }
}
