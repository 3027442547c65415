package dev.inorder.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.server.HttpCall;
import dev.inorder.nodeapi.NodeCall;
import dev.inorder.nodeapi.StartedNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A request from the application's server, which has its own timeouts and connections. */
record GuestCall(NodeCall.Head head, NodeCall call) implements HttpCall {
  @Override
  public String method() {
    return head.method();
  }

  @Override
  public String path() {
    return head.path();
  }

  @Override
  public String query() {
    return head.query();
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(head.headers().get(name.toLowerCase(Locale.ROOT)));
  }

  @Override
  public String address() {
    return head.address();
  }

  @Override
  public boolean isTrusted() {
    return head.isTrusted();
  }

  @Override
  public long contentLength() {
    return head.length();
  }

  @Override
  public int read(byte[] buffer, Duration timeout) throws IOException {
    return call.read(buffer);
  }

  @Override
  public void endReading() {
    call.endReading();
  }

  @Override
  public boolean dropRest() {
    return true;
  }

  @Override
  public OutputStream respond(int status, Map<String, String> headers) throws IOException {
    return call.respond(status, headers);
  }

  /** A request that the application makes itself. */
  static final class InMemory implements NodeCall {
    private final InputStream in;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final CompletableFuture<StartedNode.Reply> reply = new CompletableFuture<>();
    private int status = ProblemCode.INTERNAL.status();

    InMemory(String body) {
      in = new ByteArrayInputStream(body.getBytes(UTF_8));
    }

    @Override
    public int read(byte[] buffer) throws IOException {
      return in.read(buffer);
    }

    @Override
    public void endReading() {}

    @Override
    public OutputStream respond(int status, Map<String, String> headers) {
      this.status = status;
      return out;
    }

    @Override
    public void end() {
      reply.complete(new StartedNode.Reply(status, out.toString(UTF_8)));
    }

    StartedNode.Reply awaitReply() {
      return reply.join();
    }
  }
}
