package dev.inorder.types.internal;

import dev.inorder.event.Kind;
import dev.inorder.types.FlowType;

/** Finds typos in the kinds that handlers name. */
public final class KindCheck {
  private KindCheck() {}

  /** Whether this is a kind of the type, for an event that the type does not have. */
  public static boolean isUnknown(FlowType type, String kind) {
    return kind.startsWith(type.name() + ".")
        && Kind.parse(kind)
            .filter(named -> !named.isReserved() && !type.shape().knows(named))
            .isPresent();
  }
}
