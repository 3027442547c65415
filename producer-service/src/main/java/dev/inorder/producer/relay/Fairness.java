package dev.inorder.producer.relay;

import dev.inorder.producer.relay.Retries.Queue;
import java.util.List;

/**
 * The order in which a claim is filled, on both engines. Not thread-safe.
 *
 * <p>Half comes from ready flows, the longest waiting first, and half from new events, so neither
 * starves. A ready flow has its turn after at most one claim for each flow that was ready before.
 *
 * <p>Failing flows are not mixed with others, and get at most every other claim: together they look
 * like a failed consumer, and the relay would return the others too.
 */
public final class Fairness {
  /** How many new events are read at a time, once some had to be passed over. */
  public static final int READ_AHEAD = 1_000;

  /** The most reads for a claim that has found something, since other claims wait for it. */
  public static final int READS = 10;

  private long claims;
  private boolean wasApart;

  public void fill(Batch claim) {
    wasApart = !wasApart && takeApart(claim);
    if (wasApart) {
      return;
    }
    // The halves alternate if a claim is for a single event.
    boolean isOdd = claims++ % 2 == 1;
    claim.takeReady(Queue.ORDINARY, (claim.limit + (isOdd ? 1 : 0)) / 2);
    claim.takeForward();
    claim.takeReady(Queue.ORDINARY, claim.limit);
    if (claim.isEmpty()) {
      takeApart(claim);
    }
  }

  private boolean takeApart(Batch claim) {
    var order = List.of(Queue.FAILING, Queue.ALONE);
    for (var queue : claims % 2 == 0 ? order : order.reversed()) {
      if (claim.isEmpty()) {
        claim.takeReady(queue, claim.limit);
      }
    }
    return !claim.isEmpty();
  }
}
