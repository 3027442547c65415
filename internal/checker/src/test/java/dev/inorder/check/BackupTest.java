package dev.inorder.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.sqlite.FrozenFile;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup that cannot be made whole. */
class BackupTest {
  @TempDir Path folder;

  private Path to = Path.of("");

  @BeforeEach
  void write() throws IOException {
    SqliteDatabase.open(
            folder.resolve("producer.db"),
            ProducerSchema.SQLITE,
            InstantSource.system(),
            ignored -> {})
        .close();
    SqliteDatabase.open(
            folder.resolve("consumer.db"),
            ConsumerSchema.SQLITE,
            InstantSource.system(),
            ignored -> {})
        .close();
    to = Files.createDirectory(folder.resolve("backup"));
  }

  @Test
  void anOlderCopyStaysAndNothingIsPutBesideIt() throws IOException {
    var older = Files.writeString(to.resolve("producer.db"), "an older one");
    assertThatThrownBy(this::make)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageStartingWith(older + " already exists and will not be overwritten; choose");
    assertThat(to).isDirectoryNotContaining(file -> !file.equals(older));
    assertThat(older).hasContent("an older one");
  }

  @Test
  void nothingStaysOfADatabaseThatCannotBeReadToItsEnd() throws IOException {
    long page = pageOfEffects();
    try (var channel = FileChannel.open(folder.resolve("consumer.db"), StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.allocate(4_096), (page - 1) * 4_096);
    }
    assertThatThrownBy(this::make)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("consumer.db cannot be copied");
    assertThat(to).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "manifest.json", "manifest.json consumer.db"})
  void killedBackupIsNeverRestoredAndCanBeRepeated(String unpublished) throws IOException {
    var draft = BackupDraft.in(to);
    if (!unpublished.isEmpty()) {
      make();
    }
    Files.createDirectory(draft);
    for (var name : unpublished.lines().flatMap(line -> Stream.of(line.split(" "))).toList()) {
      Files.move(to.resolve(name), draft.resolve(name));
    }
    Files.writeString(draft.resolve("producer.db-journal"), "partial");
    var restored = folder.resolve("restored.db");
    assertThatThrownBy(() -> new Backup(to).restoreProducer(restored))
        .hasMessageContaining("is incomplete");

    make();

    assertThat(to.toFile().list())
        .containsExactlyInAnyOrder("producer.db", "consumer.db", "manifest.json", ".gitignore");
    assertThat(to.resolve(".gitignore")).content().contains("/producer.db*\n", "/consumer.db*\n");
    assertThat(new Backup(to).restoreProducer(restored).database()).exists();
    assertThatThrownBy(this::make).hasMessageContaining("holds a complete backup");
  }

  @Test
  void folderIsUsedAgainOnceAllOfItsCopiesAreMovedAway() throws IOException {
    make();
    Files.delete(to.resolve("producer.db"));
    var source =
        Files.move(to.resolve("consumer.db"), to.resolve("consumer.db." + UUID.randomUUID()));
    assertThatThrownBy(this::make).hasMessageStartingWith(source + " already exists");
    Files.delete(source);

    make();

    assertThat(new Backup(to).restoreProducer(folder.resolve("restored.db")).database()).exists();
  }

  @Test
  void secondBackupIntoTheSameFolderIsRefused() {
    try (var ignored = BackupDraft.begin(to)) {
      assertThatThrownBy(this::make).hasMessageContaining("another backup is being written");
    }
  }

  @Test
  void lostFileOfASourceFailsTheBackup() throws IOException {
    Files.writeString(folder.resolve("consumer.db." + UUID.randomUUID() + ".lock"), "id 1");
    assertThat(
            new Backup(to)
                .make(folder.resolve("producer.db"), folder.resolve("consumer.db"))
                .faults())
        .extracting(Fault::kind)
        .containsExactly(Fault.Kind.MISSING_SOURCE);
  }

  private long pageOfEffects() {
    var find = "SELECT rootpage FROM sqlite_schema WHERE name = 'effect'";
    try (var consumer =
            FrozenFile.open(folder.resolve("consumer.db"), ConsumerRows.APPLICATION_ID);
        var rows = consumer.rows(find, row -> row.integer(1))) {
      return rows.present().orElseThrow();
    }
  }

  private void make() {
    new Backup(to).make(folder.resolve("producer.db"), folder.resolve("consumer.db"));
  }
}
