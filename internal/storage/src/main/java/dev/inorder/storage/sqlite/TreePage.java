package dev.inorder.storage.sqlite;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Which bytes of a b-tree page are in use, by section 1.6 of <a
 * href="https://sqlite.org/fileformat2.html">Database File Format</a>. Every byte of the cell
 * content area must be accounted for exactly once, as in SQLite's own integrity check.
 */
final class TreePage {
  /** The length of a page number. */
  static final int POINTER = 4;

  private static final int INDEX_INTERIOR = 2;
  private static final int TABLE_INTERIOR = 5;
  private static final int INDEX_LEAF = 10;
  private static final int TABLE_LEAF = 13;
  private static final int FILE_HEADER = 100;
  private static final int SMALLEST_CELL = 4;
  private static final int FREEBLOCK_HEADER = 4;

  /** The part of a cell's payload that lies in a chain of overflow pages. */
  record Overflow(int firstPage, long bytes) {}

  private final int number;
  private final ByteBuffer page;
  private final int header;
  private final int type;
  private final BitSet used;
  private final BitSet freeblocks;
  private final List<Overflow> overflows = new ArrayList<>();

  private TreePage(int number, ByteBuffer page) {
    this.number = number;
    this.page = page;
    this.header = number == 1 ? FILE_HEADER : 0;
    this.type = page.get(header);
    this.used = new BitSet(page.limit());
    this.freeblocks = new BitSet(page.limit());
  }

  /**
   * Reads a page that is in use, and has no reserved bytes.
   *
   * @throws IOException if it is not a well-formed b-tree page
   */
  static TreePage parse(int number, ByteBuffer page) throws IOException {
    var tree = new TreePage(number, page);
    try {
      tree.parse();
      return tree;
    } catch (IndexOutOfBoundsException | BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("page " + number + " points beyond its end", e);
    }
  }

  private void parse() throws IOException {
    require(type == INDEX_LEAF || type == TABLE_LEAF || isInterior(), "an unknown type");
    int pointers = header + (isInterior() ? 12 : 8);
    int gap = pointers + 2 * page.getChar(header + 3);
    int content = page.getChar(header + 5) == 0 ? 1 << 16 : page.getChar(header + 5);
    require(gap <= content && content <= page.limit(), "no room for its cells");
    used.set(0, content);
    for (int pointer = pointers; pointer < gap; pointer += 2) {
      int cell = page.getChar(pointer);
      claim(cell, Math.max(endOfCell(cell), cell + SMALLEST_CELL));
    }
    claimFreeblocks();
    int fragments = Byte.toUnsignedInt(page.get(header + 7));
    require(page.limit() - used.cardinality() == fragments, "bytes that are not accounted for");
    used.andNot(freeblocks);
    used.clear(gap, content);
  }

  /** The offsets of the bytes that SQLite may read. */
  BitSet used() {
    return used;
  }

  List<Overflow> overflows() {
    return overflows;
  }

  private boolean isInterior() {
    return type == INDEX_INTERIOR || type == TABLE_INTERIOR;
  }

  private int endOfCell(int cell) throws IOException {
    page.position(isInterior() ? cell + POINTER : cell);
    long payload = type == TABLE_INTERIOR ? 0 : varint();
    require(payload >= 0, "a payload of negative length");
    if (type == TABLE_INTERIOR || type == TABLE_LEAF) {
      varint();
    }
    int local = localPart(payload);
    int end = page.position() + local;
    if (local == payload) {
      return end;
    }
    overflows.add(new Overflow(page.getInt(end), payload - local));
    return end + POINTER;
  }

  /** How many bytes of a payload lie in the cell itself. */
  private int localPart(long payload) {
    int size = page.limit();
    int most = type == TABLE_LEAF ? size - 35 : (size - 12) * 64 / 255 - 23;
    if (payload <= most) {
      return (int) payload;
    }
    int least = (size - 12) * 32 / 255 - 23;
    int surplus = least + (int) ((payload - least) % (size - POINTER));
    return surplus <= most ? surplus : least;
  }

  private long varint() {
    long value = 0;
    for (int i = 0; i < 8; i++) {
      byte next = page.get();
      value = (value << 7) | (next & 0x7f);
      if (next >= 0) {
        return value;
      }
    }
    return (value << 8) | Byte.toUnsignedInt(page.get());
  }

  /** A chain that loops ends in an overlap. */
  private void claimFreeblocks() throws IOException {
    for (int block = page.getChar(header + 1); block != 0; block = page.getChar(block)) {
      int end = block + page.getChar(block + 2);
      require(end >= block + FREEBLOCK_HEADER, "a freeblock that is too short");
      claim(block, end);
      freeblocks.set(block + FREEBLOCK_HEADER, end);
    }
  }

  private void claim(int start, int end) throws IOException {
    int taken = used.nextSetBit(start);
    require(end <= (taken < 0 ? page.limit() : taken), "parts that overlap");
    used.set(start, end);
  }

  private void require(boolean condition, String fault) throws IOException {
    if (!condition) {
      throw new IOException("page " + number + " has " + fault);
    }
  }
}
