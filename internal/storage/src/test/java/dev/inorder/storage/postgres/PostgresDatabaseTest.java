package dev.inorder.storage.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.SqlFailure;
import java.net.SocketTimeoutException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresDatabaseTest {
  private static final int SERVICE = 77;
  private static final Schema FIRST = schema(SERVICE, "001-note.sql");
  private static final Schema SECOND = schema(SERVICE, "001-note.sql", "002-counter.sql");

  private static final String ADD = "INSERT INTO note (text, size) VALUES (?, ?)";
  private static final String COUNT = "SELECT count(*) FROM note";
  private static final String NUMBER = "SELECT number FROM counter";
  private static final String SET_NUMBER = "UPDATE counter SET number = ?";

  private final List<DatabaseEvent> events = new CopyOnWriteArrayList<>();

  @Test
  void whatIsCommittedIsThereForOthersAndAfterwards() {
    var place = PostgresServer.newPlace();
    try (var one = open(place, FIRST);
        var other = open(place, FIRST)) {
      one.write(tx -> tx.change(ADD, "a", 1));
      assertThat(count(other)).isEqualTo(1);
      assertThat(other.identity()).isEqualTo(one.identity());
    }
    try (var later = open(place, FIRST)) {
      assertThat(count(later)).isEqualTo(1);
    }
  }

  @Test
  void ofWorkThatFailsNothingIsThere() {
    try (var database = open(PostgresServer.newPlace(), FIRST)) {
      assertThatThrownBy(() ->
              database.write(tx -> {
                tx.changeOne(ADD, "a", 1);
                throw new IllegalStateException("no");
              }))
          .hasMessage("no");
      assertThatThrownBy(() -> database.write(tx -> tx.change("INSERT INTO note VALUES (1)")))
          .isInstanceOf(SqlFailure.class);
      assertThat(count(database)).isZero();
      await().until(() -> database.fault().isEmpty());
    }
  }

  @Test
  void aDeferredWriteWithTheWrongRowCountRollsEverythingBack() {
    var add =
        """
        WITH changed AS (
          INSERT INTO note (text, size) SELECT * FROM unnest(?1::text[], ?2::bigint[]) AS given (text, size)
          WHERE size > 0 RETURNING 1
        )\
        """;
    try (var database = open(PostgresServer.newPlace(), FIRST)) {
      Function<Integer, Integer> write =
          size ->
              database.write(tx -> {
                tx.deferCounted(
                    add, List.of(List.of("a{\"?" + size, 1), List.of("b" + size, size)));
                return size;
              });

      assertThatThrownBy(() -> write.apply(0)).hasMessageContaining("unexpected row count 1");
      assertThat(count(database)).isZero();
      assertThat(write.apply(2)).isEqualTo(2);
      assertThat(database.peek("SELECT min(text) FROM note", row -> row.text(1)))
          .contains("a{\"?2");
    }
  }

  /**
   * Each reads first and then writes what follows from it. The threads fit into one pool, so none
   * waits for a connection.
   */
  @Test
  void nothingIsLostWhereManyChangeTheSameAtOnce() {
    int writes = 200;
    var place = PostgresServer.newPlace();
    try (var one = open(place, SECOND);
        var other = open(place, SECOND);
        var threads = Executors.newFixedThreadPool(16)) {
      var all =
          IntStream.range(0, writes)
              .mapToObj(i -> i % 2 == 0 ? one : other)
              .map(database -> CompletableFuture.runAsync(() -> countUp(database), threads))
              .toList();
      all.forEach(CompletableFuture::join);
      assertThat(number(one)).isEqualTo(writes);
    }
  }

  @Test
  void severalThatStartAtOnceMakeOneDatabase() {
    var place = PostgresServer.newPlace();
    var starts =
        IntStream.range(0, 8)
            .mapToObj(ignored -> CompletableFuture.supplyAsync(() -> open(place, SECOND)))
            .toList();
    var databases = starts.stream().map(CompletableFuture::join).toList();
    assertThat(databases.stream().map(Database::identity).distinct()).hasSize(1);
    databases.forEach(Database::close);
    assertThat(events).filteredOn(DatabaseEvent.Created.class::isInstance).hasSize(1);
  }

  @Test
  void anOlderSchemaIsBroughtUpToDateAndANewerOneIsRefused() {
    var place = PostgresServer.newPlace();
    open(place, FIRST).close();
    try (var database = open(place, SECOND)) {
      assertThat(number(database)).isZero();
    }
    assertThatThrownBy(() -> open(place, FIRST))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("newer version");
  }

  @Test
  void theDatabaseOfAnotherServiceIsRefused() {
    var place = PostgresServer.newPlace();
    open(place, FIRST).close();
    assertThatThrownBy(() -> open(place, schema(SERVICE + 1, "001-note.sql")))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("another service");
  }

  @Test
  void whatTakesTheIdOfAnotherIsServedOnlyOnceItIsWhole() {
    var place = PostgresServer.newPlace();
    try (var filling = PostgresDatabase.openToFill(place, FIRST, "other", InstantSource.system())) {
      assertThatThrownBy(() -> open(place, FIRST))
          .isInstanceOf(DatabaseUnusable.class)
          .hasMessageContaining("migrate");
      filling.markWhole();
    }
    try (var served = open(place, FIRST)) {
      assertThat(served.identity()).isEqualTo("other");
    }
    assertThatThrownBy(
            () -> PostgresDatabase.openToFill(place, FIRST, "a third", InstantSource.system()))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageEndingWith("it is already in use and will not be overwritten");
  }

  @Test
  void aServerThatIsNotThereIsSaidInALineWithoutThePassword() {
    assertThatThrownBy(() -> open("jdbc:postgresql://127.0.0.1:1/a?user=b&password=secret", FIRST))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageStartingWith("jdbc:postgresql://127.0.0.1:1/a cannot be used")
        .hasMessageNotContaining("secret");
  }

  @Test
  void aSchemaThatCannotBeMadeAndAHostThatIsNotKnownAreSaidInALine() {
    assertThatThrownBy(() -> open(PostgresServer.newPlace() + "&currentSchema=pg_a", FIRST))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageEndingWith("choose another currentSchema")
        .hasMessageNotContaining("\n");
    assertThatThrownBy(() -> open("jdbc:postgresql://nowhere.invalid/a", FIRST))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageEndingWith("the host nowhere.invalid cannot be resolved; correct the URL");
  }

  @Test
  void aDatabaseThatWasMadeElsewhereIsACopy() {
    var place = PostgresServer.newPlace();
    String identity;
    try (var original = open(place, FIRST)) {
      identity = original.identity();
      assertThat(original.incarnation()).isEqualTo(identity);
      original.write(tx -> tx.change("UPDATE identity SET cluster = 'another server'"));
    }
    try (var copy = open(place, FIRST)) {
      assertThat(copy.identity()).isEqualTo(identity);
      assertThat(copy.incarnation()).isNotEqualTo(identity);
      assertThat(events).filteredOn(DatabaseEvent.Restored.class::isInstance).hasSize(1);
    }
  }

  /** The server ends the connection while it commits. */
  @Test
  void whatBecameOfACommitIsUnknownWhereTheConnectionEndsInIt() {
    try (var database = open(PostgresServer.newPlace(), FIRST)) {
      database.write(tx ->
          tx.change(
              "CREATE FUNCTION end_it() RETURNS trigger LANGUAGE plpgsql"
                  + " AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NULL; END'"));
      database.write(tx ->
          tx.change(
              "CREATE CONSTRAINT TRIGGER end_it AFTER INSERT ON note"
                  + " DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION end_it()"));
      assertThatThrownBy(() -> database.write(tx -> tx.change(ADD, "a", 1)))
          .isInstanceOf(CommitUnknown.class);
      assertThat(count(database)).isZero();
    }
  }

  /** As a process that was stopped, or a machine that is gone: the server still holds its locks. */
  @Test
  void whoStandsStillInATransactionDoesNotHoldUpTheOthers() {
    var place = PostgresServer.newPlace();
    var stands = new CountDownLatch(1);
    var goesOn = new CountDownLatch(1);
    try (var one = open(place, SECOND);
        var other = open(place, SECOND)) {
      var still =
          CompletableFuture.runAsync(() ->
              one.write(tx -> {
                tx.changeOne(SET_NUMBER, 1);
                stands.countDown();
                awaitQuietly(goesOn);
                return tx;
              }));
      awaitQuietly(stands);
      await()
          .ignoreExceptionsInstanceOf(StorageUnavailable.class)
          .until(() -> other.write(tx -> tx.change(SET_NUMBER, 2)) == 1);
      goesOn.countDown();
      still.join();
    }
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void itGoesOnAfterTheServerWasAway() {
    try (var server = PostgresServer.with();
        var database = open(server.url(), FIRST)) {
      database.write(tx -> tx.change(ADD, "a", 1));
      server.crash();
      assertThatThrownBy(() -> database.write(tx -> tx.change(ADD, "b", 1)))
          .isInstanceOf(StorageUnavailable.class);
      assertThat(database.fault()).isPresent();
      server.start();
      await().until(() -> database.fault().isEmpty());
      database.write(tx -> tx.change(ADD, "c", 1));
      assertThat(count(database)).isEqualTo(2);
    }
  }

  @Test
  void slowMigrationAndWaitingInstanceOutlastTheRequestTimeouts() {
    // The migration lock is per service, so other tests do not wait for this one.
    int service = SERVICE + 100;
    var slow = schema(service, "001-note.sql", "002-slow.sql");
    var place = PostgresServer.newPlace();
    open(place, schema(service, "001-note.sql")).close();
    var url = place + "&socketTimeout=3&options=-c%20statement_timeout=5s";

    var starting = CompletableFuture.supplyAsync(() -> open(url, slow), Thread::startVirtualThread);
    try (var one = open(url, slow);
        var other = starting.join()) {
      assertThat(count(other)).isEqualTo(1);
      var name =
          "%s (schema %s)".formatted(PostgresUrl.name(url), PostgresUrl.schema(url).orElseThrow());
      assertThat(events).containsOnlyOnce(new DatabaseEvent.Migrating(name, 1, 2));
      assertThatThrownBy(() -> one.read(view -> view.find("SELECT pg_sleep(60)", ignored -> true)))
          .hasRootCauseInstanceOf(SocketTimeoutException.class);
    }
  }

  private static Schema schema(int service, String... scripts) {
    return new Schema(service, PostgresDatabaseTest.class, List.of(scripts));
  }

  private Database open(String url, Schema schema) {
    return PostgresDatabase.open(url, schema, InstantSource.system(), events::add);
  }

  private static void countUp(Database database) {
    database.write(
        tx -> tx.change(SET_NUMBER, tx.find(NUMBER, row -> row.integer(1)).orElseThrow() + 1));
  }

  private static long number(Database database) {
    return database.read(view -> view.find(NUMBER, row -> row.integer(1))).orElseThrow();
  }

  private static long count(Database database) {
    return database.read(view -> view.find(COUNT, row -> row.integer(1))).orElseThrow();
  }
}
