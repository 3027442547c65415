package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.sqlite.DatabaseFile.Soundness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database with a damaged page behind a header that is sound. */
class SoundnessTest {
  private static final Schema SCHEMA = new Schema(77, SoundnessTest.class, List.of("001-note.sql"));
  private static final String FILL =
      """
      WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
      INSERT INTO note (name, size) SELECT printf('%0200d', i), 1 FROM n\
      """;

  @TempDir Path folder;
  private Path file;

  @BeforeEach
  void make() {
    file = folder.resolve("note.db");
    try (var database = open()) {
      int rows = database.write(tx -> tx.change(FILL, 10_000));
      assertThat(rows).isEqualTo(10_000);
    }
  }

  @Test
  void whatIsDamagedIsNotServed() throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(4_096), 40 * 4_096);
    }
    assertThatThrownBy(this::open)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("note.db is damaged; restore a backup: ");
  }

  @Test
  void whatIsSoundIsServed() {
    try (var database = open()) {
      assertThat(database.fault()).isEmpty();
    }
  }

  /** However far the look came, the connection does as it did before. */
  @Test
  void whatTakesTooLongToLookThroughIsServed() {
    var connection = new Connections(file).writing();
    for (int micros = 0; micros < 2_000; micros += 20) {
      Soundness.require(file, connection, Duration.ofNanos(1_000L * micros));
      assertThat(Connections.ask(connection, "SELECT count(*) FROM note")).isEqualTo("10000");
    }
    Connections.close(connection);
  }

  private Database open() {
    return SqliteDatabase.open(file, SCHEMA, InstantSource.system(), ignored -> {});
  }
}
