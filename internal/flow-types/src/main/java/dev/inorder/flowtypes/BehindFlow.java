package dev.inorder.flowtypes;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow that a reader has fetched further than it has come with it.
 *
 * @param seq the event that it waits at
 * @param accepted the reader has accepted no later seq
 * @param applied the reader has applied no later seq
 * @param reason a code, of which a newer reader may have more
 */
public record BehindFlow(
    FlowId flow,
    long seq,
    long accepted,
    long applied,
    Cause cause,
    String reason,
    Optional<EventId> event,
    Optional<String> detail,
    Instant since) {
  /** For a ledger that the cause does not hold back. */
  public static final long UNBOUNDED = Limits.LARGEST_INTEGER;

  /** Why the flow is behind. */
  public enum Cause implements Word {
    /** It needs nobody's help. */
    APPLYING,
    PARKED,
    BLOCKED,
    GAP,
    UNHANDLED
  }

  public BehindFlow withDetail(String other) {
    return new BehindFlow(
        flow, seq, accepted, applied, cause, reason, event, Optional.of(other), since);
  }

  public BehindFlow withoutDetail() {
    return new BehindFlow(
        flow, seq, accepted, applied, cause, reason, event, Optional.empty(), since);
  }

  /** False for a flow that is merely unhandled. Progress is right without it. */
  public boolean boundsProgress() {
    return applied != UNBOUNDED;
  }

  public boolean isStalled() {
    return cause != Cause.APPLYING;
  }
}
