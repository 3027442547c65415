package dev.inorder.storage.sqlite;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Something lies where a file of a database is to be. */
class UnusableFilesTest {
  private static final Schema SCHEMA =
      new Schema(77, UnusableFilesTest.class, List.of("001-note.sql"));

  @TempDir Path folder;

  @Test
  void aFolderInPlaceOfTheLockIsNamed() throws IOException {
    Files.createDirectory(folder.resolve("note.db.lock"));
    assertRefused("the lock file", "note.db.lock cannot be used");
  }

  @Test
  void aFolderInPlaceOfTheLogsIndexIsNamed() throws IOException {
    open().close();
    Files.createDirectory(folder.resolve("note.db-shm"));
    assertRefused("the write-ahead log of", "note.db cannot be read");
  }

  @Test
  void whatCannotBeOpenedIsNamed() throws IOException {
    try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      socket.bind(UnixDomainSocketAddress.of(folder.resolve("note.db")));
      assertRefused("note.db cannot be opened");
    }
  }

  private void assertRefused(String... parts) {
    assertThatThrownBy(this::open)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContainingAll(parts);
  }

  private Database open() {
    return SqliteDatabase.open(
        folder.resolve("note.db"), SCHEMA, InstantSource.system(), ignored -> {});
  }
}
