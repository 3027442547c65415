package dev.inorder.system.handlers;

import static dev.inorder.fixtures.kafka.ScratchTopic.header;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.fixtures.kafka.ScratchTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads what a {@link Receiver} has logged, or what a topic holds. */
public final class ReceiverLog {
  private static final ObjectMapper JSON = new ObjectMapper();

  private ReceiverLog() {}

  /** A request that was seen, or was acknowledged. */
  public record Entry(boolean isAcknowledgement, String id, String text, JsonNode body) {
    public String flow() {
      return body.at("/event/flow_id").asText();
    }

    public long seq() {
      return body.at("/event/seq").asLong();
    }

    /** Empty unless the event is replayed. */
    String replayedAt() {
      return body.path("replayed_at").asText();
    }

    public long previousSeq() {
      return body.path("previous_seq").asLong(-1);
    }
  }

  /** Each record counts as an acknowledged request with the same content. */
  public static List<Entry> read(ScratchTopic topic) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (var record : topic.records()) {
      var event =
          new Event(
              new EventId(header(record, "ce_id")),
              new FlowId(record.key()),
              Long.parseLong(header(record, "ce_sequence")),
              new Kind(header(record, "ce_type")),
              Integer.parseInt(header(record, "ce_schema")),
              Data.of(record.value()));
      var text =
          """
          {"source":"%s","event":%s,"state":"%s","previous_seq":%d,"replayed_at":"%s","is_history":"%s","after_replay":"%s"}\
          """
              .formatted(
                  header(record, "ce_source").split("/", -1)[2],
                  event.body(),
                  header(record, "ce_state"),
                  Long.parseLong(header(record, "ce_previoussequence")),
                  header(record, "ce_replayedat"),
                  header(record, "ce_ishistory"),
                  header(record, "ce_afterreplay"));
      entries.add(new Entry(true, header(record, "id"), text, JSON.readTree(text)));
    }
    return entries;
  }

  public static List<Entry> read(Path log) throws IOException {
    List<Entry> entries = new ArrayList<>();
    // A kill can cut a character short, which readString would reject.
    var text = Files.exists(log) ? new String(Files.readAllBytes(log), UTF_8) : "";
    for (var line : text.lines().filter(whole -> whole.endsWith("}" + Receiver.END)).toList()) {
      var parts = line.substring(0, line.length() - Receiver.END.length()).split(" ", 3);
      entries.add(
          new Entry(
              parts[0].equals(Receiver.ACKNOWLEDGED), parts[1], parts[2], JSON.readTree(parts[2])));
    }
    return entries;
  }
}
