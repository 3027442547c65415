package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Rows;
import dev.inorder.storage.Schema;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On a database that another process serves: within one process SQLite hides lost locks. */
@Timeout(120)
@Tag("proof")
class FrozenFileTest {
  private static final Schema SCHEMA =
      new Schema(77, FrozenFileTest.class, List.of("001-note.sql"));
  private static final String FILL =
      """
      WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 50000)
      INSERT INTO note (name, size) SELECT printf('%0200d', i), 1 FROM n\
      """;

  @TempDir Path folder;

  @Test
  void whatIsStillReadIsNotWrittenOver() throws IOException {
    var file = folder.resolve("note.db");
    try (var server = new Server(file)) {
      assertThat(server.beginsLogAnew()).isTrue();
      try (var before = FrozenFile.open(file, 77);
          var ignored = before.later()) {
        assertThat(server.beginsLogAnew()).isFalse();
      }
      assertThat(server.beginsLogAnew()).isTrue();
    }
  }

  @Test
  void whatWasDamagedSinceItWasOpenedIsNamed() throws IOException {
    var file = folder.resolve("large.db");
    try (var database = SqliteDatabase.open(file, SCHEMA, InstantSource.system(), ignored -> {})) {
      database.write(tx -> tx.change(FILL));
    }
    try (var frozen = FrozenFile.open(file, 77)) {
      var rows = frozen.rows("SELECT name FROM note NOT INDEXED", row -> row.text(1));
      try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        long size = channel.size();
        channel.write(ByteBuffer.allocate(Math.toIntExact(size) - 4_096), 4_096);
      }
      assertUnusable("large.db cannot be read", () -> drain(rows));
      assertUnusable("large.db cannot be read", frozen::identity);
      assertThat(frozen.soundness()).isNotEqualTo("ok");
      assertUnusable("cannot be copied to", () -> frozen.copyTo(folder.resolve("copy.db")));
    }
  }

  @Test
  void aQueryThatCannotBeAskedIsNoEmptyAnswer() {
    var file = folder.resolve("note.db");
    SqliteDatabase.open(file, SCHEMA, InstantSource.system(), ignored -> {}).close();
    try (var frozen = FrozenFile.open(file, 77)) {
      assertUnusable("no such table", () -> frozen.rows("SELECT 1 FROM other", row -> row.text(1)));
    }
  }

  @Test
  void whatCannotBeLookedThroughIsNotSound() {
    var file = folder.resolve("note.db");
    SqliteDatabase.open(file, SCHEMA, InstantSource.system(), ignored -> {}).close();
    var frozen = FrozenFile.open(file, 77);
    assertThat(frozen.soundness()).isEqualTo("ok");
    frozen.close();
    assertThat(frozen.soundness()).contains("closed");
  }

  private static void drain(Rows<?> rows) {
    while (rows.present().isPresent()) {
      rows.next();
    }
  }

  private static void assertUnusable(String part, ThrowingCallable work) {
    assertThatThrownBy(work).isInstanceOf(DatabaseUnusable.class).hasMessageContaining(part);
  }

  /** Another process, which writes a row and tries to begin its log anew whenever it is asked. */
  static final class Server implements AutoCloseable {
    private final Process process;

    Server(Path file) throws IOException {
      var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      process =
          new ProcessBuilder(
                  java,
                  "--enable-native-access=ALL-UNNAMED",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Server.class.getName(),
                  file.toString())
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
    }

    public static void main(String[] arguments) throws IOException, SQLException {
      var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      try (var connection = DriverManager.getConnection("jdbc:sqlite:" + arguments[0])) {
        Connections.ask(connection, "PRAGMA journal_mode = WAL");
        Connections.run(connection, "PRAGMA application_id = 77");
        Connections.run(connection, "CREATE TABLE note (name TEXT)");
        while (requests.readLine() != null) {
          Connections.run(connection, "INSERT INTO note VALUES ('a')");
          System.out.println(Connections.ask(connection, "PRAGMA wal_checkpoint(RESTART)"));
        }
      }
    }

    boolean beginsLogAnew() throws IOException {
      process.outputWriter().write("try\n");
      process.outputWriter().flush();
      var isBusy = process.inputReader().readLine();
      assertThat(isBusy).isIn("0", "1");
      return isBusy.equals("0");
    }

    @Override
    public void close() throws IOException {
      process.outputWriter().close();
      process.onExit().join();
    }
  }
}
