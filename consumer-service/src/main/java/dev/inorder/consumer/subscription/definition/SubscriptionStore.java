package dev.inorder.consumer.subscription.definition;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The table {@code subscription}. Each change extends the audit chain, which other consumers poll.
 */
public final class SubscriptionStore {
  public static final int LIMIT = 64;

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String LIST =
      """
      SELECT name, id, definition, declared, starts, paused_at, paused_reason, down_at, down_reason, created_at
      FROM subscription WHERE ?1 IN ('', name) ORDER BY name\
      """;
  private static final String DEFINITION = "SELECT definition, name FROM subscription WHERE id = ?";

  /** What {@code subscribe} has created stays open to it, unless a file takes it over. */
  private static final String PUT =
      """
      INSERT INTO subscription (name, id, definition, declared, starts, created_at) VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT (name) DO UPDATE SET definition = excluded.definition, declared =
        CASE WHEN subscription.declared = 2 AND excluded.declared = 0 THEN 2 ELSE excluded.declared END\
      """;

  /** The row keeps its lease and outage, because its runner carries on. */
  private static final String RENAME =
      "UPDATE subscription SET name = ?, paused_at = NULL, paused_reason = NULL WHERE id = ?";

  /** By name too, because the ID may have passed to a successor. */
  private static final String DELETE = "DELETE FROM subscription WHERE id = ? AND name = ?";

  /** The function {@code subscription_start} has this query too. */
  private static final String LAST_DELETION =
      """
      SELECT json_extract(entry, '$.at') FROM audit WHERE entry LIKE '%"act":"delete","subject":"subscription %'
        AND entry NOT LIKE '%"reason":"temporary"}' ORDER BY position DESC LIMIT 1\
      """;

  private static final String SET_OUTAGE =
      "UPDATE subscription SET down_at = ?, down_reason = ? WHERE id = ? AND definition = ?";
  private static final String END_OUTAGE =
      "UPDATE subscription SET down_at = NULL, down_reason = NULL WHERE id = ?";

  private static final String DROP_PERMANENT_CLAIMS =
      "UPDATE subscription SET claims = jsonb_strip_nulls(claims) WHERE id = ?";

  /** Workers count as live for as long as in the function {@code subscription_claim}. */
  private static final String IS_RENEWED =
      "SELECT 1 FROM subscription WHERE id = ? AND abs(renewed_at - subscription_now()) <= 180000";

  private static final String LAST_CHANGE = "SELECT digest FROM %s ORDER BY position DESC LIMIT 1";

  private static final String LAST_CHANGE_AND_SCHEMA =
      "SELECT coalesce((%s), ''), current_schema()".formatted(LAST_CHANGE.formatted("audit"));

  private static final Duration LISTED_FOR = Duration.ofMillis(100);

  /**
   * The subscriptions as of a change.
   *
   * @param lastChangeQuery reads the last change from any schema of the database
   */
  public record Listed(
      String lastChange, String lastChangeQuery, List<Subscription> subscriptions) {
    public static final Listed NONE = new Listed("", "", List.of());
  }

  private volatile Listed listed = Listed.NONE;
  private volatile long listedUntil = System.nanoTime();
  private final ReplicaKindsTable replicas = new ReplicaKindsTable();
  private final Database database;
  private final InstantSource clock;
  private final SqlPauses pauses;

  public SubscriptionStore(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    this.pauses = new SqlPauses(clock);
  }

  public List<Subscription> list() {
    return database.read(view -> list(view, ""));
  }

  /**
   * The same for frequent calls on PostgreSQL that need only IDs and definitions. It may be
   * outdated, so whoever acts on it compares its last change.
   */
  public Listed definitions() {
    long now = System.nanoTime();
    if (now - listedUntil >= 0) {
      if (!database
          .peek(LAST_CHANGE_AND_SCHEMA, row -> row.text(1))
          .orElseThrow()
          .equals(listed.lastChange)) {
        listed =
            database.read(view -> {
              var all = list(view, "");
              return view.one(
                  LAST_CHANGE_AND_SCHEMA,
                  row ->
                      new Listed(
                          row.text(1),
                          LAST_CHANGE.formatted(Dialect.identifier(row.text(2)) + ".audit"),
                          all));
            });
      }
      listedUntil = now + LISTED_FOR.toNanos();
    }
    return listed;
  }

  public Optional<Subscription> find(String name) {
    return database.read(view -> list(view, name)).stream().findFirst();
  }

  /** Its definition as it is now, or nothing if it was deleted. */
  public Optional<Definition> definition(Subscription subscription) {
    return database.peek(
        DEFINITION, row -> StoredDefinition.read(row.text(2), row.text(1)), subscription.id());
  }

  /**
   * Whether live SQL workers keep its kinds up to date, so that none of them handles another kind.
   */
  public boolean followsWorkers(Subscription subscription) {
    return database.read(view -> view.exists(IS_RENEWED, subscription.id()));
  }

  /** By its ID, which outlasts a {@linkplain Handover handover}. */
  public Optional<Subscription> find(long id) {
    return list().stream().filter(each -> each.id() == id).findFirst();
  }

  /**
   * Stores all definitions or none. An existing subscription keeps its ID, start and pause. A new
   * one with a predecessor swaps ID and start with it.
   *
   * @param check sees each definition with the subscriptions stored before it, and throws to refuse
   */
  public List<Result> put(List<Wanted> all, BiConsumer<Definition, List<Subscription>> check) {
    return database.write(tx -> all.stream().map(each -> put(tx, each, check)).toList());
  }

  private Result put(Transaction tx, Wanted own, BiConsumer<Definition, List<Subscription>> check) {
    var definition = own.subscription.definition();
    var wanted =
        own.subscription.isDeclared() && tx.dialect() == Dialect.POSTGRES
            ? own.subscription.withKinds(replicas.join(tx, definition))
            : own.subscription;
    var stored = list(tx, "");
    check.accept(definition, stored);
    var same = stored.stream().filter(each -> each.name().equals(wanted.name())).findFirst();
    var old = same.or(() -> Handover.predecessor(definition, stored));
    if (old.isEmpty()) {
      create(tx, wanted);
      return Result.CREATED;
    }
    if (!KindPatterns.coversAll(old.get().definition().kinds(), definition.kinds())) {
      SqlBackfills.add(tx, old.get(), own.backfills);
    }
    if (same.isEmpty()) {
      takeOver(tx, wanted, old.get());
      return Result.CREATED;
    }
    return update(
        tx, wanted.with(wanted.definition().withStartOf(old.get().definition())), old.get());
  }

  /** When a subscription was last deleted, apart from temporary ones. */
  public Optional<Instant> lastDeletion() {
    return database.read(view -> view.find(LAST_DELETION, row -> Instant.parse(row.text(1))));
  }

  /**
   * Renews the kinds of this replica's file on PostgreSQL, and drops those that no replica has any
   * more.
   */
  public void renewKinds(List<Definition> file) {
    database.write(tx -> {
      replicas.expire(tx);
      var stored = list(tx, "");
      for (var own : file) {
        var kinds = replicas.renew(tx, own);
        stored.stream()
            .filter(old ->
                old.name().equals(own.name())
                    && old.isDeclared()
                    && !KindPatterns.areEquivalent(old.definition().kinds(), kinds))
            .forEach(old -> update(tx, old.withKinds(kinds), old));
      }
      return true;
    });
  }

  /**
   * Pauses the subscriptions that have left the files of all running replicas, and resumes those
   * that have returned.
   *
   * @return those subscriptions, as they were before
   */
  public List<Subscription> followFiles(List<Definition> own) {
    if (database.read(view -> removedOrReturned(view, own)).isEmpty()) {
      return List.of();
    }
    return database.write(tx -> {
      var changed = removedOrReturned(tx, own);
      for (var each : changed) {
        if (Removal.hasPaused(each)) {
          pauses.resume(tx, each, new Signature("consumer-service", "it is back in its file"));
        } else {
          pauses.pause(tx, each, new Signature("consumer-service", Removal.REASON));
        }
      }
      return changed;
    });
  }

  private static List<Subscription> removedOrReturned(Snapshot view, List<Definition> own) {
    return Removal.pending(
        list(view, ""),
        own,
        name -> view.dialect() == Dialect.POSTGRES && ReplicaKindsTable.isInAnyFile(view, name));
  }

  /** Notes on PostgreSQL that this replica has stopped. */
  public void leave() {
    database.writeReadCommitted(replicas::leave);
  }

  private Result update(Transaction tx, Subscription wanted, Subscription old) {
    if (old.definition().equals(wanted.definition()) && old.isDeclared() == wanted.isDeclared()) {
      return Result.UNCHANGED;
    }
    boolean keepsKinds = old.definition().kinds().equals(wanted.definition().kinds());
    // inorder check can find missing events only while the kinds have never changed.
    write(tx, wanted, keepsKinds ? "update" : "change_kinds");
    if (!keepsKinds && tx.dialect() == Dialect.POSTGRES) {
      tx.defer(DROP_PERMANENT_CLAIMS, old.id());
    }
    forgetEndpoint(tx, wanted, old);
    return Result.UPDATED;
  }

  /** Ends the outage and the pause that a replaced destination has caused. */
  private void forgetEndpoint(Transaction tx, Subscription wanted, Subscription old) {
    if (!wanted.definition().hasOtherEndpointThan(old.definition())) {
      return;
    }
    tx.changeOne(END_OUTAGE, old.id());
    if (old.pause().map(Condition::reason).equals(Optional.of(Subscription.GONE))) {
      pauses.resume(tx, old, new Signature("consumer-service", "the webhook was changed"));
    }
  }

  private void create(Transaction tx, Subscription wanted) {
    write(tx, wanted, "create");
    // An older file may still have a name that was handed over and then deleted.
    if (wanted.isDeclared()) {
      pauses
          .last(tx, wanted.name())
          .filter(last -> Handover.isMoved(last.reason()))
          .ifPresent(last -> pauses.pause(tx, wanted, last));
    }
  }

  private void takeOver(Transaction tx, Subscription wanted, Subscription old) {
    tx.changeOne(RENAME, wanted.name(), old.id());
    write(tx, wanted, "take_over");
    if (wanted.definition().hasOtherEndpointThan(old.definition())) {
      tx.changeOne(END_OUTAGE, old.id());
    }
    Handover.inheritedPause(old)
        .ifPresent(by -> pauses.pause(tx, list(tx, wanted.name()).getFirst(), by));
    var left =
        Subscription.unstored(wanted.id(), old.definition(), old.isDeclared(), wanted.starts());
    write(tx, left, "create");
    pauses.pause(tx, left, Handover.pauseFor(wanted.name()));
  }

  private void write(Transaction tx, Subscription wanted, String action) {
    tx.changeOne(
        PUT,
        wanted.name(),
        wanted.id(),
        StoredDefinition.write(wanted.definition()),
        wanted.isDeclared(),
        JSON.valueToTree(wanted.starts()).toString(),
        clock.millis());
    audit(tx, action, wanted);
  }

  public boolean delete(Subscription subscription) {
    return database.write(tx -> {
      boolean isDeleted = tx.change(DELETE, subscription.id(), subscription.name()) == 1;
      if (isDeleted) {
        audit(tx, "delete", subscription);
      }
      return isDeleted;
    });
  }

  /** Returns false if it was paused already. A rebuild replaces any other reason. */
  public boolean pause(Subscription subscription, Signature by) {
    return database.write(tx ->
        (!by.reason().equals(Subscription.GONE) || unlessRedirected(tx, subscription).isPresent())
            && pauses.pause(tx, subscription, by));
  }

  /** Returns false if it was not paused. */
  public boolean resume(Subscription subscription, Signature by) {
    return database.write(tx -> pauses.resume(tx, subscription, by));
  }

  public void setOutage(Subscription subscription, Optional<Condition> outage) {
    var since = outage.map(down -> down.since().toEpochMilli());
    database.writeReadCommitted(tx ->
        unlessRedirected(tx, subscription)
            .map(stored ->
                tx.change(
                    SET_OUTAGE, since, outage.map(Condition::reason), subscription.id(), stored)));
  }

  /** The stored definition, unless another consumer has changed the endpoint meanwhile. */
  private static Optional<String> unlessRedirected(Transaction tx, Subscription known) {
    return tx.find(DEFINITION, row -> row.text(1), known.id())
        .filter(stored ->
            !StoredDefinition.read(known.name(), stored).hasOtherEndpointThan(known.definition()));
  }

  /**
   * Audits an operator's action that takes effect in the sources' databases, and returns the
   * entry's position.
   */
  public long audit(String action, Subscription subscription, String events, Signature by) {
    return database.write(
        tx -> AuditTable.add(tx, clock.instant(), entry(action, subscription, events, by)));
  }

  public Instant now() {
    return clock.instant();
  }

  /** Whether {@link #audit} has returned this position for the same arguments. */
  public boolean isAudited(
      long position, String action, Subscription subscription, String events, Signature by) {
    return database.read(
        view -> AuditTable.has(view, position, entry(action, subscription, events, by)));
  }

  private static AuditTable.Entry entry(
      String action, Subscription subscription, String events, Signature by) {
    return new AuditTable.Entry(
        action, "subscription " + subscription.name() + ", " + events, by.actor(), by.reason());
  }

  private void audit(Transaction tx, String action, Subscription subscription) {
    var reason = subscription.isTemporary() ? "temporary" : "";
    var entry = new AuditTable.Entry(action, "subscription " + subscription.name(), "", reason);
    AuditTable.add(tx, clock.instant(), entry);
  }

  /** The one with this name, or all if the name is empty. */
  static List<Subscription> list(Snapshot view, String name) {
    return view.list(LIST, SubscriptionStore::subscription, name);
  }

  /** An earlier release stored the receiver's text with a pause by 410. */
  private static String pauseReason(String stored) {
    return stored.startsWith(Subscription.GONE) ? Subscription.GONE : stored;
  }

  private static Subscription subscription(Row row) {
    try {
      var definition = StoredDefinition.read(row.text("name"), row.text("definition"));
      return new Subscription(
          row.integer("id"),
          definition,
          row.integer("declared") == 1,
          JSON.readValue(row.text("starts"), new TypeReference<Map<String, Long>>() {}),
          row.time("paused_at")
              .map(since -> new Condition(since, pauseReason(row.text("paused_reason")))),
          // A successor in SQL has no endpoint, whatever its predecessor recorded.
          definition
              .destination()
              .flatMap(ignored -> row.time("down_at"))
              .map(since ->
                  new Condition(since, definition.secrets().hide(row.text("down_reason")))),
          row.time("created_at").orElse(Instant.EPOCH));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A subscription to store, with the stored events that its kinds get if they are added. */
  public record Wanted(Subscription subscription, Backfills backfills) {}

  /** What storing a definition did. */
  public enum Result implements Word {
    CREATED,
    UPDATED,
    UNCHANGED
  }
}
