package dev.inorder.consumer.source;

import static dev.inorder.consumer.Samples.altered;
import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.Metrics;
import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import dev.inorder.event.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events of several producers, whose ids may be the same. */
@Tag("proof")
class SourcesTest {
  private static final String ONE = "?source=1ba75bdb-67d0-40af-965d-4caadd4c52d1";
  private static final String OTHER = "?source=2ba75bdb-67d0-40af-965d-4caadd4c52d1";

  @TempDir Path folder;
  private RunningConsumer consumer;

  @BeforeEach
  void start() {
    consumer = RunningConsumer.auto(folder);
  }

  @AfterEach
  void stop() {
    consumer.close();
  }

  @Test
  void theFirstSourceIsWrittenDownAndAnotherRefusedUntilItIsAdded() {
    assertThat(receive(ONE, step("A", 1)).status()).isEqualTo(202);
    restart();
    assertThat(receive(OTHER, step("B", 1))).isEqualTo(Reply.problem(403, "unknown_source"));
    assertThat(consumer.get("/progress" + OTHER)).isEqualTo(Reply.problem(403, "unknown_source"));
    assertThat(consumer.get("/inbox/B-1").status()).isEqualTo(404);
    add(OTHER);
    assertThat(receive(OTHER, step("B", 1)).status()).isEqualTo(202);
  }

  @Test
  void twoSourcesWithEqualIdsNeverMix() {
    receive(ONE, step("A", 1));
    add(OTHER);
    var same = altered(step("A", 1));
    assertThat(receive(OTHER, same).status()).isEqualTo(202);
    assertThat(receive(OTHER, step("A", 1)).word()).isEqualTo("id_conflict");
    assertThat(receive(ONE, step("A", 1)).word()).isEqualTo("duplicate");
    receive(ONE, step("A", 2));
    restart();
    await().until(() -> lastSeq(ONE) == 2 && lastSeq(OTHER) == 1);
    assertThat(lastSeq("")).as("who names no source means the first").isEqualTo(2);
    assertThat(consumer.get("/inbox/" + same.eventId() + OTHER).body().path("event").toString())
        .isEqualTo(same.body());
    assertThat(consumer.get("/progress" + OTHER).body().path("applied")).hasSize(1);
    await().until(() -> Metrics.of(consumer).value("inorder_events_accepted") == 3);
  }

  @Test
  void projectionFilteredByFlowIdReadsTheGivenSource() {
    receive(ONE, step("A", 1));
    assertThat(consumer.get("/projection" + OTHER + "&flow_id=A"))
        .isEqualTo(Reply.problem(403, "unknown_source"));
    add(OTHER);
    receive(OTHER, step("B", 1));
    assertThat(consumer.get("/projection" + OTHER + "&flow_id=B").items("items", "flow_id"))
        .containsExactly("B");
    assertThat(consumer.get("/projection" + OTHER + "&flow_id=A").body().path("items"))
        .hasToString("[]");
    assertThat(consumer.get("/projection?flow_id=A").items("items", "flow_id"))
        .containsExactly("A");
  }

  @Test
  void whoeverNamesNoSourceIsOfTheFirstOneBeforeThatIsKnownToo() {
    consumer.given(step("A", 1));
    assertThat(consumer.get("/progress" + ONE).status()).isEqualTo(200);
    assertThat(consumer.get("/sources").body().toString()).isEqualTo("{\"sources\":[{}]}");
    assertThat(receive(ONE, step("A", 1)).word()).isEqualTo("duplicate");
    assertThat(consumer.get("/sources").body().toString()).contains(ONE.substring(8));
  }

  @Test
  void whatIsRefusedDecidesNothingAboutTheFirstSource() {
    assertThat(consumer.post("/inbox" + OTHER, "{}").status()).isEqualTo(400);
    assertThat(consumer.post("/apply" + OTHER).status()).isEqualTo(200);
    assertThat(receive(ONE, step("A", 1)).status()).isEqualTo(202);
  }

  @Test
  void eventsOfNobodyAreNotThoseOfASourceThatIsAdded() {
    consumer.given(step("A", 1));
    add(OTHER);
    assertThat(receive(OTHER, altered(step("A", 1))).status()).isEqualTo(202);
    assertThat(receive(ONE, step("A", 1)).word()).isEqualTo("duplicate");
  }

  @Test
  void aFirstDatabaseThatIsMadeAnewIsNotThatOfAnotherSource() throws IOException {
    receive(ONE, step("A", 1));
    add(OTHER);
    receive(OTHER, step("A", 1));
    consumer.close();
    for (var suffix : List.of("", "-wal", "-shm", ".lock")) {
      Files.deleteIfExists(folder.resolve("consumer.db" + suffix));
    }
    consumer = RunningConsumer.auto(folder);
    assertThat(receive(OTHER, step("A", 1)).word()).isEqualTo("duplicate");
    assertThat(receive(ONE, step("A", 1)).word()).isEqualTo("accepted");
  }

  @Test
  void theDatabaseOfAnotherSourceThatIsMissingIsNotTakenForNone() throws IOException {
    receive(ONE, step("A", 1));
    add(OTHER);
    consumer.close();
    var name = "consumer.db." + OTHER.substring("?source=".length());
    var away = folder.resolve("away");
    Files.move(folder.resolve(name), away);
    consumer = RunningConsumer.auto(folder);

    assertThat(receive(OTHER, step("A", 1)).word()).isEqualTo("storage_unavailable");
    assertThat(consumer.get("/sources").body().at("/sources/1/error").asText())
        .contains(name + " is missing");
    assertThat(folder.resolve(name)).doesNotExist();
    assertThat(receive(ONE, step("A", 2)).word()).isEqualTo("accepted");
  }

  @Test
  void theLatestMarkIsKeptAndTold() {
    receive(ONE + "&mark=1.7.A-1", step("A", 1));
    receive(ONE + "&mark=1.5.A-2", step("A", 2));
    assertThat(mark()).isEqualTo("1.7.A-1");
    receive(ONE + "&mark=2.1.A-3", step("A", 3));
    assertThat(mark()).isEqualTo("2.1.A-3");
    assertThat(receive(ONE + "&mark=1.8.B-1", step("B", 1)))
        .as("what is late from before a restore")
        .isEqualTo(Reply.problem(403, "unknown_source"));
    assertThat(receive(ONE + "&mark=0.1.A", step("B", 1)).status()).isEqualTo(400);
    assertThat(receive("?source=orders", step("B", 1)).status()).isEqualTo(400);
    assertThat(receive("?mark=3.1.B-1", step("B", 1)).status()).isEqualTo(400);
    assertThat(consumer.get("/inbox").body().path("items")).hasSize(3);
  }

  private String mark() {
    return consumer.get("/progress" + ONE).body().path("mark").asText();
  }

  private int lastSeq(String source) {
    return consumer.get("/projection/A" + source).body().path("last_seq").asInt();
  }

  private Reply receive(String query, Event event) {
    return consumer.post("/inbox" + query, event.body());
  }

  private void add(String source) {
    var path = "/sources/" + source.substring("?source=".length());
    assertThat(consumer.put(path, "{}").status()).isEqualTo(200);
    assertThat(consumer.put(path, "{}").status()).isEqualTo(200);
  }

  private void restart() {
    consumer.close();
    consumer = RunningConsumer.auto(folder);
  }
}
