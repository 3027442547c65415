package dev.inorder.consumer.upstream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.subscription.definition.Backfills;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueProgress;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.Sources;
import dev.inorder.event.SourceId;
import dev.inorder.fixtures.Engine;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.storage.Database;
import dev.inorder.types.FlowType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A reader's stores without its threads, with two subscriptions. The test hands it the pages. */
final class PageReader implements Sources, AutoCloseable {
  static final InstantSource CLOCK = InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));
  static final String DOOR =
      """
      {"type":"door","initial":"shut","projection":"merge",
       "states":{"shut":{"on":{"opened":"open"}},"open":{"on":{"passed":"open","closed":"shut"}}}}\
      """;

  private static final SourceId SOURCE = new SourceId("00000000-0000-0000-0000-000000000000");

  final Database database;
  final SqlInbox inbox;
  final List<Throwable> failures = new ArrayList<>();
  private final Engine engine;
  private final SqlApplier applier;
  private final QueueStore queue;
  private final SubscriptionStore subscriptions;
  private UpstreamStore store;
  private int pages;

  PageReader(Engine engine, Path folder, boolean hasFastPath) {
    this.engine = engine;
    database = new SqlStores(engine, folder).database();
    inbox = SqlStores.inbox(database, InboxLimits.DEFAULT, CLOCK);
    applier = new SqlApplier(database, CLOCK, ignored -> {});
    var origin = new OriginStore(database, CLOCK);
    origin.settle(SOURCE);
    queue = new QueueStore(database, origin, CLOCK, ignored -> {});
    subscriptions = new SubscriptionStore(database, CLOCK);
    register(DOOR);
    register("{\"type\":\"log\"}");
    subscriptions.put(
        List.of(subscription(1, "all", "*"), subscription(2, "some", "door.passed")), (_, _) -> {});
    var fast =
        new SqlFastPage(
            inbox,
            applier,
            queue,
            engine == Engine.POSTGRES
                ? subscriptions::definitions
                : () -> SubscriptionStore.Listed.NONE,
            failures::add);
    store = new UpstreamStore(inbox, "test", List::of, Optional.of(fast).filter(_ -> hasFastPath));
    settle();
  }

  /** Forgets where flows end, which only the general path remembers. */
  void restartWithoutFastPath() {
    store = new UpstreamStore(inbox, "test", List::of, Optional.empty());
  }

  private static SubscriptionStore.Wanted subscription(long id, String name, String kind) {
    var json = "{\"from\":\"beginning\",\"kinds\":[\"%s\"]}".formatted(kind);
    return new SubscriptionStore.Wanted(
        Subscription.unstored(id, DefinitionReader.read(name, json), false, Map.of()),
        Backfills.NONE);
  }

  void register(String type) {
    var types = new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.OMIT, CLOCK, _ -> {});
    assertThat(types.register(FlowType.parse(type.getBytes(UTF_8))).isRefused()).isFalse();
  }

  InboxSnapshot state() {
    return store.state(new UpstreamStore.Scope(Optional.empty(), List.of()));
  }

  /** Stores a page, and returns whether it took the fast path. */
  boolean keep(Feed.Entry... entries) {
    return keep(state(), List.of(entries)).orElseThrow().applied().isPresent();
  }

  Optional<StoredPage> keep(InboxSnapshot state, List<Feed.Entry> entries) {
    var report = new Feed.Report(List.of(), true, 0, Optional.empty());
    var page =
        new Feed.Page(
            SOURCE,
            "cursor" + pages++,
            0,
            false,
            false,
            List.of(),
            entries,
            Map.of(),
            Optional.empty(),
            "bookmark",
            false);
    return store.keep(
        new Feed.Fetch(state, report, List.of(), List.of(), Duration.ZERO),
        page,
        Definition.From.BEGINNING);
  }

  /** Does what the apply loop and the subscriptions' runners would. */
  void settle() {
    inbox.flowsToApply(Optional.empty(), 1_000).forEach(flow -> applier.apply(flow, 1_000));
    for (var each : subscriptions.list()) {
      QueueProgress left;
      do {
        left = queue.advance(each, List.of(), () -> Optional.of(each.definition()), this);
      } while (left == QueueProgress.BEHIND);
    }
  }

  void change(String sql) {
    database.write(tx -> {
      tx.defer(sql);
      return true;
    });
  }

  List<String> column(String sql) {
    return database.read(view -> view.list(sql, row -> row.optionalText(1).orElse("null")));
  }

  /**
   * The rows of every table, without the columns that depend on chance, or on the order in which
   * different flows were applied.
   */
  Map<String, List<String>> tables() {
    boolean isPostgres = engine == Engine.POSTGRES;
    var columns =
        column(
            isPostgres
                ? "SELECT table_name || ' ' || column_name FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name) WHERE table_schema = current_schema() AND table_type = 'BASE TABLE' ORDER BY ordinal_position"
                : "SELECT own.name || ' ' || part.name FROM sqlite_schema AS own, pragma_table_info(own.name) AS part WHERE own.type = 'table'");
    Map<String, String> selections = new TreeMap<>();
    for (var each : columns) {
      if (!each.matches(
          "(identity|sqlite_\\w+) .*|(effect|subscription_event|stall|inbox_log|inbox_pending) position|subscription_feed incarnation")) {
        var parts = each.split(" ", 2);
        selections.merge(
            parts[0],
            "coalesce(CAST(\"%s\" AS text), '-')".formatted(parts[1]),
            (left, right) -> left + " || '|' || " + right);
      }
    }
    selections.replaceAll((table, row) -> "SELECT %s FROM \"%s\" ORDER BY 1".formatted(row, table));
    Map<String, List<String>> rows = new TreeMap<>();
    selections.forEach((table, sql) -> rows.put(table, column(sql)));
    return rows;
  }

  @Override
  public List<QueueStore> queues() {
    return List.of(queue);
  }

  @Override
  public List<QueueStore> discoverQueues() {
    return queues();
  }

  @Override
  public <T> Optional<T> attempt(QueueStore own, Function<QueueStore, T> work) {
    return Optional.of(work.apply(own));
  }

  @Override
  public Map<String, String> unusable() {
    return Map.of();
  }

  @Override
  public void close() {
    database.close();
  }
}
