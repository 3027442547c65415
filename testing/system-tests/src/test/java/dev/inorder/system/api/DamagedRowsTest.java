package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A damaged row affects its own flow only, and can be restored. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class DamagedRowsTest extends InProcessStack {
  @Test
  void damagedOutboxBodyStallsOneFlowUntilRepaired() throws Exception {
    register(consumer, DOOR);
    advance("A", "A1", "door.opened", "");
    advance("B", "B1", "door.opened", "");
    damage(jdbcUrl("PRODUCER_DB"), "outbox", "A1");
    update(jdbcUrl("PRODUCER_DB"), "UPDATE outbox SET traceparent = 'x'");
    startRelay();
    awaitJson(producer, "/flows/B", "'applied':1");
    awaitJson(producer, "/outbox", "'damaged':true", "quarantined", "B1");
    update(jdbcUrl("PRODUCER_DB"), "UPDATE quarantine SET since = 'x', reason = 'y'");
    awaitJson(producer, "/overview", "'action':'repair'");
    assertThat(
            postJson(
                producer,
                "/flows/advance",
                "{'advances':[{'flow_id':'A','event_id':'A1','kind':'door.opened'},{'flow_id':'C','event_id':'C1','kind':'door.opened'}]}"))
        .contains("damaged_event", "\"status\":201");

    assertThat(
            act(
                producer,
                "/outbox/A1/repair",
                ",'event':" + event("A1", "A", 1, "door.opened", "{'n':1}")))
        .contains("wrong_event");
    assertThat(
            act(
                producer,
                "/outbox/A1/repair",
                ",'event':" + event("A1", "A", 1, "door.opened", "{}")))
        .contains("matches");
    awaitJson(producer, "/flows/A", "'applied':1");
    assertCheckPasses();
  }

  @Test
  void outboxBodyThatMakesItsBatchUnreadableIsQuarantinedAlone() throws Exception {
    register(consumer, DOOR);
    advance("A", "A1", "door.opened", "");
    advance("B", "B1", "door.opened", "");
    update(
        jdbcUrl("PRODUCER_DB"),
        "UPDATE outbox SET body = replace(body, '{}', '{\"\\ud800\":1}') WHERE event_id = 'A1'");
    startRelay();

    awaitJson(producer, "/flows/B", "'applied':1");
    awaitJson(producer, "/outbox", "'damaged':true", "quarantined", "invalid_event");
  }

  @Test
  void lostOutboxBodyIsAcknowledgedAfterStandIn() throws Exception {
    register(consumer, DOOR);
    advance("A", "A1", "door.opened", "");
    advance("A", "A2", "door.closed", "");
    damage(jdbcUrl("PRODUCER_DB"), "outbox", "A1");
    postJson(consumer, "/inbox", event("X1", "A", 1, "door.opened", "{}"));
    startRelay();
    await()
        .untilAsserted(
            () -> assertThat(act(producer, "/outbox/A1/acknowledge", "")).startsWith("200"));
    awaitJson(producer, "/flows/A", "'applied':2");
    assertCheckPasses();
  }

  @Test
  void damagedInboxBodyIsReplacedWithoutSecondEffect() throws Exception {
    startRelay();
    advance("A", "A1", "door.opened", "");
    advance("B", "B1", "door.opened", "");
    awaitJson(producer, "/overview", "'blocked':2", "'to_send':0");
    damage(jdbcUrl("CONSUMER_DB"), "inbox", "A1");
    register(consumer, DOOR);
    assertThat(post(consumer, "/apply", "{}")).startsWith("200").contains("damaged");
    damage(jdbcUrl("CONSUMER_DB"), "inbox", "B1");
    awaitJson(consumer, "/inbox", "'damaged':true");
    awaitJson(consumer, "/projection", "'reason':'damaged'", "'state':'open'");
    awaitJson(producer, "/flows/A/explain", "'action':'evict','event_id':'A1'");

    for (var event : List.of("A1", "B1")) {
      assertThat(act(consumer, "/inbox/" + event + "/evict", "")).startsWith("200");
      awaitJson(consumer, "/inbox/" + event, "door.opened", "'state':'applied'");
    }
    assertThat(flows(consumer, "/effects")).containsExactly("B", "A");
    assertCheckPasses();
  }

  @Test
  void damagedMergedDataDoesNotStallItsFlow() throws Exception {
    register(consumer, DOOR);
    postJson(consumer, "/inbox", event("A1", "A", 1, "door.opened", "{'n':1}"));
    post(consumer, "/apply", "{}");
    update(jdbcUrl("CONSUMER_DB"), "UPDATE projection_data SET data = substr(data, 1, 3)");
    postJson(consumer, "/inbox", event("A2", "A", 2, "door.closed", "{}"));
    awaitJson(consumer, "/projection", "'last_seq':2", "data_error");
  }

  @Test
  void damagedHistoryOrKindDoesNotStopProgressOfOtherFlows() throws Exception {
    register(consumer, DOOR);
    advance("A", "A1", "door.opened", "");
    postJson(consumer, "/inbox", event("A1", "A", 1, "door.opened", "{}"));
    post(consumer, "/apply", "{}");
    update(jdbcUrl("CONSUMER_DB"), "UPDATE projection SET history = 'x'");
    update(jdbcUrl("CONSUMER_DB"), "UPDATE effect SET kind = ''");
    update(jdbcUrl("PRODUCER_DB"), "UPDATE flow SET type = 'x'");
    advance("B", "B1", "door.opened", "");
    startRelay();
    awaitJson(producer, "/flows/B", "'applied':1");
    awaitJson(producer, "/overview", "'flow_id':'A'");
    awaitJson(consumer, "/effects", "'kind':'damaged'");
  }

  @Test
  void bodyThatNamesAnotherFlowIsNotDelivered() throws Exception {
    register(consumer, DOOR);
    advance("A", "A1", "door.opened", "");
    advance("B", "B1", "door.opened", "");
    update(jdbcUrl("PRODUCER_DB"), "UPDATE outbox SET body = replace(body, '\"A\"', '\"B\"')");
    startRelay();
    awaitJson(producer, "/flows/B", "'applied':1");
    awaitJson(producer, "/outbox/A1", "quarantined");
  }

  @Test
  void damagedAppliedRowIsMatchedByHistory() throws Exception {
    register(consumer, DOOR);
    postJson(consumer, "/inbox", event("A1", "A", 1, "door.opened", "{}"));
    postJson(consumer, "/inbox", event("B1", "B", 1, "door.opened", "{'n':999}"));
    post(consumer, "/apply", "{}");
    update(jdbcUrl("CONSUMER_DB"), "UPDATE inbox SET body = ''");
    act(consumer, "/inbox/B1/evict", "");
    advance("A", "A1", "door.opened", "");
    advance("B", "B1", "door.opened", "");
    startRelay();
    awaitJson(producer, "/flows/A", "'applied':1");
    awaitJson(producer, "/flows/B/explain", "'action':'acknowledge'");

    act(producer, "/outbox/B1/acknowledge", "");
    act(consumer, "/inbox/A1/evict", "");
    awaitJson(consumer, "/inbox/A1", "door.opened");
    assertCheckPasses();
  }
}
