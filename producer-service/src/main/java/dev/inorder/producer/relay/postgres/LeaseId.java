package dev.inorder.producer.relay.postgres;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The id of a claim, which says itself when its lease is over. */
record LeaseId(String text, Instant until) {
  private static final Pattern TEXT = Pattern.compile("(\\d{1,15})-[0-9a-f-]{36}");

  static LeaseId until(Instant until) {
    return parse(until.toEpochMilli() + "-" + UUID.randomUUID()).orElseThrow();
  }

  /** The id that a relay names, if it was given here. */
  static Optional<LeaseId> parse(String text) {
    var parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new LeaseId(text, Instant.ofEpochMilli(Long.parseLong(parts.group(1)))))
        : Optional.empty();
  }

  boolean isOver(Instant now) {
    return !until.isAfter(now);
  }
}
