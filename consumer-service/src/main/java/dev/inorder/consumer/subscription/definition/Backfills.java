package dev.inorder.consumer.subscription.definition;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The kinds that were added to a subscription together with their stored events.
 *
 * @param starts for each kind and each source's database, by its identity, the effect position
 *     after which those events begin; 0 for a source that is not listed
 */
public record Backfills(Map<String, Map<String, Long>> starts) {
  public static final Backfills NONE = new Backfills(Map.of());

  public static Backfills of(List<String> kinds, Map<String, Long> positions) {
    Map<String, Map<String, Long>> starts = new HashMap<>();
    kinds.forEach(kind -> starts.put(kind, positions));
    return new Backfills(starts);
  }

  /** The position of each kind in one source. */
  public Map<String, Long> in(String identity) {
    Map<String, Long> positions = new HashMap<>();
    starts.forEach((kind, bySource) -> positions.put(kind, bySource.getOrDefault(identity, 0L)));
    return positions;
  }
}
