package dev.inorder.consumer.progress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.continuity.BookmarkStore;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * What changed in the flows here, for whoever follows them.
 *
 * @param unknownPosition gets a relay's position before the relay learns that it is unknown here,
 *     which makes the producer resend what is missing
 */
public record ChangeRoutes(
    ChangeFeed feed,
    UnhandledFeed unhandled,
    OriginStore origin,
    BookmarkStore bookmarks,
    Consumer<String> unknownPosition) {
  private static final Set<String> PARAMETERS = Set.of("after", "limit", "wait_ms");
  private static final int LARGEST_LIMIT = 500;
  private static final int LONGEST_WAIT_MS = 30_000;

  public List<Route> routes() {
    return List.of(Route.get(Role.READ, "/progress", PARAMETERS, this::read));
  }

  private Response read(Request request) throws InterruptedException {
    int limit = request.whole("limit", 1, LARGEST_LIMIT).orElse(LARGEST_LIMIT);
    int wait = request.whole("wait_ms", 0, LONGEST_WAIT_MS).orElse(0);
    var after = request.query().getOrDefault("after", "");
    var source = SourceRoutes.source(request);
    BooleanSupplier isOwn = () -> source.stream().allMatch(origin::admits);
    BooleanSupplier mayWait =
        () -> isOwn.getAsBoolean() && unhandled.changedSince(after, limit).isEmpty();
    var stored = request.header("Inorder-Bookmark").filter(ignored -> request.hasRole(Role.RELAY));
    // A new bookmark does not wait, because a rollback before it is stored would go unnoticed.
    boolean isCurrent = stored.map(bookmarks::renew).equals(stored);
    var page =
        feed.read(
            UnhandledFeed.steps(after), limit, Duration.ofMillis(isCurrent ? wait : 0), mayWait);
    if (page.isFromStart() && request.hasRole(Role.RELAY) && isOwn.getAsBoolean()) {
      unknownPosition.accept(after);
    }
    var body = ConsumerJson.changes(page);
    stored
        .map(bookmarks::renew)
        .filter(current -> !current.equals(stored.get()))
        .ifPresent(current -> body.put("bookmark", current));
    // A producer forgets its list when the feed starts over.
    addUnhandled(body, page.isFromStart() ? "" : after, limit);
    origin.source().ifPresent(own -> body.put("source", own.value()));
    return Response.json(200, body);
  }

  private void addUnhandled(ObjectNode body, String after, int limit) {
    var changed = unhandled.changedSince(after, limit);
    changed.ifPresent(listed ->
        body.putArray("unhandled")
            .addAll(listed.flows().stream().map(ConsumerJson::unhandled).toList()));
    var digest = changed.map(UnhandledFeed.Listed::digest).orElse(UnhandledFeed.digest(after));
    body.put("next", body.path("next").asText() + digest);
  }
}
