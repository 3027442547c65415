package dev.inorder.consumer.http;

import dev.inorder.consumer.ChangeFeed;
import dev.inorder.kit.http.Answer;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** What changed in the flows here, for whoever follows them. */
public final class ChangeRoutes {
  private static final Set<String> PARAMETERS = Set.of("after", "limit", "wait_ms");
  private static final int LARGEST_LIMIT = 500;
  private static final int LONGEST_WAIT_MS = 30_000;

  private final ChangeFeed feed;

  private final Runnable refillBegins;

  /**
   * Prepares the route.
   *
   * @param refillBegins run before a relay learns that its position is unknown here, which makes
   *     the producer resend what is missing
   */
  public ChangeRoutes(ChangeFeed feed, Runnable refillBegins) {
    this.refillBegins = refillBegins;
    this.feed = feed;
  }

  public List<Route> routes() {
    return List.of(Route.get(Role.READ, "/progress", PARAMETERS, this::read));
  }

  private Answer read(Request request) throws InterruptedException {
    int limit = request.whole("limit", 1, LARGEST_LIMIT).orElse(LARGEST_LIMIT);
    int wait = request.whole("wait_ms", 0, LONGEST_WAIT_MS).orElse(0);
    var page = feed.read(request.query().getOrDefault("after", ""), limit, Duration.ofMillis(wait));
    if (page.isFromStart() && request.hasRole(Role.RELAY)) {
      refillBegins.run();
    }
    return Answer.json(200, ConsumerJson.changes(page));
  }
}
