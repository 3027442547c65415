package dev.inorder.types;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Kind;
import dev.inorder.event.Word;
import java.util.List;
import java.util.Map;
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

    /** The stored definition has all of this one and more, and is kept. */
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
        : of(Result.UPDATED, next, "was updated");
  }

  /**
   * Decides on a change to a type with events, all of which must stay valid. Timeouts have no
   * bearing on that, so they may change freely.
   *
   * @param late the kinds that have events and get their first schema
   */
  public static Registration ofUsed(FlowType stored, FlowType next, List<Kind> late) {
    var lost =
        stored.rules().entrySet().stream()
            .filter(rule -> !next.keeps(rule.getKey(), stored))
            .toList();
    if (!lost.isEmpty()
        && next.rules().keySet().stream().allMatch(rule -> stored.keeps(rule, next))) {
      return of(
          Result.SUBSET,
          next,
          "is a subset of the stored definition, which is kept; the stored one also has: "
              + list(
                  lost.stream()
                      .map(Map.Entry::getKey)
                      .map(rule ->
                          next.rules().containsKey(rule) ? "more properties in " + rule : rule))
              + (stored.timeouts().equals(next.timeouts())
                  ? ""
                  : "; its timeouts are kept too, so to change them leave the rest in the file"));
    }
    var narrowed =
        late.stream()
            .map(kind ->
                "event %s gets its first schema, but has events that were never validated"
                    .formatted(kind.name()));
    var differences =
        list(Stream.concat(lost.stream().map(rule -> difference(rule, next)), narrowed));
    return differences.isEmpty()
        ? ofUnused(stored, next)
        : of(Result.INCOMPATIBLE, next, "has events, so it allows only additions: " + differences);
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
