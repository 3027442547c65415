package dev.inorder.consumer.apply;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.Signature;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.AuditTable.Entry;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Stores which schema versions of the built-in flow the consumer supports. */
public record SchemaStore(Database database) {
  private static final String SUPPORTED = "SELECT schema FROM schema_support WHERE supported = 1";
  private static final String SUPPORT =
      """
      INSERT INTO schema_support (schema, supported) VALUES (?, ?)
      ON CONFLICT (schema) DO UPDATE SET supported = excluded.supported\
      """;
  private static final String SUPPORT_UNDECIDED =
      """
      INSERT INTO schema_support (schema, supported) VALUES (?, 1)
      ON CONFLICT (schema) DO NOTHING\
      """;
  private static final Signature NOBODY = new Signature("", "");

  /** Lists every schema version that the consumer can decode, and whether it is supported. */
  public SortedMap<Integer, Support> all() {
    return database.read(view -> {
      var supported = supported(view);
      SortedMap<Integer, Support> all = new TreeMap<>();
      for (int schema : FlowType.switchableSchemas()) {
        long blocked = StallTable.countBlocked(view, schema, InboxTotals.COUNTED_UP_TO);
        all.put(schema, new Support(supported.contains(schema), blocked));
      }
      return all;
    });
  }

  /**
   * Turns support for a schema on or off. This overrides the settings at later starts.
   *
   * @param by who did and why, which is kept where it is said
   */
  public void support(int schema, boolean supported, Optional<Signature> by, Instant now) {
    var what = supported ? What.SUPPORT_SCHEMA : What.END_SCHEMA_SUPPORT;
    database.write(tx -> {
      tx.changeOne(SUPPORT, schema, supported);
      by.ifPresent(signature -> OperatorActionTable.addDecision(tx, what, schema, signature, now));
      var signed = by.orElse(NOBODY);
      var subject = "schema " + schema;
      AuditTable.add(tx, now, new Entry(what.word(), subject, signed.actor(), signed.reason()));
      return supported;
    });
  }

  /** Supports those of the schemas that have no stored decision yet, and stores that. */
  public void supportUndecided(Set<Integer> schemas) {
    database.write(tx -> {
      schemas.forEach(schema -> tx.change(SUPPORT_UNDECIDED, schema));
      return schemas;
    });
  }

  static Set<Integer> supported(Snapshot view) {
    return new TreeSet<>(view.list(SUPPORTED, row -> Math.toIntExact(row.integer(1))));
  }

  /**
   * The support for one schema version.
   *
   * @param isSupported whether it is decoded
   * @param blockedFlows how many flows wait for just that, counted up to {@link
   *     InboxTotals#COUNTED_UP_TO}
   */
  public record Support(boolean isSupported, long blockedFlows) {}
}
