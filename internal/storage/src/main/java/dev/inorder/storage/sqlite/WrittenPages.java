package dev.inorder.storage.sqlite;

import dev.inorder.storage.SqlFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The pages that a connection has written, read from the log. SQLite copies and renumbers pages
 * with their unused bytes, so a write can bring a deleted row into a page that was swept.
 */
final class WrittenPages {
  private static final int HEADER = 32;
  private static final int PAGE_HEADER = 24;
  private static final int SALT = 16;

  private final Connection writer;
  private final RandomAccessFile log;
  private final int pageSize;
  private BitSet written = new BitSet();
  private long salt;
  private int seen;
  private @Nullable Exception failure;

  /** Those from now on. All calls must come from the writer's thread, between transactions. */
  WrittenPages(Connection writer, RandomAccessFile log, int pageSize) throws IOException {
    this.writer = writer;
    this.log = log;
    this.pageSize = pageSize;
    this.seen = Connections.pagesOfLog(writer);
    this.salt = seen > 0 ? read(SALT).getLong() : 0;
  }

  /** To be called after each commit, since the next one may begin the log anew. Never fails. */
  void committed() {
    try {
      readNew();
    } catch (IOException | SqlFailure e) {
      failure = e;
    }
  }

  /** The numbers of the pages since the last call. */
  BitSet take() throws IOException {
    if (failure != null) {
      throw new IOException("its log could not be followed", failure);
    }
    var taken = written;
    written = new BitSet();
    return taken;
  }

  private void readNew() throws IOException {
    int pages = Connections.pagesOfLog(writer);
    if (pages < 0) {
      throw new IOException("the length of the log is unknown");
    }
    long saltNow = pages > 0 ? read(SALT).getLong() : 0;
    for (long i = saltNow == salt ? seen : 0; i < pages; i++) {
      int number = read(HEADER + i * (PAGE_HEADER + pageSize)).getInt();
      if (number < 1) {
        throw new IOException("the log names page " + number);
      }
      written.set(number);
    }
    salt = saltNow;
    seen = pages;
  }

  private ByteBuffer read(long offset) throws IOException {
    var bytes = new byte[Long.BYTES];
    log.seek(offset);
    log.readFully(bytes);
    return ByteBuffer.wrap(bytes);
  }
}
