package dev.inorder.consumer.inbox;

import static dev.inorder.consumer.Samples.altered;
import static dev.inorder.consumer.Samples.step;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.event.Event;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An inbox in which as much waits as may: it takes what lets it drain, and nothing else. */
class FullInboxTest {
  private static final Event A3 = step("A", 3);

  @TempDir Path folder;

  @Test
  void whatFindsNoRoomIsNotKeptAndMayComeAgain() {
    try (var consumer = RunningConsumer.limited(new InboxLimits(1, 1), folder)) {
      consumer.given(step("A", 2));
      assertThat(consumer.receive(A3))
          .isEqualTo(Reply.problem(429, "inbox_full", "{\"event_id\":\"A3\"}"));
      var response = consumer.send(consumer.json("/inbox").POST(ofString(A3.body())).build());
      assertThat(response.headers().firstValue("Retry-After")).contains("1");
      assertThat(consumer.get("/inbox/A3").status()).isEqualTo(404);
      consumer.given(step("A", 1));
      consumer.post("/apply");
      consumer.given(A3);
    }
  }

  @Test
  void inABatchEachEventIsToldByItselfAndThoseBeforeItCount() {
    try (var consumer = RunningConsumer.limited(new InboxLimits(10, 2), folder)) {
      var a2 = step("A", 2);
      var reply = consumer.receiveBatch(a2.body(), A3.body(), a4(), step("B", 2).body());
      assertThat(reply.items("results", "result"))
          .containsExactly("accepted", "accepted", "inbox_full", "accepted");
      assertThat(reply.body().path("results").get(2))
          .isEqualTo(Reply.parse("{\"result\":\"inbox_full\",\"event_id\":\"A4\",\"status\":429}"));
      assertThat(consumer.receive(a2).word()).isEqualTo("duplicate");
      assertThat(consumer.receive(altered(a2)).word()).isEqualTo("id_conflict");
    }
  }

  @Test
  void anInboxFullOfEventsThatWaitTakesTheOneThatTheyWaitForAndDrains() {
    var flows = Stream.of("A", "B", "C", "D").toList();
    try (var consumer = RunningConsumer.limited(new InboxLimits(8, 100), folder)) {
      flows.forEach(flow -> consumer.given(step(flow, 2), step(flow, 3)));
      assertThat(consumer.receive(step("E", 2)).word()).isEqualTo("inbox_full");
      consumer.post("/apply");
      flows.forEach(flow -> consumer.given(step(flow, 1)));
      assertThat(consumer.post("/apply"))
          .isEqualTo(Reply.json(200, "{\"applied\":12,\"stopped\":\"idle\",\"flows\":[]}"));
      assertThat(consumer.tables().counts()).isEqualTo(List.of(12, 4, 12));
      consumer.given(step("E", 2));
    }
  }

  private static String a4() {
    return A3.body().replace("A3", "A4").replace("\"seq\":3", "\"seq\":4");
  }
}
