package dev.inorder.flowtypes;

import dev.inorder.event.Kind;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import dev.inorder.types.Registration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The tables {@code flow_type} and {@code flow_type_event}, with a cache of compiled definitions.
 */
public final class FlowTypeTable {
  private static final String DIGESTS = "SELECT type, digest FROM flow_type ORDER BY type";
  private static final String DIGEST = "SELECT digest FROM flow_type WHERE type = ?";
  private static final String DEFINITION = "SELECT definition FROM flow_type WHERE type = ?";
  private static final String OF_KIND =
"""
SELECT digest, EXISTS (SELECT 1 FROM flow_type_event WHERE kind = ?)
FROM flow_type WHERE type = ?\
""";
  private static final String PUT =
"""
INSERT INTO flow_type (type, digest, definition) VALUES (?, ?, ?)
ON CONFLICT (type) DO UPDATE SET digest = excluded.digest, definition = excluded.definition\
""";
  private static final String DELETE = "DELETE FROM flow_type WHERE type = ?";

  /**
   * The first event of a kind and a change of its type exclude each other. First events share the
   * lock, because an application's transaction may hold it for long.
   */
  private static final String SHARE = "SELECT digest FROM flow_type WHERE type = ? FOR SHARE";

  private static final String LOCK = "SELECT 1 FROM flow_type WHERE type = ? FOR UPDATE";

  private static final String MARK_USED = "INSERT INTO flow_type_event (kind, type) VALUES (?, ?)";
  private static final String IS_TYPE_USED = "SELECT 1 FROM flow_type_event WHERE type = ? LIMIT 1";
  private static final String IS_KIND_USED = "SELECT 1 FROM flow_type_event WHERE kind = ?";

  /** The column is generated, so it is worked out again when the definition is written. */
  private static final String REFRESH_RULES =
      """
      UPDATE flow_type SET definition = definition
      WHERE type IN (SELECT type FROM flow_type WHERE rules -> 'steps' IS NULL FOR NO KEY UPDATE SKIP LOCKED)\
      """;

  private final Map<String, FlowType> cache = new ConcurrentHashMap<>();

  /** The type that a kind or a flow names. */
  public Optional<FlowType> find(Snapshot view, Optional<String> name) {
    return FlowType.named(
        name,
        id -> view.find(DIGEST, row -> row.text(1), id).map(digest -> compiled(view, id, digest)));
  }

  /** Starts looking up the types of a transaction's events. */
  public Lookup in(Transaction tx) {
    return new Lookup(tx);
  }

  Optional<FlowType> cached(String name) {
    return Optional.ofNullable(cache.get(name));
  }

  List<FlowType> list(Snapshot view) {
    return digests(view).stream()
        .map(type -> compiled(view, type.getKey(), type.getValue()))
        .toList();
  }

  Registration decide(Snapshot view, FlowType next, BooleanSupplier mayBeOlder) {
    var stored = find(view, Optional.of(next.name()));
    if (stored.isEmpty()) {
      return Registration.ofNew(next, digests(view).size());
    }
    return isUsed(view, next)
        ? Registration.ofUsed(stored.get(), next, lateSchemas(view, next), mayBeOlder)
        : Registration.ofUnused(stored.get(), next);
  }

  static boolean isUsed(Snapshot view, FlowType type) {
    return view.exists(IS_TYPE_USED, type.name());
  }

  /** The kinds that have events and would get their first schema. */
  List<Kind> lateSchemas(Snapshot view, FlowType next) {
    return find(view, Optional.of(next.name()))
        .map(next::firstSchemasSince)
        .orElse(List.of())
        .stream()
        .filter(kind -> view.exists(IS_KIND_USED, kind.value()))
        .toList();
  }

  /** Waits for other registrations, and for transactions with the first event of a kind. */
  static void lock(Transaction tx, FlowType type) {
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.lock("flow_type");
      tx.defer(LOCK, type.name());
    }
  }

  /** Gives the types that an earlier release has stored in a PostgreSQL outbox today's rules. */
  public static void refreshRules(Transaction tx) {
    tx.defer(REFRESH_RULES);
  }

  static void put(Transaction tx, FlowType type) {
    tx.changeOne(PUT, type.name(), type.digest(), type.json());
  }

  /** Deletes a type without events, and returns false if another replica was first. */
  static boolean delete(Transaction tx, FlowType type) {
    return tx.change(DELETE, type.name()) == 1;
  }

  private static List<Map.Entry<String, String>> digests(Snapshot view) {
    return view.list(DIGESTS, row -> Map.entry(row.text(1), row.text(2)));
  }

  private FlowType compiled(Snapshot view, String name, String digest) {
    var type = cache.get(name);
    if (type == null || !type.digest().equals(digest)) {
      type = FlowType.ofStored(view.one(DEFINITION, row -> row.text(1), name));
      cache.put(name, type);
    }
    return type;
  }

  /** The types as one transaction sees them. It costs one query per typed kind. */
  public final class Lookup {
    private final Transaction tx;
    private final Map<Kind, Optional<FlowType>> types = new HashMap<>();
    private final Set<Kind> unused = new HashSet<>();

    private Lookup(Transaction tx) {
      this.tx = tx;
    }

    public Optional<FlowType> of(Kind kind) {
      return FlowType.named(
          kind.type(), name -> types.computeIfAbsent(kind, ignored -> read(kind, name)));
    }

    /** Spares the query for a kind that this transaction has found used, with its type's digest. */
    public void putUsed(Kind kind, String digest) {
      types.put(kind, kind.type().map(name -> compiled(tx, name, digest)));
    }

    /** Records that a kind that was looked up has an event, so that its type may only grow. */
    public void markUsed(Kind kind) {
      // The function append checks no kind that is listed there.
      if (unused.remove(kind) && !kind.isReserved()) {
        tx.changeOne(MARK_USED, kind.value(), kind.type());
      }
    }

    private Optional<FlowType> read(Kind kind, String name) {
      var stored =
          tx.find(OF_KIND, row -> new TypeVersion(row.text(1), row.flag(2)), kind.value(), name);
      var digest = stored.map(TypeVersion::digest);
      if (stored.isPresent() && !stored.get().isUsed) {
        unused.add(kind);
        if (tx.dialect() == Dialect.POSTGRES) {
          digest = tx.find(SHARE, row -> row.text(1), name);
        }
      }
      return digest.map(current -> compiled(tx, name, current));
    }
  }

  private record TypeVersion(String digest, boolean isUsed) {}
}
