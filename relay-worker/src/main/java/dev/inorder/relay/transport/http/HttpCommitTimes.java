package dev.inorder.relay.transport.http;

import dev.inorder.peer.Reply;
import dev.inorder.relay.delivery.ClaimedEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Sends events with their commit times, unless the consumer is too old for them. Such a consumer
 * refuses the whole request before it writes anything, so the request is repeated without them.
 */
final class HttpCommitTimes {
  /**
   * How long they are left out then. The consumer may be upgraded, or be one replica of several.
   */
  static final Duration OMITTED_FOR = Duration.ofSeconds(5);

  private final InstantSource clock;
  private volatile Instant refusedAt = Instant.EPOCH;

  HttpCommitTimes(InstantSource clock) {
    this.clock = clock;
  }

  /** Makes one or two requests, within the timeout together. */
  Reply send(
      List<ClaimedEvent> events,
      Duration timeout,
      BiFunction<List<ClaimedEvent>, Duration, Reply> post) {
    if (Duration.between(refusedAt, clock.instant()).abs().compareTo(OMITTED_FOR) < 0) {
      return post.apply(without(events), timeout);
    }
    long begin = System.nanoTime();
    var reply = post.apply(events, timeout);
    if (!refusesThem(reply) || events.stream().allMatch(event -> event.committedAt().isEmpty())) {
      return reply;
    }
    refusedAt = clock.instant();
    var left = timeout.minusNanos(System.nanoTime() - begin);
    return post.apply(without(events), left.toMillis() > 0 ? left : Duration.ofMillis(1));
  }

  private static boolean refusesThem(Reply reply) {
    return reply.status() == 400
        && reply.text("code").equals(Optional.of("invalid_request"))
        && reply.text().contains(ClaimedEvent.COMMITTED_AT);
  }

  private static List<ClaimedEvent> without(List<ClaimedEvent> events) {
    return events.stream().map(event -> event.committed(Optional.empty())).toList();
  }
}
