package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the lines of a body in groups, as they arrive. Blank lines are passed over, and the last
 * one need not be ended.
 */
final class LineReader implements AutoCloseable {
  /** Bytes that a line may have. */
  static final int LONGEST = 1024 * 1024;

  /**
   * Bytes that are read at once. A longer line is a group by itself, and counts as a body in
   * memory.
   */
  private static final int CHUNK = BodyMemory.SHORT;

  private static final int LARGEST_GROUP = 1_000;

  private final InputStream in;
  private final BodyMemory memory;
  private BodyMemory.Reservation place;
  private byte[] buffer = new byte[CHUNK + 1];
  private int filled;

  /** Up to where there is no end of a line. */
  private int searched;

  private boolean isAtEnd;

  LineReader(InputStream in, BodyMemory memory) {
    this.memory = memory;
    this.place = memory.place();
    this.in = in;
  }

  /**
   * Waits for a whole line, and takes what other lines have arrived with it; none at the end.
   *
   * @throws RequestRejected if a line is too long
   */
  List<byte[]> next() throws IOException {
    if (buffer.length > CHUNK + 1) {
      buffer = Arrays.copyOf(buffer, CHUNK + 1);
      place.close();
      place = memory.place();
    }
    var lines = take();
    while (lines.isEmpty() && (searched < filled || !isAtEnd)) {
      if (searched == filled) {
        fill();
      }
      lines = take();
    }
    return lines;
  }

  /** Processes the current group within the memory limit for long bodies. */
  <T> T process(List<byte[]> group, Function<List<byte[]>, T> work) {
    place.work();
    try {
      return work.apply(group);
    } finally {
      place.endWork();
    }
  }

  private List<byte[]> take() {
    List<byte[]> lines = new ArrayList<>();
    int start = 0;
    int at = searched;
    for (; at < filled && lines.size() < LARGEST_GROUP && start <= CHUNK; at++) {
      if (buffer[at] == '\n') {
        int end = at > start && buffer[at - 1] == '\r' ? at - 1 : at;
        if (!isBlank(start, end)) {
          lines.add(Arrays.copyOfRange(buffer, start, end));
        }
        start = at + 1;
      }
    }
    System.arraycopy(buffer, start, buffer, 0, filled - start);
    filled -= start;
    searched = at - start;
    return lines;
  }

  private boolean isBlank(int start, int end) {
    return buffer[start] != '{'
        && new String(buffer, start, end - start, UTF_8).replace("\uFEFF", "").isBlank();
  }

  @Override
  public void close() {
    place.close();
  }

  private void grow() {
    if (filled > LONGEST) {
      var rule = "an NDJSON line may be at most %d bytes".formatted(LONGEST);
      throw new RequestRejected(ProblemCode.PAYLOAD_TOO_LARGE.problem(rule));
    }
    // The first chunk counts too, once the line is known to be long.
    place.arrived(buffer.length == CHUNK + 1 ? 2 * CHUNK : CHUNK);
    buffer = Arrays.copyOf(buffer, buffer.length + CHUNK);
  }

  private void fill() throws IOException {
    if (filled == buffer.length) {
      grow();
    }
    do {
      int read = in.read(buffer, filled, buffer.length - filled);
      if (read < 0) {
        isAtEnd = true;
        buffer[filled] = '\n';
        read = 1;
      }
      filled += read;
    } while (filled < buffer.length && in.available() > 0);
  }
}
