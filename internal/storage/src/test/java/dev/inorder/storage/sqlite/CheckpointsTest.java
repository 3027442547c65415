package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.Schema;
import dev.inorder.storage.SqlFailure;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

@Timeout(60)
@Tag("proof")
class CheckpointsTest {
  private static final Schema SCHEMA =
      new Schema(77, CheckpointsTest.class, List.of("001-note.sql"));

  /** Fills more pages of the log than may lie there while others wait to be written. */
  private static final String WRITE_MUCH =
      "INSERT INTO note VALUES (hex(zeroblob(512 * 11000)), 2)";

  private static final String WRITE_LITTLE = "UPDATE note SET size = 5 - size";

  @TempDir Path folder;
  private final List<DatabaseEvent> events = new ArrayList<>();

  @Test
  void aLongLogBeginsAnewWhileWritesGoOnWithoutARest() throws SQLException {
    try (var database = SqliteDatabase.open(file(), SCHEMA, InstantSource.system(), ignored -> {});
        var looking = DriverManager.getConnection("jdbc:sqlite:" + file())) {
      database.write(tx -> tx.change(WRITE_MUCH));
      assertThat(Connections.pagesOfLog(looking)).isGreaterThan(5_000);
      while (Connections.pagesOfLog(looking) > 5_000) {
        database.write(tx -> tx.change(WRITE_LITTLE));
      }
    }
  }

  @Test
  void aFailedSyncBesideTheWriterIsToldToTheWriter() throws SQLException {
    try (var writer = withLongLog();
        var checkpoints = failing(writer, SQLiteErrorCode.SQLITE_IOERR_FSYNC)) {
      checkpoints.committed();
      await()
          .untilAsserted(() ->
              assertThatThrownBy(checkpoints::committed)
                  .isInstanceOfSatisfying(
                      SqlFailure.class,
                      failure -> assertThat(ResultCode.of(failure).isFailedSync()).isTrue()));
      assertThat(events).isEmpty();
    }
  }

  @Test
  void aFullDiskIsToldOnceAndTriedAgainWhenTheLogHasGrown() throws SQLException {
    try (var writer = withLongLog();
        var checkpoints = failing(writer, SQLiteErrorCode.SQLITE_FULL)) {
      await()
          .until(() -> {
            checkpoints.committed();
            return !events.isEmpty();
          });
      for (int i = 0; i < 10; i++) {
        Connections.run(writer, WRITE_LITTLE);
        checkpoints.committed();
      }
      assertThat(events).singleElement().isInstanceOf(DatabaseEvent.CheckpointFailed.class);
    }
  }

  @Test
  void aLogThatCannotBeLookedAtIsToldToWhoListens() throws SQLException {
    var writer = withLongLog();
    try (var checkpoints = failing(writer, SQLiteErrorCode.SQLITE_FULL)) {
      writer.close();
      checkpoints.committed();
    }
    assertThat(events).singleElement().isInstanceOf(DatabaseEvent.CheckpointFailed.class);
  }

  private Path file() {
    return folder.resolve("log.db");
  }

  private Connection withLongLog() {
    SqliteDatabase.open(file(), SCHEMA, InstantSource.system(), ignored -> {}).close();
    var writer = new Connections(file()).checkpointing();
    Connections.run(writer, WRITE_MUCH);
    return writer;
  }

  /** Checkpoints of which those beside the writer fail. */
  private Checkpoints failing(Connection writer, SQLiteErrorCode how) {
    var beside =
        (Connection)
            Proxy.newProxyInstance(
                Connection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("close")) {
                    return null;
                  }
                  throw new SQLiteException("made to fail", how);
                });
    return new Checkpoints(writer, beside, "test", events::add);
  }
}
