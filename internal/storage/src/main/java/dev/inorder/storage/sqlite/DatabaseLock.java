package dev.inorder.storage.sqlite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.sqlite.files.FileOwner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file beside a database that one process holds locked while it serves, and that remembers
 * which database was served there. It is never the database itself: closing any handle of that
 * would drop SQLite's own locks.
 */
record DatabaseLock(Path file, FileChannel channel) implements AutoCloseable {
  private static final int LONGEST_TEXT = 200;

  /**
   * @throws DatabaseUnusable if another process holds it, or the file cannot be made
   */
  static DatabaseLock of(Path database) {
    var file = path(database);
    // Closing a second channel would drop the lock that this process holds.
    if (FileUse.isServedHere(database)) {
      throw new DatabaseUnusable(database + " is in use by another process");
    }
    return DatabaseUnusable.ifFails(
        "the lock file " + file + " cannot be used",
        () -> {
          var channel =
              FileChannel.open(
                  file,
                  Set.of(
                      StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                  PosixFilePermissions.asFileAttribute(
                      PosixFilePermissions.fromString("rw-------")));
          if (!isLocked(channel)) {
            channel.close();
            throw new DatabaseUnusable(database + " is in use by another process");
          }
          var lock = new DatabaseLock(file, channel);
          lock.shareOwner(database);
          return lock;
        });
  }

  static Path path(Path database) {
    return Path.of(database + ".lock");
  }

  /** Whether a service has written the lock file beside this name. It opens nothing. */
  static boolean wasServed(Path database) {
    return path(database).toFile().length() > 0;
  }

  /** A command that runs as root must not leave a lock file that the service cannot open. */
  private void shareOwner(Path database) throws IOException {
    if (channel.size() == 0 && Files.exists(database)) {
      FileOwner.of(database).tryToOwn(file);
    }
  }

  /** The id of the database that was last served here. */
  Optional<String> identity() {
    return words().findFirst();
  }

  /** How often that had been opened then; 0 where nothing is known of it. */
  long openings() {
    return words()
        .skip(1)
        .findFirst()
        .filter(word -> word.matches("[0-9]{1,18}"))
        .map(Long::valueOf)
        .orElse(0L);
  }

  private Stream<String> words() {
    var buffer = ByteBuffer.allocate(LONGEST_TEXT);
    use("read", () -> channel.read(buffer, 0));
    var text = UTF_8.decode(buffer.flip()).toString();
    return Arrays.stream(text.split("\\s+")).filter(word -> !word.isEmpty());
  }

  /** Writes over what was there at once: half of it must not be taken for nothing. */
  void remember(Identity identity) {
    var text = UTF_8.encode(identity.id() + " " + identity.openings() + "\n");
    use(
        "written",
        () -> {
          int written = channel.write(text, 0);
          channel.force(true);
          return written;
        });
  }

  @Override
  public void close() {
    use(
        "closed",
        () -> {
          channel.close();
          return channel;
        });
  }

  private void use(String how, DatabaseUnusable.FileWork<?> work) {
    DatabaseUnusable.ifFails("the lock file %s cannot be %s".formatted(file, how), work);
  }

  private static boolean isLocked(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }
}
