package dev.inorder.consumer.recovery;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What was done by hand, as one store keeps it. Each method is one whole transaction. */
public interface OperatorActions {

  /** Notes that somebody asked for a flow to be applied. */
  void applying(FlowId flow, Signature by, Instant now);

  /**
   * What was done, the newest first.
   *
   * @param flow what was done to one flow, or everything where empty
   * @param before only what was done before this position
   */
  List<Action> list(Optional<FlowId> flow, long before, int limit);

  /**
   * Something that was done by hand, to a flow, a schema or a subscription.
   *
   * @param position its place in the order in which such things were done
   */
  record Action(
      long position,
      Instant at,
      What what,
      Optional<FlowId> flow,
      Optional<Integer> schema,
      Signature by,
      Optional<Target> target,
      Optional<Handler> handler) {}

  /** The subscription that was acted on, and the seq of the event that was retried or skipped. */
  record Handler(String subscription, Optional<Long> seq) {}

  /**
   * The event that was voided, evicted or kept in a conflict, and the digest of its stored body.
   */
  record Target(EventId eventId, long seq, Digest digest) {}

  /** What can be done by hand. */
  enum What implements Word {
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
}
