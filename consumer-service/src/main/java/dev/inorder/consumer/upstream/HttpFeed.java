package dev.inorder.consumer.upstream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.peer.Contact;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Fetches over HTTP, or from the producer in the same process. */
public final class HttpFeed implements Feed {
  /** Beyond the long poll, for the producer to respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Caller caller;
  private final Optional<ServiceClient> client;
  private final HttpOwnFeed own;
  private final CompletableFuture<Reply> closed = new CompletableFuture<>();
  private volatile CompletableFuture<Reply> running = closed;

  /**
   * Who fetches from whom.
   *
   * @param port where this consumer listens, so that a restored producer's operator can find it
   */
  public record Caller(String reader, Upstream upstream, int port, boolean hasTls) {}

  public HttpFeed(Caller caller, HttpOwnFeed own) {
    this.caller = caller;
    this.own = own;
    this.client =
        caller
            .upstream
            .remote()
            .map(remote ->
                new ServiceClient(
                    new Contact(
                        remote.url(), remote.token(), remote.authorities(), Optional.empty())));
  }

  @Override
  public Page fetch(Fetch request) throws InterruptedException {
    var body = FetchJson.write(caller, request).toString();
    var reply =
        client.isPresent()
            ? client
                .get()
                .post(
                    "readers/" + caller.reader + "/fetch",
                    body,
                    request.longestWait().plus(TIMEOUT))
            : fetchOwn(body);
    if (reply.status() != 200) {
      throw new PeerFailed(reply.failed("from " + where()).getMessage() + remedy(reply, request));
    }
    if (reply.body().isEmpty()) {
      throw reply.failed(
          "but the response from %s is not JSON; check the URL and any proxy".formatted(where()));
    }
    return FetchJson.read(reply.fields(), where());
  }

  @Override
  public void close() {
    client.ifPresent(ServiceClient::close);
    closed.completeExceptionally(new PeerFailed("the consumer is stopping"));
    running.completeExceptionally(new PeerFailed("the consumer is stopping"));
  }

  /** On a thread of its own, so that a stop need not wait for the long poll. */
  private Reply fetchOwn(String body) throws InterruptedException {
    var reply = new CompletableFuture<Reply>();
    running = reply;
    Thread.startVirtualThread(() -> {
      try {
        var response = own.fetch(caller.reader, body.getBytes(UTF_8));
        reply.complete(
            new Reply(
                response.status(),
                response.type(),
                Optional.empty(),
                "",
                Optional.of(JsonRequests.parse(response.body()))));
      } catch (InterruptedException | RuntimeException e) {
        reply.completeExceptionally(e);
      }
    });
    try {
      return (closed.isDone() ? closed : reply).get();
    } catch (ExecutionException e) {
      throw new PeerFailed(
          "its own producer failed: " + Objects.requireNonNullElse(e.getCause(), e).getMessage());
    }
  }

  private String where() {
    return caller
        .upstream
        .remote()
        .map(remote -> remote.url().toString())
        .orElse("its own producer");
  }

  private String remedy(Reply reply, Fetch request) {
    if (reply.text("code").equals(Optional.of("another_source"))) {
      return (". Correct the URL, or restore the producer's database. To start over with the new one, stop this service"
              + " once it has handled what it has, and remove %s")
          .formatted(request.state().place());
    }
    return switch (reply.status()) {
      case 401, 403 ->
          ". The upstream's token must be one that the producer lists as feed:%s:TOKEN"
              .formatted(caller.reader);
      case 404, 405 ->
          ". The URL must be that of the producer's port, and the producer must be new enough to have a feed";
      default -> "";
    };
  }
}
