package dev.inorder.consumer.inbox;

import static dev.inorder.consumer.Samples.altered;
import static dev.inorder.consumer.Samples.renamed;
import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.steps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.HandClock;
import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A consumer that archives the events of flows that were finished a day ago. */
@Tag("proof")
class InboxArchiveTest {
  private final HandClock clock = new HandClock("2030-01-01T00:00:00Z");
  @TempDir Path folder;

  @Test
  void whatIsArchivedIsAnsweredAsBefore() {
    Reply before;
    try (var consumer = start()) {
      consumer.given(steps("A"));
      consumer.given(step("last", 1));
      awaitApplied(consumer, 4);
      before = consumer.get("/inbox?flow_id=A");
    }
    try (var consumer = startTwoDaysLater()) {
      awaitArchived(consumer, "A");
      assertThat(consumer.get("/inbox?flow_id=A")).isEqualTo(before);
      assertThat(consumer.get("/inbox?flow_id=A&after_seq=0")).isEqualTo(before);
      assertThat(consumer.get("/inbox?flow_id=A&state=applied")).isEqualTo(before);
      assertThat(consumer.get("/inbox?flow_id=A&state=pending").items("items", "event")).isEmpty();
      var event = step("A", 2);
      assertThat(consumer.receive(event).word()).isEqualTo("duplicate");
      assertThat(consumer.receive(altered(event)).word()).isEqualTo("id_conflict");
      assertThat(consumer.receive(renamed(event, "other")).word()).isEqualTo("sequence_conflict");
      assertThat(consumer.tables().inbox()).containsExactly("last1|applied|null");
      assertThat(consumer.tables().effects()).hasSize(4);

      consumer.given(step("last", 2));
      awaitApplied(consumer, 5);
      assertThat(consumer.get("/overview").body().path("to_apply").asInt()).isZero();
    }
  }

  @Test
  void damagedFlowStaysAndOthersAreArchived() throws SQLException {
    try (var consumer = start()) {
      consumer.given(steps("A"));
      consumer.given(steps("B"));
      consumer.given(step("last", 1));
      awaitApplied(consumer, 7);
    }
    try (var connection =
            DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("consumer.db"));
        var statement = connection.createStatement()) {
      statement.execute("UPDATE inbox SET body = substr(body, 1, 20) WHERE event_id = 'A2'");
    }
    try (var consumer = startTwoDaysLater()) {
      awaitArchived(consumer, "B");
      assertThat(consumer.tables().inbox()).hasSize(4);
    }
  }

  @Test
  void whatIsNotFinishedOrNotOldStays() {
    try (var consumer = start()) {
      consumer.given(steps("old"));
      consumer.given(step("unfinished", 1), step("gap", 1), step("gap", 3));
      awaitApplied(consumer, 5);
    }
    try (var consumer = startTwoDaysLater()) {
      awaitArchived(consumer, "old");
      consumer.given(steps("young"));
      awaitApplied(consumer, 8);
    }
    try (var consumer = start()) {
      consumer.given(steps("last"));
      awaitApplied(consumer, 11);
      assertThat(consumer.tables().rows("SELECT DISTINCT flow_id FROM inbox ORDER BY position"))
          .containsExactly("unfinished", "gap", "young", "last");
    }
  }

  @Test
  void oneRoundTakesThemAllHoweverManyTheyAre() {
    try (var consumer = start()) {
      consumer.givenTogether(
          IntStream.range(0, 300).boxed().flatMap(flow -> steps("F" + flow).stream()).toList());
      awaitApplied(consumer, 900);
    }
    try (var consumer = startTwoDaysLater()) {
      // The flow of the last event stays.
      await()
          .until(
              () -> consumer.tables().rows("SELECT count(*) FROM archive").equals(List.of("299")));
      assertThat(consumer.tables().inbox()).hasSize(3);
    }
  }

  private RunningConsumer start() {
    return RunningConsumer.archiving(clock, folder);
  }

  private RunningConsumer startTwoDaysLater() {
    clock.pass(Duration.ofDays(2));
    return start();
  }

  private static void awaitApplied(RunningConsumer consumer, int effects) {
    await().until(() -> consumer.tables().effects().size() == effects);
  }

  private static void awaitArchived(RunningConsumer consumer, String... flows) {
    await()
        .until(
            () -> consumer.tables().rows("SELECT flow_id FROM archive ORDER BY flow_id"),
            List.of(flows)::equals);
  }
}
