package dev.inorder.storage.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;

@Timeout(90)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SharedPoolTest {
  private static final Schema SCHEMA =
      new Schema(79, SharedPoolTest.class, List.of("001-note.sql"));
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");
  private static final int SIZE = 8;

  private final String name = "s" + UUID.randomUUID().toString().replace("-", "");
  private final Pools pools = Pools.of(SIZE);
  private final List<Database> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(Database::close);
    await().until(() -> connections() == 0);
  }

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  @Test
  void manySchemasUnderLoadStayWithinOnePool() {
    var all = IntStream.range(0, 12).mapToObj(i -> open("n" + i)).toList();

    var writes =
        IntStream.range(0, 48).mapToObj(i -> async(() -> add(all.get(i % all.size())))).toList();

    writes.forEach(CompletableFuture::join);
    assertThat(all).allSatisfy(database -> assertThat(count(database)).isEqualTo(4));
    assertThat(all).allSatisfy(database -> assertThat(database.fault()).isEmpty());
    await().until(() -> connections() <= SIZE);
  }

  @Test
  void schemaThatHangsLeavesConnectionsAndTheMonitorToTheOthers() throws SQLException {
    var hanging = open("hanging");
    var healthy = open("healthy");
    var release = new CompletableFuture<Boolean>();
    var stuck =
        IntStream.range(0, 20)
            .mapToObj(ignored -> async(() -> hanging.read(_ -> release.join())))
            .toList();
    try (var locker = DriverManager.getConnection(SERVER.url());
        var statement = locker.createStatement()) {
      statement.execute("BEGIN; LOCK TABLE %s_hanging.identity".formatted(name));
      await().until(() -> hanging.waitingWrites() >= 20 - SIZE);
      assertThat(hanging.fault()).isPresent();

      assertThat(add(healthy)).isOne();
      await().until(() -> healthy.fault().isEmpty());
      assertThat(hanging.fault()).isPresent();
    } finally {
      release.complete(true);
    }
    CompletableFuture.allOf(stuck.toArray(CompletableFuture[]::new))
        .exceptionally(ignored -> null)
        .join();
    await().until(() -> hanging.fault().isEmpty());
  }

  @Test
  void workThatNeedsASecondConnectionFinishesInAFullPool() {
    var database = open("nested");
    var allHoldOne = new Phaser(SIZE - 2);

    var reads =
        IntStream.range(0, SIZE - 2)
            .mapToObj(ignored ->
                async(() ->
                    database.read(_ -> {
                      allHoldOne.arriveAndAwaitAdvance();
                      return count(database);
                    })))
            .toList();

    assertThat(reads).extracting(CompletableFuture::join).containsOnly(0L);
  }

  @Test
  void lostSchemaFailsAloneAndClosesNoConnectionOfTheOthers() {
    var lost = open("lost");
    var healthy = open("healthy");
    SERVER.query("DROP SCHEMA %s_lost CASCADE".formatted(name));

    // The transaction is open while the loss is noticed.
    int written =
        healthy.write(tx -> {
          int rows = tx.change("INSERT INTO note (text, size) VALUES ('kept', 1)");
          assertThatThrownBy(() -> async(() -> add(lost)).join())
              .hasCauseInstanceOf(StorageUnavailable.class)
              .hasMessageContaining("tables are gone");
          return rows;
        });

    assertThat(written).isOne();
    assertThat(count(healthy)).isOne();
    assertThat(healthy.fault()).isEmpty();
  }

  @Test
  void restoreOfOneSchemaChangesOnlyItsIncarnation() {
    var restored = open("restored");
    var other = open("other");
    add(restored);
    SERVER.client("pg_dump", "--schema=" + name + "_restored", "--clean", "--file=" + name);
    add(restored);

    SERVER.client("psql", "-1qX", "--file=" + name);

    await().ignoreExceptions().until(() -> count(restored) == 1);
    assertThat(restored.incarnation()).isNotEqualTo(restored.identity());
    assertThat(add(other)).isOne();
    assertThat(other.incarnation()).isEqualTo(other.identity());
  }

  @Test
  void restartRunsTheHookOfEverySchemaEvenIfIdle() {
    List<Database> hooked = new CopyOnWriteArrayList<>();
    var all = List.of(open("a"), open("b"), open("c"));
    all.forEach(database -> database.onReconnect(ignored -> hooked.add(database)));

    SERVER.crash();
    SERVER.start();

    await().until(() -> hooked.containsAll(all));
    assertThat(all).allSatisfy(database -> assertThat(add(database)).isOne());
  }

  @Test
  void poolLastsUntilItsLastSchemaIsClosed() {
    var first = open("first");
    var second = open("second");

    first.close();
    assertThatThrownBy(() -> count(first)).isInstanceOf(StorageUnavailable.class);
    assertThat(add(second)).isOne();

    second.close();
    await().until(() -> connections() == 0);
    assertThat(count(open("second"))).isOne();
  }

  @Test
  void listenerHearsAnotherSchemaAlsoAfterItsConnectionWasEnded() {
    List<String> heard = new CopyOnWriteArrayList<>();
    open("listening").listen(name, heard::add);
    var sender = open("sending");
    await().until(() -> heard.contains(""));
    sender.announce(name, "it's first");
    await().until(() -> heard.contains("it's first"));

    heard.clear();
    SERVER.query(
        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE query LIKE 'LISTEN%'");

    await().until(() -> heard.contains(""));
    sender.announce(name, "second");
    await().until(() -> heard.contains("second"));
  }

  private Database open(String schema) {
    var url =
        "%1$s&ApplicationName=%2$s&currentSchema=%2$s_%3$s".formatted(SERVER.url(), name, schema);
    var database = PostgresDatabase.open(url, pools, SCHEMA, InstantSource.system(), ignored -> {});
    opened.add(database);
    return database;
  }

  private int connections() {
    return Integer.parseInt(
        SERVER.query(
            "SELECT count(*) FROM pg_stat_activity WHERE application_name = '%s'".formatted(name)));
  }

  private static <T> CompletableFuture<T> async(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
  }

  private static int add(Database database) {
    return database.write(tx ->
        tx.change("INSERT INTO note (text, size) VALUES (?, 1)", UUID.randomUUID().toString()));
  }

  private static long count(Database database) {
    return database.read(view -> view.one("SELECT count(*) FROM note", row -> row.integer(1)));
  }
}
