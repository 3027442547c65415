package dev.inorder.system.handlers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads what a {@link Receiver} has logged. */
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
