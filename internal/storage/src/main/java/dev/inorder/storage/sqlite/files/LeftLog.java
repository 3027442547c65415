package dev.inorder.storage.sqlite.files;

import dev.inorder.kit.database.DatabaseUnusable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The write-ahead log that a killed process left, held against what its index, the {@code -shm}
 * file, says of it: how many pages were committed, and their checksum. SQLite notes that after it
 * has synced the log, and does not look at it again: it reads a log up to the first page that is
 * damaged or missing, as if nothing had ever come after it.
 *
 * <p>The layouts are those of <a href="https://sqlite.org/walformat.html">WAL-mode File Format</a>.
 */
public record LeftLog(Path file, Index index) {
  private static final int HEADER = 32;
  private static final int CHECKSUM = 24;
  private static final int PAGE_HEADER = 24;

  /**
   * Passes if the log has all that was committed, or nothing is known of it. To be asked before
   * SQLite opens the database and makes the index anew. Another process may be serving it.
   *
   * @throws DatabaseUnusable if some of it is missing or damaged
   */
  public static void requireWhole(Path database) {
    var indexFile = Path.of(database + "-shm");
    try {
      var log = new LeftLog(Path.of(database + "-wal"), Index.read(indexFile));
      // Whoever serves the database changes the index before it writes over the log.
      if (!log.isWhole() && Index.read(indexFile).equals(log.index)) {
        throw new DatabaseUnusable(
            log.file
                + " is damaged or incomplete: "
                + (log.index.isMoved()
                    ? "it was fully checkpointed into the database, so remove it and " + indexFile
                    : "committed events are lost; restore the original file, or remove it and "
                        + indexFile
                        + " and restore a backup"));
      }
    } catch (IOException e) {
      throw new DatabaseUnusable("the write-ahead log of " + database + " cannot be read: " + e, e);
    }
  }

  /**
   * What the index says.
   *
   * @param pages committed ones of the log; 0 where nothing can be said
   * @param moved how many of them are in the database, too
   * @param salt what the log that is meant has in its header
   */
  record Index(int pages, int moved, int pageSize, Checksum checksum, long salt) {
    private static final int COPY = 48;
    private static final int SIZE = 100;

    static Index read(Path file) throws IOException {
      var bytes = start(file, SIZE).order(ByteOrder.nativeOrder());
      // The header is there twice; where the process was killed between the two, they differ.
      boolean isSound =
          bytes.limit() == SIZE && bytes.slice(0, COPY).equals(bytes.slice(COPY, COPY));
      return isSound
          ? new Index(
              bytes.getInt(16),
              bytes.getInt(96),
              Short.toUnsignedInt(bytes.getShort(14)),
              new Checksum(bytes.getInt(24), bytes.getInt(28)),
              bytes.order(ByteOrder.BIG_ENDIAN).getLong(32))
          : new Index(0, 0, 0, Checksum.OF_NOTHING, 0);
    }

    boolean isMoved() {
      // A log that is begun anew has no pages for a moment, and the old number of moved ones.
      return moved >= pages;
    }
  }

  /** SQLite's: each part goes on from the one before it. */
  private record Checksum(int first, int second) {
    static final Checksum OF_NOTHING = new Checksum(0, 0);

    Checksum with(ByteBuffer bytes) {
      int a = first;
      int b = second;
      while (bytes.hasRemaining()) {
        a += bytes.getInt() + b;
        b += bytes.getInt() + a;
      }
      return new Checksum(a, b);
    }
  }

  private boolean isWhole() throws IOException {
    var header = start(file, HEADER);
    if (index.pages == 0 || !isSound(header)) {
      // SQLite does not read it; that is how a power loss may leave a log that was begun anew.
      return index.isMoved();
    }
    // After a power loss the index may be that of an older log.
    return header.getLong(16) != index.salt || checksum(header).equals(index.checksum);
  }

  private static boolean isSound(ByteBuffer header) {
    return header.limit() == HEADER
        && Checksum.OF_NOTHING
            .with(header.slice(0, CHECKSUM).order(order(header)))
            .equals(checksumIn(header));
  }

  /** The checksum of the pages that were committed, or of those that are left of them. */
  private Checksum checksum(ByteBuffer header) throws IOException {
    var checksum = checksumIn(header);
    var page = ByteBuffer.allocate(PAGE_HEADER + index.pageSize).order(order(header));
    try (var channel = FileChannel.open(file)) {
      channel.position(HEADER);
      for (int i = 0; i < index.pages && channel.read(page.clear()) == page.capacity(); i++) {
        checksum = checksum.with(page.slice(0, 8).order(page.order()));
        checksum = checksum.with(page.position(PAGE_HEADER));
      }
    }
    return checksum;
  }

  private static Checksum checksumIn(ByteBuffer header) {
    return new Checksum(header.getInt(CHECKSUM), header.getInt(CHECKSUM + 4));
  }

  private static ByteOrder order(ByteBuffer header) {
    return (header.getInt(0) & 1) == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
  }

  private static ByteBuffer start(Path file, int bytes) throws IOException {
    var buffer = ByteBuffer.allocate(bytes);
    if (Files.exists(file)) {
      try (var channel = FileChannel.open(file)) {
        channel.read(buffer);
      }
    }
    return buffer.flip();
  }
}
