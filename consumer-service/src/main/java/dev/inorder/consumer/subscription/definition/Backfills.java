package dev.inorder.consumer.subscription.definition;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The column {@code subscription.backfills}: the kinds that were added to a subscription together
 * with their stored events.
 *
 * @param starts for each kind and each source's database, by its identity, the effect position
 *     after which those events begin; 0 for a source that is not listed
 */
public record Backfills(Map<String, Map<String, Long>> starts) {
  public static final Backfills NONE = new Backfills(Map.of());

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FIND =
      "SELECT backfills FROM subscription WHERE id = ? AND backfills IS NOT NULL";
  private static final String SET = "UPDATE subscription SET backfills = ? WHERE id = ?";

  public static Backfills of(List<String> kinds, Map<String, Long> positions) {
    Map<String, Map<String, Long>> starts = new HashMap<>();
    kinds.forEach(kind -> starts.put(kind, positions));
    return new Backfills(starts);
  }

  public static Backfills find(Snapshot view, long id) {
    return view.find(FIND, row -> read(row.text(1)), id).orElse(NONE);
  }

  /** The position of each kind in one source. */
  public Map<String, Long> in(String identity) {
    Map<String, Long> positions = new HashMap<>();
    starts.forEach((kind, bySource) -> positions.put(kind, bySource.getOrDefault(identity, 0L)));
    return positions;
  }

  /** Stores those that a subscription lacks. It keeps the stored ones of its other kinds. */
  void addTo(Transaction tx, Subscription old) {
    var all = new TreeMap<>(find(tx, old.id()).starts);
    all.keySet().removeIf(kind -> !old.definition().matches(kind));
    starts.forEach((kind, positions) -> {
      if (!old.definition().matches(kind)) {
        all.put(kind, positions);
      }
    });
    tx.changeOne(SET, JSON.valueToTree(all).toString(), old.id());
  }

  private static Backfills read(String json) {
    try {
      return new Backfills(JSON.readValue(json, new TypeReference<>() {}));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
