package dev.inorder.event;

import java.util.List;
import java.util.stream.Stream;

/**
 * Why the next step of a flow cannot be applied (protocol.md, Consumer), in the order of the
 * checks.
 */
public enum BlockReason implements Word {
  /** The consumer has not been told to decode the schema. */
  UNSUPPORTED_SCHEMA,

  /** The payload is not the schema's. */
  INVALID_PAYLOAD,

  /** No step of any flow has this kind. */
  UNKNOWN_KIND,

  /** The kind is not the legal next step, or the amount is not the flow's. */
  INVALID_TRANSITION;

  /** Every reason for which a flow can be blocked: these, {@link Damage} and {@link Deletion}. */
  public static List<Word> withDamage() {
    return Stream.<Word[]>of(values(), Damage.values(), Deletion.values())
        .flatMap(Stream::of)
        .toList();
  }
}
