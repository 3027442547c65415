package dev.inorder.client;

import static java.util.Objects.requireNonNull;

/**
 * A request to delete a flow's payloads, at the producer and at every consumer, and to end the
 * flow. It cannot be undone. The flow ID, actor and reason are kept, so put no personal data in
 * them.
 *
 * @param flowId the flow, such as {@code order:42}
 * @param actor who asks, for the audit log
 * @param reason why, for the audit log
 * @param dryRun whether to check the request and change nothing
 */
public record Erasure(String flowId, String actor, String reason, boolean dryRun) {
  /** Rejects null. */
  public Erasure {
    requireNonNull(flowId, "flowId");
    requireNonNull(actor, "actor");
    requireNonNull(reason, "reason");
  }

  /** A request that erases. */
  public static Erasure of(String flowId, String actor, String reason) {
    return new Erasure(flowId, actor, reason, false);
  }

  /** This request as one that changes nothing. */
  public Erasure asDryRun() {
    return new Erasure(flowId, actor, reason, true);
  }
}
