package dev.inorder.types;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Kind;
import dev.inorder.event.Word;
import dev.inorder.types.internal.Durations;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The outcome of registering a definition.
 *
 * @param detail a sentence for people, which names the differences
 */
public record Registration(Result result, String detail) {
  private static final int NAMED_DIFFERENCES = 5;

  /** What happens to the stored definition. */
  public enum Result implements Word {
    CREATED,
    UPDATED,
    UNCHANGED,

    /** The stored definition has all of this one and more, and is kept, as after a rollback. */
    SUBSET,

    INCOMPATIBLE,

    /** The service already has {@link FlowTypes#LIMIT} types. */
    TOO_MANY
  }

  public boolean isRefused() {
    return result == Result.INCOMPATIBLE || result == Result.TOO_MANY;
  }

  public boolean isWritten() {
    return result == Result.CREATED || result == Result.UPDATED;
  }

  /** Decides on a type that is not among the {@code stored} ones. */
  public static Registration ofNew(FlowType type, long stored) {
    return stored < FlowTypes.LIMIT
        ? of(Result.CREATED, type, "was created")
        : of(Result.TOO_MANY, type, "exceeds the limit of " + FlowTypes.LIMIT + " flow types");
  }

  /** Decides on a change to a type without events. */
  public static Registration ofUnused(FlowType stored, FlowType next) {
    return stored.json().equals(next.json())
        ? of(Result.UNCHANGED, next, "is unchanged")
        : of(Result.UPDATED, next, "was updated" + changedTimeouts(stored, next));
  }

  /**
   * Decides on a change to a type with events, all of which must stay valid. Timeouts have no
   * bearing on that, so they may change freely. But one that is left out is missing like any other
   * part. A removal is refused, because it would not take effect.
   *
   * @param late the kinds that have events and get their first schema
   */
  public static Registration ofUsed(FlowType stored, FlowType next, List<Kind> late) {
    return ofUsed(stored, next, late, () -> false);
  }

  /**
   * The same for a definition that may be an earlier one.
   *
   * @param mayBeOlder asked if it only lacks something; the stored one is then kept
   */
  public static Registration ofUsed(
      FlowType stored, FlowType next, List<Kind> late, BooleanSupplier mayBeOlder) {
    var lost =
        stored.rules().entrySet().stream()
            .filter(rule -> !next.keeps(rule.getKey(), stored))
            .toList();
    var lostTimeouts =
        stored.timeouts().keySet().stream()
            .filter(state -> !next.decidesTimeout(state))
            .sorted()
            .map(state -> "the timeout of state %s (%s)".formatted(state, timeout(stored, state)))
            .toList();
    var remedy =
        lostTimeouts.isEmpty() ? "" : "; to remove a timeout, write after: off in its state";
    if (!(lost.isEmpty() && lostTimeouts.isEmpty())
        && next.rules().keySet().stream().allMatch(rule -> stored.keeps(rule, next))
        && mayBeOlder.getAsBoolean()) {
      var more =
          lost.stream()
              .map(Map.Entry::getKey)
              .map(rule -> next.rules().containsKey(rule) ? "more properties in " + rule : rule);
      return of(
          Result.SUBSET,
          next,
          "is a subset of the stored definition, which is kept; the stored one also has: "
              + list(Stream.concat(lostTimeouts.stream(), more))
              + (stored.timeouts().equals(next.timeouts())
                  ? ""
                  : "; its timeouts are kept too, and only a file that lacks nothing changes them")
              + remedy);
    }
    var narrowed =
        late.stream()
            .map(kind ->
                "event %s gets its first schema, but has events that were never validated"
                    .formatted(kind.name()));
    var differences =
        list(
            Stream.of(
                    lost.stream().map(rule -> difference(rule, next)),
                    narrowed,
                    lostTimeouts.stream().map(timeout -> timeout + " is missing"))
                .flatMap(part -> part));
    return differences.isEmpty()
        ? ofUnused(stored, next)
        : of(
            Result.INCOMPATIBLE,
            next,
            "has events, so it allows only additions: "
                + differences
                + remedy
                + removalRemedy(stored, next));
  }

  private static String removalRemedy(FlowType stored, FlowType next) {
    return next.rules().keySet().containsAll(stored.rules().keySet())
        ? ""
        : "; put back what was removed (inorder types show %s prints the stored definition), and either stop appending it or give new flows a type with another name"
            .formatted(next.name());
  }

  private static String changedTimeouts(FlowType stored, FlowType next) {
    return Stream.concat(stored.timeouts().keySet().stream(), next.timeouts().keySet().stream())
        .distinct()
        .sorted()
        .filter(state -> !timeout(stored, state).equals(timeout(next, state)))
        .map(state ->
            "; the timeout of state %s changed from %s to %s"
                .formatted(state, timeout(stored, state), timeout(next, state)))
        .collect(joining());
  }

  private static String timeout(FlowType type, String state) {
    var timeout = type.timeouts().get(state);
    return timeout == null
        ? TimeoutReader.OFF
        : timeout.kind().name() + " after " + Durations.format(timeout.after());
  }

  private static String difference(Map.Entry<String, String> rule, FlowType next) {
    var now = next.rules().get(rule.getKey());
    if (now == null) {
      return rule.getKey() + " is removed";
    }
    if (rule.getValue().contains("\"<<\":")) {
      return rule.getKey()
          + " was stored with << as a name instead of a merge key (put that << in quotes, and add a new version)";
    }
    return rule.getKey().startsWith("schema")
        ? "%s is changed at #%s (only optional properties can be added; add a new version instead)"
            .formatted(rule.getKey(), SchemaChanges.difference(rule.getValue(), now).orElse(""))
        : "%s changes from \"%s\" to \"%s\"".formatted(rule.getKey(), rule.getValue(), now);
  }

  private static String list(Stream<String> items) {
    return items.limit(NAMED_DIFFERENCES).collect(joining("; "));
  }

  private static Registration of(Result result, FlowType type, String what) {
    return new Registration(result, "flow type " + type.name() + " " + what);
  }
}
