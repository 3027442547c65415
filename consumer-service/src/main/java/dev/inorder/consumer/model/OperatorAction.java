package dev.inorder.consumer.model;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Optional;

/**
 * An operator's action on a flow, a schema or a subscription.
 *
 * @param position its place in the order in which such things were done
 */
public record OperatorAction(
    long position,
    Instant at,
    What what,
    Optional<FlowId> flow,
    Optional<Integer> schema,
    Signature by,
    Optional<Target> target,
    Optional<Handler> handler) {

  /** The subscription that was acted on, and the seq of the event that was retried or skipped. */
  public record Handler(String subscription, Optional<Long> seq) {}

  /**
   * The event that was voided, evicted or kept in a conflict, and the digest of its stored body.
   */
  public record Target(EventId eventId, long seq, Digest digest) {}

  /** The kinds of action. */
  public enum What implements Word {
    APPLY,
    SUPPORT_SCHEMA,
    END_SCHEMA_SUPPORT,
    VOID,
    EVICT,
    PAUSE,
    RESUME,
    RETRY,
    SKIP,
    ACKNOWLEDGE
  }

  /** An eviction, with the state and the body that the inbox had stored. */
  public record Evicted(OperatorAction act, String state, String body) {}
}
