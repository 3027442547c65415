package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a request is answered with.
 *
 * @param stream what follows the headers in place of the body, where that is not known beforehand
 */
@SuppressWarnings("ArrayRecordComponent") // Responses are sent, never compared.
public record Response(
    int status, String type, Map<String, String> headers, byte[] body, Optional<Stream> stream) {
  /** The buffers of {@code JsonNode.toString} are per thread, and each request has a new thread. */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder().recyclerPool(JsonRecyclerPools.newBoundedPool(8)).build());

  /** Writes for as long as it has anything to say and the client listens. */
  @FunctionalInterface
  public interface Stream {
    void send(OutputStream to) throws IOException, InterruptedException;
  }

  public static Response json(int status, JsonNode body) {
    try {
      return text(status, "application/json", JSON.writeValueAsString(body));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * An object with one array, encoded item by item: as one string it takes several times its size.
   */
  public static Response jsonArray(String name, Iterator<? extends JsonNode> items) {
    var out = new ByteArrayBuilder();
    out.write(("{\"" + name + "\":[").getBytes(UTF_8));
    while (items.hasNext()) {
      out.write(items.next().toString().getBytes(UTF_8));
      if (items.hasNext()) {
        out.write(',');
      }
    }
    out.write("]}".getBytes(UTF_8));
    return new Response(200, "application/json", Map.of(), out.toByteArray(), Optional.empty());
  }

  public static Response text(int status, String type, String body) {
    return new Response(status, type, Map.of(), body.getBytes(UTF_8), Optional.empty());
  }

  /** Server-Sent Events, for as long as the source has any and the client listens. */
  public static Response events(EventStream.Source source) {
    return stream("text/event-stream", out -> source.send(new EventStream(out)));
  }

  /** JSON that many clients may be taking at once, and that is in memory only once. */
  public static Response shared(byte[] json) {
    return stream("application/json", to -> to.write(json));
  }

  public static Response stream(String type, Stream stream) {
    // Without this header nginx holds a response back until its buffer is full.
    return new Response(
        200, type, Map.of("X-Accel-Buffering", "no"), new byte[0], Optional.of(stream));
  }

  public Response with(String header, String value) {
    var extended = new LinkedHashMap<>(headers);
    extended.put(header, value);
    return new Response(status, type, extended, body, stream);
  }

  Response withType(String other) {
    return new Response(status, other, headers, body, stream);
  }
}
