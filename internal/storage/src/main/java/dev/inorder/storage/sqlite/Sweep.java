package dev.inorder.storage.sqlite;

import static dev.inorder.storage.sqlite.TreePage.POINTER;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;

/**
 * One pass through a database file, which writes zeros over the bytes that SQLite does not use, and
 * nothing else. What is unused is read from the file anew in each step; what is remembered between
 * steps only says where to look. The layout is that of <a
 * href="https://sqlite.org/fileformat2.html">Database File Format</a>.
 */
final class Sweep {
  /** Below this, a page number begins with 0 or 1, which is the type of no b-tree page. */
  private static final int TOO_MANY_PAGES = 1 << 25;

  private static final int LOCK_BYTE = 1 << 30;
  private static final int READ_AHEAD = 1_024;

  // Offsets in the file's header.
  private static final int PAGE_SIZE = 16;
  private static final int RESERVED_BYTES = 20;
  private static final int PAGE_COUNT = 28;
  private static final int FIRST_TRUNK = 32;
  private static final int FREE_COUNT = 36;
  private static final int LARGEST_ROOT = 52;

  private final RandomAccessFile file;
  private final int pageSize;
  private final byte[] zeros;

  /** Later pages are new, and so among those that were written. */
  private final int last;

  /**
   * Overflow pages that were passed. One that is freed before its cell is reached is not written.
   */
  private final BitSet overflowPages = new BitSet();

  private final BitSet freePages = new BitSet();
  private final BitSet trunks = new BitSet();
  private int pages;
  private boolean hasPointerMaps;
  private int next = 1;
  private int cached;

  /** A sweep of a database that has so many pages now. */
  Sweep(RandomAccessFile file, int pageSize, int pages) {
    this.file = file;
    this.pageSize = pageSize;
    this.zeros = new byte[pageSize];
    this.last = pages;
  }

  /** Has the system cache what the next step reads. Others may write meanwhile. */
  void readAhead() throws IOException {
    if (cached == 0) {
      try {
        readLayout();
      } catch (IOException e) {
        // The file is changing. A step finds out whether anything is wrong with it.
      }
    }
    int upTo = Math.min(last, next + READ_AHEAD);
    file.seek((long) cached * pageSize);
    file.read(new byte[(upTo - cached) * pageSize]);
    cached = upTo;
  }

  /**
   * Sweeps what was changed since the last step, and then goes on for a short time. The log must be
   * fully checkpointed, and the caller must hold the write lock.
   *
   * @param written the pages that were written since the last step, or since the start
   * @return whether the whole file is clean
   * @throws IOException also for a page that is not understood, which is left as it is
   */
  boolean step(BitSet written, Duration time) throws IOException {
    readLayout();
    var again = (BitSet) overflowPages.clone();
    again.and(freePages);
    again.or(written);
    again.clear(next, last + 1);
    for (int page = again.nextSetBit(1); page > 0; page = again.nextSetBit(page + 1)) {
      sweep(page);
    }
    long start = System.nanoTime();
    while (next <= cached && System.nanoTime() - start < time.toNanos()) {
      sweep(next++);
    }
    return next > last;
  }

  private void readLayout() throws IOException {
    var header = read(1);
    int size = header.getChar(PAGE_SIZE) == 1 ? 1 << 16 : header.getChar(PAGE_SIZE);
    require(size == pageSize && header.get(RESERVED_BYTES) == 0, "its page layout is unknown");
    pages = header.getInt(PAGE_COUNT);
    require(file.length() == (long) pages * pageSize, "its length is not that in its header");
    require(pages < TOO_MANY_PAGES, "it has too many pages");
    hasPointerMaps = header.getInt(LARGEST_ROOT) != 0;
    freePages.clear();
    trunks.clear();
    int trunk = header.getInt(FIRST_TRUNK);
    while (trunk != 0) {
      trunk = readTrunk(trunk);
    }
    require(freePages.cardinality() == header.getInt(FREE_COUNT), "its freelist is incomplete");
  }

  /** Notes a trunk of the freelist and its leaves, and returns the next trunk. */
  private int readTrunk(int number) throws IOException {
    noteFree(number);
    trunks.set(number);
    var trunk = read(number);
    int leaves = trunk.getInt(POINTER);
    require(leaves >= 0 && leaves <= pageSize / POINTER - 2, "its freelist is malformed");
    for (int i = 0; i < leaves; i++) {
      noteFree(trunk.getInt((2 + i) * POINTER));
    }
    return trunk.getInt(0);
  }

  private void noteFree(int number) throws IOException {
    require(isInUse(number) && number > 1, "its freelist is malformed");
    freePages.set(number);
  }

  private void sweep(int number) throws IOException {
    overflowPages.clear(number);
    if (freePages.get(number)) {
      var page = read(number);
      zero(number, page, trunks.get(number) ? (2 + page.getInt(POINTER)) * POINTER : 0, pageSize);
    } else if (isInUse(number)) {
      var page = read(number);
      if (beginsWithPageNumber(page)) {
        overflowPages.set(number);
      } else {
        sweepTree(number, page);
      }
    }
  }

  private void sweepTree(int number, ByteBuffer page) throws IOException {
    var tree = TreePage.parse(number, page);
    int start = tree.used().nextClearBit(0);
    while (start < pageSize) {
      int used = tree.used().nextSetBit(start);
      int end = used < 0 ? pageSize : used;
      zero(number, page, start, end);
      start = tree.used().nextClearBit(end);
    }
    for (var overflow : tree.overflows()) {
      sweepTail(overflow);
    }
  }

  /** Only its cell says how much of the last page of a chain is used. */
  private void sweepTail(TreePage.Overflow overflow) throws IOException {
    int room = pageSize - POINTER;
    require(overflow.bytes() / room < pages, "a payload is longer than the file");
    int number = overflow.firstPage();
    long left = overflow.bytes();
    for (; left > room; left -= room) {
      number = readOverflow(number).getInt(0);
    }
    var page = readOverflow(number);
    require(page.getInt(0) == 0, "a chain of overflow pages is too long");
    zero(number, page, POINTER + (int) left, pageSize);
  }

  private ByteBuffer readOverflow(int number) throws IOException {
    require(isInUse(number), "a chain of overflow pages is broken");
    var page = read(number);
    require(beginsWithPageNumber(page), "a chain of overflow pages leads into a b-tree");
    return page;
  }

  private static boolean beginsWithPageNumber(ByteBuffer page) {
    return page.getInt(0) >= 0 && page.getInt(0) < TOO_MANY_PAGES;
  }

  /** Whether it is a b-tree page or an overflow page. */
  private boolean isInUse(int number) {
    return number >= 1
        && number <= pages
        && number != lockPage()
        && !isPointerMap(number)
        && !freePages.get(number);
  }

  private boolean isPointerMap(int number) {
    if (!hasPointerMaps || number < 2) {
      return false;
    }
    int map = number - (number - 2) % (pageSize / 5 + 1);
    return number == (map == lockPage() ? map + 1 : map);
  }

  private int lockPage() {
    return LOCK_BYTE / pageSize + 1;
  }

  private ByteBuffer read(int number) throws IOException {
    var page = new byte[pageSize];
    file.seek((number - 1L) * pageSize);
    file.readFully(page);
    return ByteBuffer.wrap(page);
  }

  private void zero(int number, ByteBuffer page, int start, int end) throws IOException {
    if (!page.slice(start, end - start).equals(ByteBuffer.wrap(zeros, start, end - start))) {
      file.seek((number - 1L) * pageSize + start);
      file.write(zeros, start, end - start);
    }
  }

  private static void require(boolean condition, String fault) throws IOException {
    if (!condition) {
      throw new IOException(fault);
    }
  }
}
