package dev.inorder.producer.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.RunningProducer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** GET /overview. */
class OverviewTest {
  private final RunningProducer producer;

  OverviewTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void itCountsAndShowsEachFlowAsItIsShownAloneWithItsExplanation() {
    producer.commit("A", 1);
    producer.report(producer.claim(), "A-1 id_conflict");
    var overview = producer.get("/overview?limit=1");
    var now = Timestamp.of(producer.clock.instant());
    var flow = producer.get("/flows/A").body();
    var explained = producer.get("/flows/A/explain").body().replace("\"flow_id\":\"A\",", "");
    overview.is(
        200,
        """
        {"as_of":"%s","events":{"committed":1,"to_send":1,"oldest_to_send":"%s"},\
        "flows":{"quarantined":1,"gap":0,"blocked":0},"counted_up_to":10000,"relay":{},\
        "items":[%s,"explain":%s}],"more":false}\
        """
            .formatted(now, now, flow.substring(0, flow.length() - 1), explained));
  }

  @Test
  void aRelayThatIsSilentIsSaidToBe() {
    var since = Timestamp.of(producer.clock.instant());
    producer.clock.pass(Duration.ofMinutes(1));
    assertThat(producer.get("/overview").json().path("relay").path("silent_since").asText())
        .isEqualTo(since);
  }

  @Test
  void aConsumerThatFailedIsNamedUntilItWorks() {
    producer.commit("A", 1);
    var claim = producer.claim();
    producer.post(
        "/outbox/receipts",
        """
        {"claim":"%s","receipts":[{"event_id":"A-1","result":"returned"}],"failure":"no answer"}\
        """
            .formatted(claim));
    assertThat(producer.get("/overview").json().at("/relay/failure").asText())
        .isEqualTo("no answer");
    producer.report(producer.claim(), "A-1 accepted");
    assertThat(producer.get("/overview").json().path("relay")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "show=everything, /show",
    "type=a.b, /type",
    "starts_with=A%0A, /starts_with",
    "limit=0, /limit",
    "limit=201, /limit",
    "flow_id=A, /flow_id"
  })
  void whatCannotBeAskedForIsRefused(String query, String pointer) {
    producer.get("/overview?" + query).isInvalidAt(pointer);
  }
}
