package dev.inorder.event;

import java.util.Optional;

/** What a step does, in one word. The contract bounds its spelling; the shape of a flow its use. */
public record Kind(String value) {
  static final String BASE = "@base";
  static final String ERASED = "@erased";

  /**
   * @throws IllegalArgumentException if the spelling is not a kind's
   */
  public Kind {
    Identifier.require(Identifier.isKind(value), "kind", Identifier.KIND_RULE);
  }

  /** The kind spelled so, or nothing where no kind can be spelled so. */
  public static Optional<Kind> parse(String value) {
    return Identifier.isKind(value) ? Optional.of(new Kind(value)) : Optional.empty();
  }

  /** The flow type: the part before the first dot. Empty for the built-in flow. */
  public Optional<String> type() {
    int dot = value.indexOf('.');
    return dot < 0 ? Optional.empty() : Optional.of(value.substring(0, dot));
  }

  /** The event name: the part after the first dot, or the whole of a built-in kind. */
  public String name() {
    return value.substring(value.indexOf('.') + 1);
  }

  /** The kind of the event that erases a flow of this type. */
  public static Kind erasure(String type) {
    return new Kind(type + "." + ERASED);
  }

  /** Whether this event ends its flow and has the earlier payloads removed. */
  public boolean isErasure() {
    return value.endsWith(ERASED);
  }

  /** Whether this event stands in for deleted ones; see {@link Base}. */
  public boolean isBase() {
    return value.endsWith(BASE);
  }

  /** Whether only Inorder itself appends events of this kind. */
  public boolean isReserved() {
    return isErasure() || isBase();
  }

  @Override
  public String toString() {
    return value;
  }
}
