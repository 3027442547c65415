package dev.inorder.storage;

import java.util.List;
import java.util.stream.Stream;

/** A PostgreSQL snapshot: no transaction from {@code next} on has ended, nor have the open ones. */
public record Visibility(long next, List<Long> open) {
  /** Reads the text of {@code pg_current_snapshot()}. */
  public static Visibility parse(String snapshot) {
    var parts = snapshot.split(":", -1);
    var open = Stream.of(parts[2].split(",", -1)).filter(id -> !id.isEmpty());
    return new Visibility(Long.parseLong(parts[1]), open.map(Long::valueOf).toList());
  }

  /** How many transactions with IDs below a bound have not ended. */
  public long openBelow(long bound) {
    return open.stream().filter(id -> id < bound).count() + Math.max(0, bound - next);
  }
}
