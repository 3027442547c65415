package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.LoggedWarnings;
import dev.inorder.producer.RunningProducer;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Progress updates as the relays and consumers of earlier releases send them. */
@Isolated("reads the log")
class OldPeerCheckTest {
  private static final String SIGNED = "{\"actor\":\"ann\",\"reason\":\"test\"}";
  private static final String RELAY_0_2 = "";
  private static final String RELAY_0_3 = "deletion";
  private static final String CONSUMER_0_1 = "";
  private static final String CONSUMER_0_2 = ",\"capabilities\":[\"typed_events\"]";
  private static final String CONSUMER_0_3 = ",\"capabilities\":[\"typed_events\",\"deletion\"]";

  @AutoClose private final LoggedWarnings log = new LoggedWarnings();
  private final RunningProducer producer;

  OldPeerCheckTest(@TempDir Path folder) {
    producer = RunningProducer.in(folder);
  }

  @AfterEach
  void close() {
    producer.close();
  }

  @Test
  void consumerWithoutTypedEventsIsNamedOnceWhenThereIsAFlowType() {
    producer.commit("A", 1);
    progress(RELAY_0_2, CONSUMER_0_1);
    assertThat(warnings()).isEmpty();

    appendTypedEvent();
    progress(RELAY_0_2, CONSUMER_0_1);
    progress(RELAY_0_2, CONSUMER_0_1);

    assertThat(warnings())
        .containsExactly(
            "the consumer of the relay at 127.0.0.1 is too old for events with a flow type, so the producer holds them; upgrade it to release 0.2 or newer");
  }

  @Test
  void relayOrConsumerWithoutErasuresIsNamedAfterAnErasure() {
    appendTypedEvent();
    progress(RELAY_0_2, CONSUMER_0_2);
    assertThat(producer.post("/flows/T/erase", SIGNED).status()).isLessThan(300);
    progress(RELAY_0_3, CONSUMER_0_3);
    assertThat(warnings()).isEmpty();

    progress(RELAY_0_2, CONSUMER_0_3);
    progress(RELAY_0_3, CONSUMER_0_2);

    var rest =
        " is too old for erasures and bases, so the producer holds them; upgrade it to release 0.3 or newer";
    assertThat(warnings())
        .containsExactly(
            "the relay at 127.0.0.1" + rest, "the consumer of the relay at 127.0.0.1" + rest);
  }

  @Test
  void relayWithoutABookmarkIsNamedAfterAResume() {
    progress(RELAY_0_3, CONSUMER_0_3);
    assertThat(warnings()).isEmpty();

    resume();
    progress(RELAY_0_3, CONSUMER_0_3);

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("the relay at 127.0.0.1 or its consumer", "reused seqs", "release 0.4");
  }

  @Test
  void relayThatHasBroughtABookmarkIsNotNamedAfterAResume() {
    resume();

    progress(RELAY_0_3, CONSUMER_0_3 + ",\"bookmark\":\"0.0\"");
    progress(RELAY_0_3, CONSUMER_0_3);

    assertThat(warnings()).isEmpty();
  }

  private void appendTypedEvent() {
    var type = BodyPublishers.ofString("{\"type\":\"audit\"}");
    var request = producer.request("/flow-types/audit").header("Content-Type", "application/json");
    assertThat(producer.send(request.PUT(type)).status()).isEqualTo(201);
    var event = "{\"event_id\":\"t1\",\"kind\":\"audit.noted\",\"payload\":{}}";
    assertThat(producer.post("/flows/T/advance", event).status()).isEqualTo(201);
  }

  /** A consumer's mark of an event that the outbox lacks reveals a restore. */
  private void resume() {
    var ahead =
        "{\"applied\":[],\"stalls\":[],\"next\":\"\",\"from_start\":false,\"mark\":\"1.9.lost\"}";
    producer.post("/progress?after=other", ahead);
    assertThat(producer.post("/epoch", SIGNED).json().path("epoch").asLong()).isGreaterThan(1);
  }

  private void progress(String relayCapabilities, String consumerMembers) {
    var after = producer.get("/progress").json().path("position").asText();
    var request =
        producer
            .request("/progress?after=" + after)
            .header("Content-Type", "application/json")
            .header("Inorder-Capabilities", relayCapabilities)
            .POST(
                BodyPublishers.ofString(
                    "{\"applied\":[],\"stalls\":[],\"next\":\"p\",\"from_start\":false%s}"
                        .formatted(consumerMembers)));
    assertThat(producer.send(request).status()).isEqualTo(200);
  }

  private List<String> warnings() {
    return log.containing("too old");
  }
}
