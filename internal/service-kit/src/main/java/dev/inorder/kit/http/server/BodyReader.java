package dev.inorder.kit.http.server;

import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Role;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;

/**
 * Reads the body of one request within bounds of type, size, time and memory. The memory is taken
 * until this is closed: whatever is made of the body is gone by then.
 */
final class BodyReader implements Request.Body, AutoCloseable {
  /**
   * How long a body may take altogether. The idle time-out of a connection is no bound: one byte a
   * second never meets it.
   */
  static final Duration DEADLINE = Duration.ofSeconds(10);

  /** The type of lines of JSON. */
  static final String LINES = "application/x-ndjson";

  private static final int CHUNK = 8 * 1024;

  private final HttpCall request;
  private final BodyFormat format;
  private final Limits limits;
  private final BodyMemory.Reservation place;

  BodyReader(HttpCall request, Limits limits) {
    this.request = request;
    this.format = BodyFormat.of(request);
    this.limits = limits;
    this.place = limits.memory().place();
  }

  /**
   * What all requests of a server have in common.
   *
   * @param deadline how long a head may take, and then its body
   */
  record Limits(Duration deadline, BodyMemory memory) {}

  @Override
  public void requireJson() {
    format.requireJson();
  }

  @Override
  public boolean isProxiedJson() {
    return Proxied.isLikely(request) && format.isJson();
  }

  /** Whether this is an NDJSON stream. One that cannot be read is refused. */
  boolean isLines() {
    boolean isLines = isOf(LINES);
    if (isLines) {
      format.requirePlainLines();
    }
    return isLines;
  }

  @Override
  public byte[] read(int limit) {
    boolean isGzip = format.isGzip();
    if (request.contentLength() > limit) {
      throw tooLarge(limit);
    }
    byte[] sent = readAll(limit);
    byte[] body = isGzip && sent.length > 0 ? decompress(sent, limit) : sent;
    place.work();
    return body;
  }

  @Override
  public boolean beginWait(Role role, int retained) {
    return place.beginWait(role, retained);
  }

  @Override
  public void close() {
    place.close();
  }

  private byte[] decompress(byte[] gzip, int limit) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip), CHUNK)) {
      var body = new ByteArrayOutputStream();
      var buffer = new byte[CHUNK];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (body.size() + read > limit) {
          throw new RequestRejected(
              ProblemCode.PAYLOAD_TOO_LARGE.problem(
                  "the body may be at most %d bytes after decompression".formatted(limit)));
        }
        place.arrived(read);
        body.write(buffer, 0, read);
      }
      return body.toByteArray();
    } catch (IOException e) {
      throw new RequestRejected(
          Problem.ofWhole(
              "Content-Encoding is gzip, but the body is not gzip, or is truncated or damaged"));
    }
  }

  private byte[] readAll(int limit) {
    try {
      return readInTime(limit);
    } catch (IOException e) {
      throw e.getCause() instanceof TimeoutException
          ? tooSlow()
          : new RequestRejected(Problem.ofWhole("the body is truncated or malformed"));
    } finally {
      request.endReading();
    }
  }

  /** Waits for each part of the body only as long as there is time left for the whole. */
  private byte[] readInTime(int limit) throws IOException {
    long end = System.nanoTime() + limits.deadline().toNanos();
    var body = new ByteArrayOutputStream();
    long announced = request.contentLength();
    var buffer = new byte[announced < 0 ? CHUNK : (int) Math.min(announced, CHUNK)];
    while (body.size() != announced) {
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (left <= 0) {
        throw tooSlow();
      }
      int read = request.read(buffer, Duration.ofMillis(left));
      if (read < 0) {
        break;
      }
      if (body.size() + read > limit) {
        throw tooLarge(limit);
      }
      place.arrived(read);
      body.write(buffer, 0, read);
    }
    return body.toByteArray();
  }

  @Override
  public boolean isOf(String wanted) {
    boolean isOf = format.mediaType().equals(wanted);
    if (isOf) {
      format.requireUtf8();
    }
    return isOf;
  }

  private RequestRejected tooSlow() {
    var rule = "the body must arrive within %d ms".formatted(limits.deadline().toMillis());
    return new RequestRejected(ProblemCode.REQUEST_TIMEOUT.problem(rule));
  }

  private static RequestRejected tooLarge(int limit) {
    return new RequestRejected(
        ProblemCode.PAYLOAD_TOO_LARGE.problem("the body may be at most %d bytes".formatted(limit)));
  }
}
