package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import java.time.Duration;

/** The producer's outbox, as far as a relay has to do with it. */
public interface Outbox {

  /**
   * Claims at most {@code most} events; where there are none, waits up to {@code patience} until
   * there may be, and then comes back empty all the same.
   *
   * @throws PeerFailed if no claim came; one that was made without our knowing ends by itself
   */
  Claim claim(int most, Duration patience);

  /**
   * Reports what became of events.
   *
   * @throws PeerFailed if it is not known to be kept; reporting again does no harm
   */
  ReportResult report(Report report);
}
