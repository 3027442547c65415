package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The base events that could take a restored producer past events that it has lost and a consumer
 * has deleted. A flow's lowest base wins, because its holder may have the events after it.
 */
final class BaseOffers {
  /** Later flows are offered again in the next pass. */
  private static final int FLOWS = 20_000;

  private final NavigableMap<String, Offer> lowest = new TreeMap<>();

  /** A base event, and the replay that found it. */
  record Offer(InboxReplay from, long seq, JsonNode event) {}

  void add(InboxReplay from, JsonNode event) {
    lowest.merge(
        event.path("flow_id").asText(),
        new Offer(from, event.path("seq").asLong(), event),
        (first, second) -> second.seq < first.seq ? second : first);
    if (lowest.size() > FLOWS) {
      lowest.pollLastEntry();
    }
  }

  /** The events that won for one replay. */
  List<JsonNode> of(InboxReplay replay) {
    return lowest.values().stream()
        .filter(offer -> offer.from.equals(replay))
        .map(Offer::event)
        .toList();
  }
}
