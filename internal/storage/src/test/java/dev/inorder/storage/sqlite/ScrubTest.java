package dev.inorder.storage.sqlite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("proof")
class ScrubTest {
  private static final Schema SCHEMA = new Schema(77, ScrubTest.class, List.of("001-secret.sql"));
  private static final long SEED = Long.getLong("inorder.seed", 49);
  private static final int IDS = 4_000;
  private static final int PAGE = 4_096;
  private static final Pattern MARKER = Pattern.compile("(<[0-9]{7}>)\\1*+");
  private static final String PUT =
      "INSERT INTO secret VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET name = excluded.name, body = excluded.body";

  @TempDir Path folder;
  private final Random random = new Random(SEED);
  private final Map<Long, Secret> live = new HashMap<>();
  private final Set<String> gone = new HashSet<>();
  private int markers;

  /** Both texts repeat a marker that no other row ever had. */
  private record Secret(String name, String body) {
    String marker() {
      return name.substring(0, 9);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"INCREMENTAL", "NONE"})
  void whileOthersWriteAndReadDeletedRowsLeaveBothFilesAndTheRestStays(String autoVacuum)
      throws Exception {
    open().close();
    try (var other = connect()) {
      Connections.run(other, "PRAGMA auto_vacuum = " + autoVacuum + "; VACUUM");
    }
    try (var database = open();
        var threads = Executors.newCachedThreadPool()) {
      for (int round = 0; round < 2; round++) {
        change(database, IDS);
        var deleted = Set.copyOf(gone);
        assertThat(leftOf(deleted)).isNotEmpty();

        var scrub = CompletableFuture.runAsync(database::scrub, threads);
        var reader = CompletableFuture.runAsync(() -> readUntil(scrub, database), threads);
        while (!scrub.isDone()) {
          change(database, 20);
          database.shrink();
        }
        scrub.join();
        reader.join();
        assertThat(leftOf(deleted)).as("seed %d", SEED).isEmpty();

        // The writer's cache brings nothing back.
        change(database, 200);
        assertThat(leftOf(deleted)).as("seed %d", SEED).isEmpty();
      }
      requireIntact(database);
    }
    try (var database = open()) {
      requireIntact(database);
    }
  }

  @Test
  void theTailOfAnOverflowPageIsSweptEvenIfItsRowIsDeletedDuringTheSweep() throws Exception {
    open().close();
    try (var other = connect();
        var raw = new RandomAccessFile(file().toFile(), "rw")) {
      // The last row's cell lies at the end, and its overflow pages at the start of the file.
      Connections.run(
          other,
          """
          INSERT INTO secret VALUES (0, '', hex(zeroblob(10000)));
          WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1500)
          INSERT INTO secret SELECT i, '', hex(zeroblob(1500)) FROM n;
          DELETE FROM secret WHERE id = 0;
          INSERT INTO secret VALUES (2000, '', hex(zeroblob(2100)));
          PRAGMA wal_checkpoint(TRUNCATE)
          """);
      var sql = "SELECT pageno FROM dbstat WHERE pagetype = 'overflow'";
      raw.seek(Long.parseLong(Connections.ask(other, sql)) * PAGE - 9);
      raw.writeBytes("<0000001>");
      var sweep = new Sweep(raw, PAGE, (int) (raw.length() / PAGE));
      sweep.readAhead();
      assertThat(sweep.step(new BitSet(), Duration.ofMinutes(1))).isFalse();
      assertThat(markersInFiles()).isNotEmpty();

      Connections.run(other, "DELETE FROM secret WHERE id = 2000; PRAGMA wal_checkpoint(TRUNCATE)");
      sweep.readAhead();
      assertThat(sweep.step(new BitSet(), Duration.ofMinutes(1))).isTrue();
      assertThat(markersInFiles()).isEmpty();
    }
  }

  @Test
  void anOlderReaderKeepsItsRowsAndTheScrubFailsUntilItEnds() throws Exception {
    try (var database = open();
        var reader = connect()) {
      change(database, 200);
      database.scrub();
      var sum = "SELECT sum(length(replace(body, '<', ''))) FROM secret";
      var before = database.read(view -> view.one(sum, row -> row.text(1)));
      Connections.run(reader, "BEGIN; SELECT count(*) FROM sqlite_schema");
      database.write(tx -> tx.change("DELETE FROM secret"));

      assertThatThrownBy(() -> database.scrub(Duration.ofMillis(50)))
          .isInstanceOf(StorageUnavailable.class)
          .hasMessageContaining("a reader");
      assertThat(Connections.ask(reader, sum)).isEqualTo(before);

      Connections.run(reader, "ROLLBACK");
      database.scrub();
      assertThat(markersInFiles()).isEmpty();
      assertThat(database.fault()).isEmpty();
    }
  }

  @Test
  void aMalformedPageIsLeftAsItIs() throws Exception {
    try (var database = open()) {
      change(database, 1);
      database.write(tx -> tx.change(PUT, 1, "name", "body"));
    }
    long root;
    try (var other = connect()) {
      var sql = "SELECT rootpage FROM sqlite_schema WHERE name = 'secret'";
      root = (Long.parseLong(Connections.ask(other, sql)) - 1) * PAGE;
    }
    try (var database = open();
        var raw = new RandomAccessFile(file().toFile(), "rw")) {
      // The page now claims to have no cells, which would make all of them unused.
      raw.seek(root + 3);
      raw.writeShort(0);

      assertThatThrownBy(database::scrub)
          .isInstanceOf(StorageUnavailable.class)
          .hasMessageContaining("not accounted for");
      assertThat(content("")).contains("namebody");
    }
  }

  @Test
  void neitherAScrubNorAnInterruptedOneDropsTheLocksOfSqlite() throws IOException {
    try (var database = open()) {
      // More than one step can sweep, so that there is a pause to interrupt.
      database.write(tx -> tx.change("INSERT INTO secret VALUES (1, '', hex(zeroblob(3000000)))"));
      Thread.currentThread().interrupt();
      var failure = catchThrowable(database::scrub);
      assertThat(Thread.interrupted()).isTrue();
      assertThat(failure).isInstanceOf(StorageUnavailable.class);
      database.scrub();

      // Only Linux lists locks.
      var locks = Path.of("/proc/locks");
      for (var suffix : Files.exists(locks) ? List.of("", "-shm") : List.<String>of()) {
        var inode = Files.getAttribute(Path.of(file() + suffix), "unix:ino");
        assertThat(Files.readString(locks)).contains(":" + inode + " ");
      }
    }
  }

  private void change(SqliteDatabase database, int rows) {
    for (int done = 0; done < rows; done += 200) {
      database.write(tx -> {
        for (int i = 0; i < Math.min(rows, 200); i++) {
          changeOne(tx);
        }
        return true;
      });
    }
  }

  private void changeOne(Transaction tx) {
    long id = random.nextInt(IDS) - 100L;
    var old = live.remove(id);
    if (old != null) {
      gone.add(old.marker());
    }
    if (old != null && random.nextBoolean()) {
      tx.change("DELETE FROM secret WHERE id = ?", id);
      return;
    }
    // Scattered, so that the index is balanced everywhere.
    var marker = "<%07d>".formatted(++markers * 7_654_321L % 10_000_000);
    var secret = new Secret(text(marker, 9), text(marker, 12));
    live.put(id, secret);
    tx.change(PUT, id, secret.name, secret.body);
  }

  private String text(String marker, int magnitudes) {
    int length = marker.length() + random.nextInt(8 << random.nextInt(magnitudes));
    return marker.repeat(length / marker.length() + 1).substring(0, length);
  }

  private static void readUntil(CompletableFuture<?> scrub, SqliteDatabase database) {
    var sql = "SELECT name, body FROM secret WHERE id >= ? LIMIT 20";
    for (int id = 0; !scrub.isDone(); id = (id + 20) % IDS) {
      int from = id;
      assertThat(
              database.<List<Secret>>read(
                  view -> view.list(sql, row -> new Secret(row.text(1), row.text(2)), from)))
          .allMatch(secret -> secret.body.startsWith(secret.marker()))
          .noneMatch(secret -> (secret.name + secret.body).contains("\0"));
    }
  }

  private void requireIntact(SqliteDatabase database) {
    String verdict = database.read(view -> view.one("PRAGMA integrity_check", row -> row.text(1)));
    assertThat(verdict).isEqualTo("ok");
    assertThat(database.read(ScrubTest::all).equals(live)).as("the rows are intact").isTrue();
  }

  private static Map<Long, Secret> all(Snapshot view) {
    var rows = new HashMap<Long, Secret>();
    view.list(
            "SELECT id, name, body FROM secret",
            row -> Map.entry(row.integer(1), new Secret(row.text(2), row.text(3))))
        .forEach(row -> rows.put(row.getKey(), row.getValue()));
    return rows;
  }

  private Set<String> leftOf(Set<String> deleted) throws IOException {
    var found = markersInFiles();
    found.retainAll(deleted);
    return found;
  }

  private Set<String> markersInFiles() throws IOException {
    var found = new HashSet<String>();
    // The log first, since a checkpoint moves pages out of it.
    MARKER.matcher(content("-wal") + content("")).results().forEach(hit -> found.add(hit.group(1)));
    return found;
  }

  /** Read by another process, so that SQLite keeps its locks in this one. */
  private String content(String suffix) throws IOException {
    try (var bytes = new ProcessBuilder("cat", file() + suffix).start().getInputStream()) {
      return new String(bytes.readAllBytes(), ISO_8859_1);
    }
  }

  private SqliteDatabase open() {
    return SqliteDatabase.open(file(), SCHEMA, InstantSource.system(), ignored -> {});
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + file());
  }

  private Path file() {
    return folder.resolve("secrets.db");
  }
}
