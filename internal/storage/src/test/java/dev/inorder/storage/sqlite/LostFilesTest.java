package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of a database that vanish or lose some of their content, while it is served or after. */
@Timeout(30)
@Tag("proof")
class LostFilesTest {
  private static final Schema SCHEMA = new Schema(77, LostFilesTest.class, List.of("001-note.sql"));
  private static final String INSERT = "INSERT INTO note (name, size) VALUES (?, 1)";

  private static final int LATER = 20;

  @TempDir Path folder;
  private final List<DatabaseEvent> events = Collections.synchronizedList(new ArrayList<>());

  /** What may happen to a write-ahead log while nobody serves its database. */
  enum Loss {
    CUT {
      @Override
      void happenTo(Path log) throws IOException {
        try (var channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
          channel.truncate(channel.size() - 1);
        }
      }
    },
    OTHER_BIT_IN_HEADER {
      @Override
      void happenTo(Path log) throws IOException {
        flip(log, 20);
      }
    },
    OTHER_BIT_IN_PAGE {
      @Override
      void happenTo(Path log) throws IOException {
        flip(log, (int) Files.size(log) - 1);
      }
    },
    EMPTIED {
      @Override
      void happenTo(Path log) throws IOException {
        Files.write(log, new byte[0]);
      }
    },
    DELETED {
      @Override
      void happenTo(Path log) throws IOException {
        Files.delete(log);
      }
    };

    abstract void happenTo(Path log) throws IOException;

    private static void flip(Path log, int at) throws IOException {
      var bytes = Files.readAllBytes(log);
      bytes[at] ^= 1;
      Files.write(log, bytes);
    }
  }

  @Test
  void whatAKilledProcessCommittedIsThereAgain() {
    try (var database = open(killedWithItsLog())) {
      assertThat(names(database)).hasSize(1 + LATER);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLogThatLostWhatWasCommittedIsNotServedAsIfNothingWereMissing(Loss loss) throws IOException {
    var killed = killedWithItsLog();
    loss.happenTo(beside(killed, "-wal"));
    // Who looks first must not make it look whole to who comes next.
    for (ThrowingCallable opening :
        List.<ThrowingCallable>of(
            () -> FrozenFile.open(killed, 77), () -> open(killed), () -> open(killed))) {
      assertThatThrownBy(opening)
          .isInstanceOf(DatabaseUnusable.class)
          .hasMessageContaining("note.db-wal is damaged or incomplete: committed events are lost");
    }
  }

  @Test
  void aLogThatIsWhollyInTheDatabaseIsNotMissed() throws IOException {
    var moved = killedWithItsLogMoved();
    Files.delete(beside(moved, "-wal"));
    try (var database = open(moved)) {
      assertThat(names(database)).containsExactly("a");
    }
  }

  /** Its first pages would be played over newer ones. */
  @Test
  void aDamagedLogThatIsWhollyInTheDatabaseIsToBeRemoved() throws IOException {
    var moved = killedWithItsLogMoved();
    Loss.flip(beside(moved, "-wal"), 100);
    assertThatThrownBy(() -> open(moved))
        .hasMessageContaining("it was fully checkpointed into the database, so remove it and ");
    Files.delete(beside(moved, "-wal"));
    Files.delete(beside(moved, "-shm"));
    try (var database = open(moved)) {
      assertThat(names(database)).containsExactly("a");
    }
  }

  /** A power loss may leave an index that is older than the log. */
  @Test
  void anOlderIndexSaysNothingOfANewerLog() throws IOException {
    var older = killedWithItsLogMoved();
    try (var database = open(file())) {
      insert(database, "b");
      insert(database, "c");
      var newer = copy("newer");
      Files.copy(beside(older, "-shm"), beside(newer, "-shm"), StandardCopyOption.REPLACE_EXISTING);
      try (var again = open(newer)) {
        assertThat(names(again)).containsExactly("a", "b", "c");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-wal", "-shm"})
  void aWriteToAFileThatWasMovedAwayIsNotAnsweredAsCommitted(String suffix) throws IOException {
    var moved = folder.resolve("moved");
    try (var database = open(file())) {
      insert(database, "a");
      Files.move(beside(file(), suffix), moved);
      assertThatThrownBy(() -> insert(database, "b"))
          .isInstanceOfAny(CommitUnknown.class, StorageUnavailable.class);
      await().until(() -> database.fault().isPresent());
      assertThat(database.fault()).get().asString().contains("was moved or deleted");
      await()
          .untilAsserted(() ->
              assertThat(events).filteredOn(DatabaseEvent.Broken.class::isInstance).hasSize(1));
    }
    Files.move(moved, beside(file(), suffix));
    try (var database = open(file())) {
      assertThat(names(database)).contains("a");
    }
  }

  @Test
  void aLogThatIsCutIsWrittenNoMore() throws IOException {
    try (var database = open(file())) {
      IntStream.range(0, LATER).forEach(i -> insert(database, "a" + i));
      Loss.CUT.happenTo(beside(file(), "-wal"));
      assertThatThrownBy(() -> insert(database, "b")).isInstanceOf(StorageUnavailable.class);
      assertThat(database.fault()).get().asString().contains("was truncated while in use");
    }
  }

  @Test
  void aLogThatAnotherProcessTookTheEndOfAsItMayDoesNoHarm() throws SQLException {
    try (var database = open(file());
        var other = DriverManager.getConnection("jdbc:sqlite:" + file())) {
      insert(database, "a");
      assertThat(Connections.ask(other, "PRAGMA wal_checkpoint(TRUNCATE)")).isEqualTo("0");
      assertThat(beside(file(), "-wal")).isEmptyFile();
      insert(database, "b");
      assertThat(names(database)).containsExactly("a", "b");
      assertThat(database.fault()).isEmpty();
    }
  }

  @Test
  void anotherFileInItsPlaceIsNoticedThoughNobodyWrites() throws IOException {
    try (var database = open(file())) {
      var other = Files.createFile(folder.resolve("other"));
      Files.move(other, file(), StandardCopyOption.REPLACE_EXISTING);
      await().until(() -> database.fault().isPresent());
      assertThat(database.fault()).get().asString().contains("note.db was replaced");
    }
  }

  /**
   * A database as a killed process leaves it: all but the first write is in the log alone. They are
   * more than the log had to take when the database was made, so its end is of them.
   */
  private Path killedWithItsLog() {
    try (var database = open(file())) {
      insert(database, "a");
      // What a reader still sees the old of is not moved into the database.
      return database.read(view -> {
        view.list("SELECT name FROM note", row -> row.text(1));
        IntStream.range(0, LATER).forEach(i -> insert(database, "b" + i));
        return copy("killed");
      });
    }
  }

  /** The same once all of the log is in the database, too. */
  private Path killedWithItsLogMoved() {
    try (var database = open(file())) {
      insert(database, "a");
      await().until(() -> isMoved(copy("moved")));
      // That copy may have the database from before the checkpoint, and the index from after it.
      return copy("moved");
    }
  }

  /** By the index: how many pages the log has, and how many of them are in the database. */
  private static boolean isMoved(Path database) throws IOException {
    var index = ByteBuffer.wrap(Files.readAllBytes(beside(database, "-shm")));
    return index.getInt(16) == index.getInt(96);
  }

  /** Copies from outside: to close one of these files in this process would drop SQLite's locks. */
  private Path copy(String name) {
    try {
      var to = Files.createDirectories(folder.resolve(name));
      var command = List.of("sh", "-c", "cp note.db note.db-wal note.db-shm \"$0\"", to.toString());
      int code = new ProcessBuilder(command).directory(folder.toFile()).start().waitFor();
      assertThat(code).isZero();
      return to.resolve("note.db");
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private Path file() {
    return folder.resolve("note.db");
  }

  private static Path beside(Path file, String suffix) {
    return Path.of(file + suffix);
  }

  private Database open(Path file) {
    return SqliteDatabase.open(file, SCHEMA, InstantSource.system(), events::add);
  }

  private static void insert(Database database, String name) {
    database.write(tx -> tx.change(INSERT, name));
  }

  private static List<String> names(Database database) {
    return database.read(
        view -> view.list("SELECT name FROM note ORDER BY name", row -> row.text(1)));
  }
}
