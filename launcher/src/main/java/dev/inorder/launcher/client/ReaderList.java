package dev.inorder.launcher.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** A producer's feed, as {@code GET /readers} shows it. */
public record ReaderList(JsonNode response) {
  public static final Query READERS = new Query("/readers");

  public static ReaderList of(Server producer) {
    return new ReaderList(producer.get(READERS));
  }

  public boolean hasRelay() {
    return response.path("relay").asBoolean();
  }

  /** Whether the producer has readers, or no other way to deliver its events. */
  public boolean deliversToReaders() {
    return !hasRelay() || !readers().isEmpty();
  }

  /** Whether the producer has readers, or is set up for them. */
  public boolean isInUse() {
    return deliversToReaders() || response.has("name");
  }

  public List<JsonNode> readers() {
    return response.path("items").valueStream().toList();
  }

  public Optional<JsonNode> reader(String name) {
    return readers().stream().filter(each -> each.path("name").asText().equals(name)).findFirst();
  }

  public String source() {
    return response.path("source").asText();
  }
}
