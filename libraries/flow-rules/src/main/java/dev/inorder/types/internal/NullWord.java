package dev.inorder.types.internal;

import com.fasterxml.jackson.databind.node.NullNode;

/**
 * An unquoted {@code null} in YAML that keeps its spelling, for places where it can only be text.
 */
public final class NullWord extends NullNode {
  private final String spelling;

  NullWord(String spelling) {
    this.spelling = spelling;
  }

  @Override
  public String asText() {
    return spelling;
  }
}
