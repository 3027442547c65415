package dev.inorder.producer.relay;

import dev.inorder.event.Word;

/**
 * What a flow has been through since one of its events was last accepted. {@link DispatchPolicy}
 * counts it, and it decides the flow's queue.
 *
 * @param attempts how many of its leases have ended
 * @param failures how often it was deferred
 * @param lostRelays how many of its leases expired in a row
 */
public record Retries(int attempts, int failures, int lostRelays) {
  public static final Retries NONE = new Retries(0, 0, 0);

  /** A relay may die of anything once; what it was carrying is suspected from the second time. */
  private static final int SUSPICIOUS = 2;

  /** The consumer may fail once whatever it is sent; a second failure points to the flow. */
  private static final int FAILURES_OF_ITS_OWN = 2;

  /** Flows that would spoil a claim for others are claimed apart from them. */
  public enum Queue implements Word {
    ORDINARY,
    /** The consumer failed on them repeatedly. */
    FAILING,
    /** Their leases expired repeatedly. A claim takes only one of them. */
    ALONE
  }

  public Queue queue() {
    if (lostRelays >= SUSPICIOUS) {
      return Queue.ALONE;
    }
    return failures < FAILURES_OF_ITS_OWN ? Queue.ORDINARY : Queue.FAILING;
  }
}
