package dev.inorder.consumer;

import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.steps;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.SqlInboxArchive;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.TraceParent;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.service.Archive;
import dev.inorder.storage.service.Migration;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class ConsumerMigrationTest {
  private static final String OTHER_SOURCE = "bc679113-a754-4cc8-84a4-e6b60a6157db";
  private static final Migration MIGRATION =
      new Migration(ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES);
  private static final InstantSource CLOCK = InstantSource.system();

  private static final EventContext CONTEXT =
      new EventContext(
          TraceParent.parse("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"),
          Optional.of(Instant.parse("2026-01-02T03:04:05.678Z")));

  @TempDir Path folder;
  private final Storage.Server server = new Storage.Server(PostgresServer.newPlace());

  @Test
  void everythingIsBroughtAlsoWhatIsArchivedAndWhatOtherSourcesHave() {
    var file = new Storage.LocalFile(folder.resolve("consumer.db"));
    List<String> before;
    try (var database = open(file);
        var other = open(file.beside(OTHER_SOURCE))) {
      receive(database, steps("A"));
      receive(database, List.of(step("B", 1), step("C", 2)));
      database.write(tx ->
          SqlInboxArchive.ARCHIVE.move(
              tx, new Archive.Window(0, Long.MAX_VALUE, CLOCK.instant().plusSeconds(60))));
      receive(other, steps("A"));
      before = rows(database);
    }
    List<String> told = new ArrayList<>();
    MIGRATION.run(file, server, told::add);
    MIGRATION.run(file, server, told::add);
    assertThat(told).endsWith(file + " was already migrated");

    try (var database = open(server);
        var other = open(server.beside(OTHER_SOURCE))) {
      assertThat(rows(database)).isEqualTo(before);
      assertThat(contexts(database, "A")).hasSize(3).containsOnly(CONTEXT);
      assertThat(contexts(other, "A")).hasSize(3).containsOnly(CONTEXT);
      assertThat(rows(other)).hasSize(6);
      assertThat(database.others()).containsExactly(OTHER_SOURCE);
      receive(database, List.of(step("C", 1)));
      assertThat(rows(database)).hasSizeGreaterThan(before.size()).containsAll(before);
      assertThat(contexts(database, "C")).hasSize(2).containsOnly(CONTEXT);
    }
  }

  @Test
  void archivedTypedEventsOfMoreThanOnePageArriveUnchanged() {
    var file = new Storage.LocalFile(folder.resolve("consumer.db"));
    var data = Data.of("{\"n\":1.50,\"s\":\"\\u0000%s\"}".formatted("é".repeat(125_000)));
    var events =
        IntStream.rangeClosed(1, 20)
            .mapToObj(seq ->
                new Event(
                    new EventId("😀" + seq),
                    new FlowId("订单/7"),
                    seq,
                    new Kind("log.line"),
                    1,
                    data));
    var all = new Archive.Window(0, Long.MAX_VALUE, CLOCK.instant().plusSeconds(3_600));
    List<String> before;
    try (var database = open(file)) {
      new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.OMIT, CLOCK, ignored -> {})
          .register(FlowType.parse("type: log".getBytes(UTF_8)));
      receive(database, events.toList());
      before = rows(database);
      var archive = SqlInboxArchive.ARCHIVE;
      int moved = database.write(tx -> archive.move(tx, all) + archive.move(tx, all));
      assertThat(moved).isEqualTo(19);
    }
    MIGRATION.run(file, server, ignored -> {});
    try (var database = open(server)) {
      assertThat(rows(database)).isEqualTo(before);
      assertThat(contexts(database, "订单/7")).isNotEmpty().containsOnly(CONTEXT);
    }
  }

  /** The file got its old name back, and was served once more. */
  @Test
  void whatWasDoneInTheFileAfterwardsIsNeitherLostNorMixedWithWhatWasBrought() throws IOException {
    var file = new Storage.LocalFile(folder.resolve("consumer.db"));
    try (var database = open(file)) {
      receive(database, List.of(step("A", 1), step("B", 1)));
    }
    MIGRATION.run(file, server, ignored -> {});
    Files.move(folder.resolve("consumer.db.moved"), file.path());
    List<String> now;
    try (var database = open(file)) {
      receive(database, List.of(step("A", 2)));
      now = rows(database);
    }
    assertThatThrownBy(() -> MIGRATION.run(file, server, ignored -> {}))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("would be lost");

    try (var whole = open(server)) {
      whole.write(tx -> tx.change("UPDATE identity SET is_whole = 0"));
    }
    MIGRATION.run(file, server, ignored -> {});
    try (var database = open(server)) {
      assertThat(rows(database)).isEqualTo(now);
    }
  }

  private static Database open(Storage storage) {
    return switch (storage) {
      case Storage.LocalFile(var path) ->
          SqliteDatabase.open(path, ConsumerSchema.SQLITE, CLOCK, ignored -> {});
      case Storage.Server(var url, var pools) ->
          PostgresDatabase.open(url, ConsumerSchema.POSTGRES, CLOCK, ignored -> {});
    };
  }

  private static void receive(Database database, List<Event> events) {
    new SchemaStore(database).supportUndecided(Set.of(1));
    var contexts = events.stream().collect(toMap(Event::eventId, ignored -> CONTEXT));
    SqlStores.inbox(database, InboxLimits.DEFAULT, CLOCK)
        .receive(events, contexts, Provenance.UNKNOWN);
    for (var event : events) {
      var flow = new FlowId(event.flowId().value());
      new SqlApplier(database, CLOCK, ignored -> {}).apply(flow, 3);
    }
  }

  private static List<EventContext> contexts(Database database, String flow) {
    return SqlStores.inbox(database, InboxLimits.DEFAULT, CLOCK)
        .listBySeq(new FlowId(flow), 0, 100)
        .stream()
        .map(InboxEntry::context)
        .toList();
  }

  private static List<String> rows(Database database) {
    return database.read(view ->
        view.list(
            """
            SELECT position, event_id || ' ' || body FROM inbox
            UNION ALL SELECT position, event_id || ' ' || body FROM archived
            UNION ALL SELECT position, event_id || ' ' || kind || ' ' || held FROM effect
            ORDER BY 1, 2\
            """,
            row -> row.integer(1) + " " + row.text(2)));
  }
}
