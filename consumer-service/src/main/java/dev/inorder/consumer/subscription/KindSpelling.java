package dev.inorder.consumer.subscription;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.InvalidSubscription;
import dev.inorder.event.Kind;
import dev.inorder.kit.text.Spelling;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Refuses a kind that no flow type has, and that looks like a misspelling of one. The function
 * {@code subscription_resembles} has the same rule for handlers.
 */
public final class KindSpelling {
  private KindSpelling() {}

  /** Checks some of a definition's kinds. */
  public static void check(Definition definition, List<String> added, List<FlowType> types) {
    var known = types.stream().flatMap(KindSpelling::kinds).sorted().toList();
    for (var kind : added.stream().filter(each -> !known.contains(each)).toList()) {
      for (var other : known) {
        if (!definition.kinds().contains(other) && resembles(kind, other)) {
          throw new InvalidSubscription(
              definition.name(),
              "/kinds",
              "has %s, which no flow type has. Did you mean %s? If not, list that too, or register %1$s first"
                  .formatted(kind, other));
        }
      }
    }
  }

  private static Stream<String> kinds(FlowType type) {
    return Stream.concat(
        type.shape().kinds().stream().map(Kind::value),
        Stream.of(type.name() + ".*", type.name() + ".@erased"));
  }

  private static boolean resembles(String kind, String other) {
    int allowed = kind.matches(".*[^.]{3}") ? 1 : 0;
    return kind.endsWith("*") == other.endsWith("*")
        && kind.replaceAll("[^0-9]", "").equals(other.replaceAll("[^0-9]", ""))
        && Spelling.edits(stem(kind), stem(other)) <= allowed;
  }

  private static String stem(String kind) {
    return kind.toLowerCase(Locale.ROOT)
        .replaceAll("[_-]", "")
        .replaceAll("([a-z])\\1+", "$1")
        .replaceAll("(?<=[a-z]{2})(ed|ing|[des])(?=[.]|$)", "");
  }
}
