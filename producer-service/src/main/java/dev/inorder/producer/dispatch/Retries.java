package dev.inorder.producer.dispatch;

import dev.inorder.event.Word;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * What a flow has been through since one of its events was last accepted. This decides its backoff
 * and its queue, on both engines.
 *
 * @param attempts how often it was claimed
 * @param failures how often it was deferred
 * @param lostRelays how many of its leases expired in a row
 */
public record Retries(int attempts, int failures, int lostRelays) {
  public static final Retries NONE = new Retries(0, 0, 0);

  /** A relay may die of anything once; what it was carrying is suspected from the second time. */
  private static final int SUSPICIOUS = 2;

  /** The consumer may fail once whatever it is sent; a second failure points to the flow. */
  private static final int FAILURES_OF_ITS_OWN = 2;

  private static final int DOUBLINGS = 8;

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

  public Retries attempted() {
    return new Retries(attempts + 1, failures, lostRelays);
  }

  public Retries failed() {
    return new Retries(attempts, failures + 1, lostRelays);
  }

  public Retries reported() {
    return new Retries(attempts, failures, 0);
  }

  public Retries expired() {
    return new Retries(attempts, failures, lostRelays + 1);
  }

  /** How an expired lease counts. A flow that was already claimed alone has to back off. */
  public End onExpiry() {
    return queue() == Queue.ALONE ? End.DEFERRED : End.RETURNED;
  }

  /** Doubles with each failure, up to a cap. The jitter keeps flows from returning together. */
  public Duration backoff(RandomGenerator random) {
    long full =
        Math.min(
            Dispatch.FIRST_PAUSE.toMillis() << Math.clamp(failures - 1, 0, DOUBLINGS),
            Dispatch.LONGEST_PAUSE.toMillis());
    return Duration.ofMillis(random.nextLong(full / 2, full + 1));
  }
}
