package dev.inorder.relay.progress;

import dev.inorder.event.SourceId;
import dev.inorder.peer.PeerFailed;
import java.time.Duration;
import java.util.Optional;

/** What changes at the consumer, and what the producer has kept of it. */
public interface ProgressFeed {

  /**
   * Up to where the producer has kept the changes.
   *
   * @throws PeerFailed if it does not say
   */
  Position position();

  /**
   * A position of the consumer's changes.
   *
   * @param text the consumer's own word for it; empty before the first
   * @param source whose events are meant, where the producer says so
   * @param isAwaited whether the producer is to be told at once what there is, also where nothing
   *     changed
   * @param bookmark the one that the producer stores for the consumer
   */
  record Position(
      String text, Optional<SourceId> source, boolean isAwaited, Optional<String> bookmark) {}

  /**
   * What changed at the consumer since then; where nothing did, waits up to {@code patience}.
   *
   * @throws PeerFailed if it does not say
   */
  Changes changes(Position since, Duration patience);

  /**
   * Has the producer keep what changed since {@code since}, unless another relay was faster.
   *
   * @return where to go on, in either case, and whether there is more to do
   * @throws PeerFailed if it is not known to be kept; doing it again does no harm
   */
  Position keep(Position since, Changes changes);

  /**
   * What the consumer says has changed since a position: what was applied, and what cannot go on.
   *
   * @param next the position behind it; the same where nothing changed
   * @param text the consumer's answer as it came, which the relay does not look into
   * @param bookmark the consumer's new one, if it has changed
   */
  record Changes(String next, String text, Optional<String> bookmark) {}
}
