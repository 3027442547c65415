package dev.inorder.relay.progress;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.Backoff;
import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.progress.ProgressFeed.Position;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Carries what changes at the consumer back to the producer. It remembers nothing that the two do
 * not know themselves, so either may be restarted or restored, and several relays may try. One that
 * finds another at work stands by.
 */
public final class ProgressForwarder {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** Where little changes, someone may be waiting for just that. */
  private static final int SHORTEST_PAUSE_MS = 5;

  private static final int LONGEST_PAUSE_MS = 50;
  private static final int CHARACTERS_A_MS = 50;

  /** Characters of an answer that may be full, with more left behind it. */
  private static final int FULL = 8_000;

  /** How often a relay checks whether the one that carries progress still does. */
  static final Duration STANDBY = Duration.ofMillis(500);

  private final ProgressFeed feed;
  private final Backoff backoff;
  private final Consumer<RelayEvent> events;

  /** Where to go on, while changes come; after a pause the producer is asked anew. */
  private Optional<Position> position = Optional.empty();

  /** Where another relay had left the producer, while this one stands by. */
  private Optional<String> otherAt = Optional.empty();

  public ProgressForwarder(ProgressFeed feed, RandomGenerator random, Consumer<RelayEvent> events) {
    this.feed = feed;
    this.backoff = new Backoff(random);
    this.events = events;
  }

  /** Carries once, and says how long to wait before the next time. */
  public Duration step() {
    try {
      var since = position.isPresent() ? position.get() : feed.position();
      if (otherAt.filter(last -> !last.equals(since.text())).isPresent()) {
        return standBy(since);
      }
      otherAt = Optional.empty();
      var changes = feed.changes(since, since.isAwaited() ? Duration.ZERO : PATIENCE);
      boolean isNew = !changes.next().equals(since.text());
      position =
          isNew || since.isAwaited() ? Optional.of(feed.keep(since, changes)) : Optional.empty();
      if (position.isEmpty() && changes.bookmark().isPresent()) {
        feed.keep(since, changes);
      }
      var overtaken = position.filter(kept -> !kept.text().equals(changes.next()));
      if (overtaken.isPresent()) {
        return standBy(overtaken.get());
      }
      succeed();
      if (since.isAwaited()) {
        return Duration.ZERO;
      }
      return isNew ? pause(changes.text().length()) : Duration.ofMillis(LONGEST_PAUSE_MS);
    } catch (PeerFailed e) {
      position = Optional.empty();
      var pause = backoff.failed(e);
      events.accept(new RelayEvent.ProgressFailed(String.valueOf(e.getMessage()), pause));
      return pause;
    }
  }

  /** Another relay was faster. This one takes over once the position stops moving. */
  private Duration standBy(Position found) {
    otherAt = Optional.of(found.text());
    position = Optional.empty();
    succeed();
    return STANDBY;
  }

  private void succeed() {
    backoff.succeeded();
    events.accept(new RelayEvent.ProgressCarried());
  }

  /** Where much changed, more will: it gathers, so that few requests and commits carry it. */
  private static Duration pause(int characters) {
    return characters >= FULL
        ? Duration.ZERO
        : Duration.ofMillis(
            Math.clamp(characters / CHARACTERS_A_MS, SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS));
  }
}
