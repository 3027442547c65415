package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;

/** Server-Sent Events to one client, each with its own id, by which the client can go on later. */
public final class EventStream {
  private final OutputStream out;

  EventStream(OutputStream out) {
    this.out = out;
  }

  /** Sends events until it has no more. */
  @FunctionalInterface
  public interface Source {
    void send(EventStream to) throws IOException, InterruptedException;
  }

  /**
   * Sends one event.
   *
   * @throws IOException if the client is gone
   */
  public void send(String name, String id, JsonNode data) throws IOException {
    write("event: %s\nid: %s\ndata: %s\n\n".formatted(name, id, data));
  }

  /**
   * Sends what no client shows, so that the connection is not taken for dead.
   *
   * @throws IOException if the client is gone
   */
  public void keepAlive() throws IOException {
    write(":\n\n");
  }

  private void write(String text) throws IOException {
    out.write(text.getBytes(UTF_8));
    out.flush();
  }
}
