package dev.inorder.relay.progress;

import dev.inorder.event.SourceId;
import dev.inorder.kit.service.Version;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.relay.progress.ProgressFeed.Changes;
import dev.inorder.relay.transport.http.HttpOutbox;
import dev.inorder.relay.transport.http.HttpOutbox.Fence;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What both sides say of progress over HTTP. */
public final class HttpProgressFeed implements ProgressFeed, AutoCloseable {
  private static final String PATH = "progress";
  private static final String POSITION = "[A-Za-z0-9._:-]{0,200}";

  private static final int FULL_PAGE = 500;

  /** A page of this size that times out is more likely to have met an outage than a slow link. */
  private static final int SMALL_PAGE = 16;

  /** Without this header, a producer of release 0.5 holds back erasures and bases. */
  private static final Map<String, String> CAPABILITIES =
      Map.of("Inorder-Capabilities", "deletion");

  private final ServiceClient producer;
  private final ServiceClient consumer;
  private final Fence fence;

  /**
   * Changes per page: halved when a page is too large for a proxy or times out, and raised slowly.
   */
  private int pageSize = FULL_PAGE;

  public HttpProgressFeed(Contact producer, Contact consumer, Fence fence) {
    this.fence = fence;
    this.producer = new ServiceClient(producer);
    this.consumer = new ServiceClient(consumer);
  }

  @Override
  public Position position() {
    var reply = producer.get(PATH, HttpOutbox.LONGEST_REQUEST).requireOk("the producer");
    var position =
        position(
            reply,
            reply.fields().spelled("source", SourceId.RULE, SourceId::parse),
            bookmark(reply));
    requireMember(reply, "bookmark", "the producer");
    return position;
  }

  @Override
  public Changes changes(Position since, Duration patience) {
    var source = since.source().map(id -> "&source=" + id).orElse("");
    var limit = pageSize < FULL_PAGE ? "&limit=" + pageSize : "";
    var query = "?after=" + since.text() + "&wait_ms=" + patience.toMillis() + source + limit;
    var headers = since.bookmark().map(text -> Map.of("Inorder-Bookmark", text)).orElse(Map.of());
    try {
      var reply =
          shrinkingOnTimeout(() ->
              consumer.get(
                  PATH + query + meant(), headers, patience.plus(HttpOutbox.LONGEST_REQUEST)));
      var next = cursor(reply.requireOk("the consumer"), "next");
      requireMember(reply, "capabilities", "the consumer");
      return new Changes(next, reply.text(), bookmark(reply));
    } catch (PeerFailed e) {
      if (consumer.isClosed()) {
        return new Changes(since.text(), "", Optional.empty());
      }
      throw e;
    }
  }

  /** The consumer's answer goes on as it came: nothing of it is written again. */
  @Override
  public Position keep(Position since, Changes changes) {
    var path = PATH + "?after=" + since.text() + meant();
    var reply =
        shrinkingOnTimeout(
            () -> producer.post(path, changes.text(), CAPABILITIES, HttpOutbox.LONGEST_REQUEST));
    pageSize = Math.clamp(reply.isTooLarge() ? pageSize / 2 : pageSize + 1, 1, FULL_PAGE);
    return position(
        reply.requireOk("the producer"), since.source(), changes.bookmark().or(since::bookmark));
  }

  private Reply shrinkingOnTimeout(Supplier<Reply> call) {
    long start = System.nanoTime();
    try {
      return call.get();
    } catch (PeerFailed e) {
      if (System.nanoTime() - start >= HttpOutbox.LONGEST_REQUEST.toNanos()
          && pageSize > SMALL_PAGE) {
        pageSize /= 2;
      }
      throw e;
    }
  }

  private String meant() {
    return fence.consumer().map(id -> "&consumer=" + id).orElse("");
  }

  /** Ends the wait for changes, which then are none. */
  @Override
  public void close() {
    consumer.close();
  }

  private static Position position(
      Reply reply, Optional<SourceId> source, Optional<String> bookmark) {
    boolean isAwaited = reply.fields().flag("awaited").orElse(false);
    return new Position(cursor(reply, "position"), source, isAwaited, bookmark);
  }

  /** The previous release always sends this member. */
  private static void requireMember(Reply reply, String name, String peer) {
    if (!reply.fields().has(name)) {
      throw new PeerFailed(Version.tooOld(peer));
    }
  }

  private static Optional<String> bookmark(Reply reply) {
    return reply
        .fields()
        .spelled("bookmark", "must be a bookmark", Optional::of)
        .filter(text -> text.matches(POSITION));
  }

  private static String cursor(Reply reply, String name) {
    return reply
        .fields()
        .spelled(name, "must be a position", Optional::of)
        .filter(text -> text.matches(POSITION))
        .orElseThrow(() -> reply.failed("the response has no position"));
  }
}
