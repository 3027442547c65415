package dev.inorder.storage.sqlite;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.inorder.kit.database.DatabaseUnusable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Detects a database that is in use although its lock file is free. A hard link or a bind mount
 * gives the file a second name with a lock file and a log of its own, but SQLite's locks are on the
 * file itself, whichever version of a service holds them.
 *
 * <p>Closing a file drops all of a process's locks on it, so the files that this process serves are
 * looked up and never opened.
 */
final class FileUse {
  /** Every connection in WAL mode holds a shared lock on these bytes of the database. */
  private static final Range CONNECTED = new Range(0x4000_0002L, 510);

  private static final Object LOCK = new Object();

  /** It also holds one on this byte of the -shm file beside the name that it opened. */
  private static final Range ATTACHED = new Range(128, 1);

  private static final int FORMAT_AT = 18;
  private static final int WAL_FORMAT = 2;

  /** A connection that is opening or closing briefly holds only one of the two locks. */
  private static final int ATTEMPTS = 20;

  private static final Duration BACKOFF = Duration.ofMillis(25);

  /** The real paths that this process serves, by inode. */
  private static final Map<Object, Path> SERVED = new HashMap<>();

  private FileUse() {}

  private record Range(long start, long length) {}

  static void startServing(Path file) {
    synchronized (LOCK) {
      inode(file).ifPresent(inode -> SERVED.put(inode, file));
    }
  }

  static void stopServing(Path file) {
    synchronized (LOCK) {
      SERVED.values().removeIf(file::equals);
    }
  }

  static boolean isServedHere(Path file) {
    synchronized (LOCK) {
      return servedAs(file).isPresent();
    }
  }

  /**
   * Passes if the file's log is the one beside this name.
   *
   * @throws DatabaseUnusable if it is open under another name, or was last served under one
   */
  static void requireOwnLog(Path file) {
    synchronized (LOCK) {
      if (servedAs(file).isPresent()) {
        if (!servedAs(file).equals(Optional.of(read(file, file::toRealPath)))) {
          throw inUseElsewhere(file);
        }
      } else if (Files.isRegularFile(file) && read(file, () -> isInWalMode(file))) {
        var index = Path.of(file + "-shm");
        if (persists(file, () -> isLocked(file, CONNECTED) && !isAttached(index))) {
          throw inUseElsewhere(file);
        }
        int names = read(file, () -> (Integer) Files.getAttribute(file, "unix:nlink"));
        if (names > 1 && !DatabaseLock.wasServed(file)) {
          throw new DatabaseUnusable(
              "%s is one of %d hard links to a database, whose log is beside the name that its service uses; use that name, or remove the other links"
                  .formatted(file, names));
        }
      }
    }
  }

  /**
   * Passes if the file can be replaced.
   *
   * @throws DatabaseUnusable if any process has it open
   */
  static void requireUnused(Path file) {
    synchronized (LOCK) {
      requireOwnLog(file);
      if (isServedHere(file) || persists(file, () -> isLocked(file, CONNECTED))) {
        throw new DatabaseUnusable(file + " is in use by another process");
      }
    }
  }

  private static DatabaseUnusable inUseElsewhere(Path file) {
    return new DatabaseUnusable(
        file + " is in use by another process under another name, such as a hard link");
  }

  private static boolean persists(Path file, DatabaseUnusable.FileWork<Boolean> condition) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (!read(file, condition)) {
        return false;
      }
      LockSupport.parkNanos(BACKOFF.toNanos());
    }
    return true;
  }

  private static boolean isAttached(Path index) throws IOException {
    return Files.exists(index) && (!Files.isWritable(index) || isLocked(index, ATTACHED));
  }

  /** Testing for a shared lock needs write access, so without that no lock is found. */
  private static boolean isLocked(Path file, Range range) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isWritable(file)) {
      return false;
    }
    try (var channel = FileChannel.open(file, READ, WRITE)) {
      return channel.tryLock(range.start, range.length, false) == null;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** A backup's copy is not, until it is served. */
  static boolean isInWalMode(Path file) throws IOException {
    synchronized (LOCK) {
      var format = ByteBuffer.allocate(1);
      try (var channel = FileChannel.open(file)) {
        return channel.read(format, FORMAT_AT) == 1 && format.get(0) == WAL_FORMAT;
      }
    }
  }

  private static Optional<Path> servedAs(Path file) {
    return inode(file).map(SERVED::get);
  }

  private static Optional<Object> inode(Path file) {
    try {
      return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static <T> T read(Path file, DatabaseUnusable.FileWork<T> work) {
    return DatabaseUnusable.ifFails(file + " cannot be read", work);
  }
}
