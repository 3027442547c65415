package dev.inorder.consumer.subscription.definition;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.io.UncheckedIOException;
import java.util.TreeMap;

/** The column {@code subscription.backfills}. */
public final class SqlBackfills {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FIND =
      "SELECT backfills FROM subscription WHERE id = ? AND backfills IS NOT NULL";
  private static final String SET = "UPDATE subscription SET backfills = ? WHERE id = ?";

  private SqlBackfills() {}

  public static Backfills find(Snapshot view, long id) {
    return view.find(FIND, row -> read(row.text(1)), id).orElse(Backfills.NONE);
  }

  /** Stores those that a subscription lacks. It keeps the stored ones of its other kinds. */
  static void add(Transaction tx, Subscription old, Backfills added) {
    var all = new TreeMap<>(find(tx, old.id()).starts());
    all.keySet().removeIf(kind -> !old.definition().matches(kind));
    added
        .starts()
        .forEach((kind, positions) -> {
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
