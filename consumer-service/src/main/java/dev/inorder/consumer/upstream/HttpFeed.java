package dev.inorder.consumer.upstream;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.service.Memo;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import dev.inorder.peer.ServiceClient.Contact;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Fetches over HTTP, or from the producer in the same process. */
public final class HttpFeed implements Feed {
  /** What a service or a proxy responds when a transfer took too long. */
  private static final Set<Integer> TIMED_OUT = Set.of(408, 502, 504);

  private final FetchSizes sizes = new FetchSizes();
  private final Caller caller;

  /** Creating the first client takes long, so it is left to the thread that fetches. */
  private final Optional<Supplier<ServiceClient>> client;

  private final HttpOwnFeed own;
  private final CompletableFuture<Reply> closed = new CompletableFuture<>();
  private volatile CompletableFuture<Reply> running = closed;
  private boolean knowsRestored;

  /**
   * Who fetches from whom.
   *
   * @param port where this consumer listens, so that a restored producer's operator can find it; 0
   *     if it has no port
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
                Memo.lazy(() ->
                    new ServiceClient(
                        new Contact(
                            remote.url(),
                            remote.token(),
                            remote.authorities(),
                            Optional.empty(),
                            remote.proxy()))));
  }

  @Override
  public Spare capacity(Fetch bare, Replica from) {
    return FetchJson.spare(
        sizes.capacity(FetchJson.bytes(FetchJson.write(caller, bare, from)), System.nanoTime()));
  }

  @Override
  public Optional<Page> fetch(Fetch request, Replica from) throws InterruptedException {
    var body =
        FetchJson.write(caller, request, from)
            .put("max", sizes.events())
            .put("knows_restored", knowsRestored || client.isEmpty())
            .toString();
    int sent = body.getBytes(UTF_8).length;
    long waitedUntil = System.nanoTime() + request.longestWait().toNanos();
    Supplier<Duration> took = () -> Duration.ofNanos(System.nanoTime() - waitedUntil);
    Reply reply;
    try {
      reply = post(body, request.longestWait().plus(sizes.silence()));
    } catch (PeerFailed e) {
      sizes.failed(sent, took.get());
      throw e;
    }
    if (reply.isTooLarge() && request.canShrink()) {
      sizes.tooLarge(sent, System.nanoTime());
      return Optional.empty();
    }
    if (TIMED_OUT.contains(reply.status())) {
      sizes.failed(sent, took.get());
    }
    var page = page(reply, request);
    knowsRestored = false;
    sizes.served(
        new FetchSizes.Transfer(sent, reply.text().length(), page.entries().size(), took.get()));
    return Optional.of(page);
  }

  private Reply post(String body, Duration silence) throws InterruptedException {
    return client.isPresent()
        ? client.get().get().postWhileMoving("readers/" + caller.reader + "/fetch", body, silence)
        : fetchOwn(body);
  }

  private Page page(Reply reply, Fetch request) {
    knowsRestored |= reply.status() == 503 && reply.text("code").equals(Optional.of("restored"));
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
    client.map(Supplier::get).ifPresent(ServiceClient::close);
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
    if (reply.proxy().isPresent()) {
      return ". Check that the proxy may reach it, or add its host to NO_PROXY";
    }
    return switch (reply.status()) {
      case 401, 403 ->
          ". The upstream's token must be one that the producer lists as feed:%s:TOKEN"
              .formatted(caller.reader);
      case 404, 405 -> ". The URL must be that of the producer's port or feed path";
      case 413 -> ". The request cannot be made smaller; let the proxy allow bodies of 256 KiB";
      default -> "";
    };
  }
}
