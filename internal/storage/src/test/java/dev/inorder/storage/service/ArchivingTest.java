package dev.inorder.storage.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.Schema;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivingTest {
  @TempDir Path folder;

  @Test
  void aLedgerThatCannotBeReadIsTold() throws InterruptedException {
    var events = new LinkedBlockingQueue<DatabaseEvent>();
    var clock = InstantSource.system();
    var schema = new Schema(77, ArchivingTest.class, List.of());
    var archive = new Archive("SELECT position, at FROM nothing", List.of(), List.of());
    try (var database = SqliteDatabase.open(folder.resolve("a.db"), schema, clock, ignored -> {});
        var ignored = new Archiving(database, archive, Duration.ofDays(1), clock, events::add)) {
      assertThat(events.poll(20, TimeUnit.SECONDS))
          .isInstanceOf(DatabaseEvent.ArchivingFailed.class);
    }
  }
}
