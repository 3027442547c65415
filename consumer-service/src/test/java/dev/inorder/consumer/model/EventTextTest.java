package dev.inorder.consumer.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventTextTest {
  private static final FlowId FLOW = new FlowId("ü\",\"payload\":{😀");

  private final EventText.Reader reader = new EventText.Reader();

  @Test
  void payloadIsCutOutUnchanged() {
    for (var payload :
        List.of(
            "{}",
            "{\"😀\":\"é\\u0000\\\"}\",\"\":[1e399,-0.0]}",
            "{\"payload\":{},\"schema\":1,\"seq\":7}",
            "{\"" + "n".repeat(100_000) + "\":null}")) {
      var event = event(payload);
      var text = reader.read(event.body(), FLOW, 7).orElseThrow();
      assertThat(
              List.<Object>of(
                  text.body(), text.payload(), text.eventId(), text.kind(), text.schema()))
          .containsExactly(event.body(), event.data().text(), event.eventId(), event.kind(), 12);
    }
  }

  @Test
  void truncatedMalformedAndForeignBodiesAreDamaged() {
    var body = event("{\"a\":[1]}").body();
    for (int length = 0; length < body.length(); length++) {
      assertThat(reader.read(body.substring(0, length), FLOW, 7)).isEmpty();
    }
    assertThat(
            List.of(
                body + "}",
                body.replace("[1]", "[1"),
                body.replace("log.", "log "),
                body.replace(":7", ":8"),
                body.replace("ü", "u")))
        .allMatch(damaged -> reader.read(damaged, FLOW, 7).isEmpty());
  }

  private static Event event(String payload) {
    return new Event(new EventId("é\\1"), FLOW, 7, new Kind("log.noted"), 12, Data.of(payload));
  }
}
