package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.terminal.ExactJson;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What happens in one flow: the producer's stream of Server-Sent Events. */
final class FlowEvents implements Supplier<List<JsonNode>> {
  private final Server producer;
  private final Query query;
  private Optional<BufferedReader> stream = Optional.empty();
  private Map<String, String> headers = Map.of();

  FlowEvents(Server producer, String flow) {
    this.producer = producer;
    this.query = Query.of("/flows/", flow).below("/events");
  }

  @Override
  public List<JsonNode> get() {
    try {
      var lines = stream.isPresent() ? stream.get() : producer.follow(query, headers);
      stream = Optional.of(lines);
      return List.of(read(lines));
    } catch (IOException e) {
      stream = Optional.empty();
      throw producer.silent(e);
    }
  }

  private JsonNode read(BufferedReader lines) throws IOException {
    var word = "";
    for (var line = lines.readLine(); line != null; line = lines.readLine()) {
      var value = line.substring(line.indexOf(':') + 1).strip();
      if (line.startsWith("event:")) {
        word = value;
      } else if (line.startsWith("id:")) {
        headers = Map.of("Last-Event-ID", value);
      } else if (line.startsWith("data:")) {
        var data = (ObjectNode) ExactJson.MAPPER.readTree(value);
        var shown = word.equals("applied") && data.has("voided") ? "voided" : word;
        return ExactJson.MAPPER.createObjectNode().put("word", shown).setAll(data);
      }
    }
    throw new EOFException("the event stream was closed");
  }
}
