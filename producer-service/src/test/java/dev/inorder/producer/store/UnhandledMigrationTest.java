package dev.inorder.producer.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.storage.Schema;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The consumer is upgraded first, so the producer may have skipped its list of unhandled flows. */
class UnhandledMigrationTest {
  private static final int RELEASED_VERSION = 13;
  private static final String STEPS =
      "bb2e1842-fdfa-4241-b126-157969d6b67a.1.810.2_3-1798288797000";

  @ParameterizedTest
  @ValueSource(strings = {"", ".u0123456789abcdef"})
  void upgradeKeepsThePositionWithoutTheDigest(String digest, @TempDir Path folder) {
    var current = ProducerSchema.SQLITE;
    var released =
        new Schema(
            current.applicationId(),
            current.owner(),
            current.scripts().subList(0, RELEASED_VERSION));
    var file = folder.resolve("producer.db");
    try (var database =
        SqliteDatabase.open(file, released, InstantSource.system(), ignored -> {})) {
      database.write(tx -> tx.change("UPDATE consumer_position SET position = ?", STEPS + digest));
    }

    try (var database = SqliteDatabase.open(file, current, InstantSource.system(), ignored -> {})) {
      assertThat(database.read(ConsumerPositionTable::position)).isEqualTo(STEPS);
    }
  }
}
