package dev.inorder.kit.http;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * What somebody may do (security.md, Access control). Every role but {@code FEED} and {@code
 * METRICS} may read, too.
 */
public enum Role {
  /** No role at all: what whoever reaches the port may ask. */
  ANYBODY,

  /** Read {@code /metrics}, and nothing else. */
  METRICS,
  /** Look at everything. */
  READ,

  /** Commit steps of flows. */
  WRITE,

  /** Carry events, and what was applied. */
  RELAY,

  /** Fetch the feed as one reader, and nothing else. */
  FEED,
  /** Intervene: send again, apply, decide on schemas and sources, go on after a restore. */
  OPERATE;

  /** The role that a token can have by this word. */
  static Optional<Role> parse(String word) {
    return Arrays.stream(values())
        .filter(role -> role != ANYBODY && role.word().equals(word))
        .findFirst();
  }

  boolean mayDo(Role needed) {
    boolean reads = this != FEED && this != METRICS;
    return this == needed || (reads && (needed == READ || needed == METRICS));
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
