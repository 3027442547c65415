package dev.inorder.event;

import java.util.Optional;

/** What a step does, in one word. The contract bounds its spelling; the shape of a flow its use. */
public record Kind(String value) {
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

  @Override
  public String toString() {
    return value;
  }
}
