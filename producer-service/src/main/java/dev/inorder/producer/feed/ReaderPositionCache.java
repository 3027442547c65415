package dev.inorder.producer.feed;

import dev.inorder.producer.model.TypeFilter;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches where each reader stands after its last page, so that a fetch that follows at once needs
 * no transaction to find that out. The fetch's other transactions still check that the feed has the
 * reader's latest event.
 */
public final class ReaderPositionCache {
  private static final Duration TRUSTED = Duration.ofMillis(100);

  private final Map<String, CachedReaderPosition> byReader = new ConcurrentHashMap<>();

  /**
   * A served fetch.
   *
   * @param seen how often the feed had grown before the page was read
   */
  record CachedReaderPosition(
      TypeFilter filter,
      Set<String> definitions,
      String cursor,
      FeedStore.Located located,
      long seen,
      long at) {
    private boolean isFresh() {
      return System.nanoTime() - at < TRUSTED.toNanos();
    }

    private boolean isContinuedBy(Fetch next) {
      return next.cursor().equals(cursor)
          && next.filter().equals(filter)
          && next.definitions().equals(definitions)
          && next.flows().isEmpty();
    }
  }

  void remember(Fetch request, FeedStore.Read read, long seen) {
    byReader.values().removeIf(each -> !each.isFresh());
    if (request.flows().isEmpty()) {
      byReader.put(
          request.caller().name(),
          new CachedReaderPosition(
              request.filter(),
              request.definitions(),
              read.page().cursor(),
              read.next(),
              seen,
              System.nanoTime()));
    }
  }

  Optional<CachedReaderPosition> take(Fetch request) {
    return Optional.ofNullable(byReader.remove(request.caller().name()))
        .filter(each -> each.isFresh() && each.isContinuedBy(request));
  }
}
