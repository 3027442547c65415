package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Optional;

/** Names the flow whose steps must take effect in order. */
public record FlowId(String value) implements Comparable<FlowId> {
  /** How it may be spelled, in words for the sender. */
  public static final String RULE = Identifier.RULE;

  /**
   * @throws IllegalArgumentException if the spelling is not an identifier's
   */
  public FlowId {
    Identifier.require(Identifier.isIdentifier(value), "flow_id", Identifier.RULE);
  }

  /** The id spelled so, or nothing where no id can be spelled so. */
  public static Optional<FlowId> parse(String value) {
    return Identifier.isIdentifier(value) ? Optional.of(new FlowId(value)) : Optional.empty();
  }

  /** Orders by UTF-8 bytes, as the databases do. */
  @Override
  public int compareTo(FlowId other) {
    return Arrays.compareUnsigned(value.getBytes(UTF_8), other.value.getBytes(UTF_8));
  }

  /** The id percent-encoded for a path segment or a query value. */
  public String encoded() {
    return PercentEncoding.encode(value);
  }

  @Override
  public String toString() {
    return value;
  }
}
