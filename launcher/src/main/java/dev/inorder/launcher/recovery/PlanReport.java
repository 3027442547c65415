package dev.inorder.launcher.recovery;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.LostEvents.Lost;
import dev.inorder.launcher.recovery.ResumePlan.Claim;
import dev.inorder.launcher.recovery.ResumePlan.Share;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Shows a {@link ResumePlan} as text and as JSON. Counts are complete, and lists are limited. */
final class PlanReport {
  private static final int LISTED_IN_TEXT = 10;
  private static final int LISTED_IN_JSON = 1_000;

  private final ResumePlan plan;
  private final List<ConsumerSection> parts;

  /** What is shown of one consumer. */
  private record ConsumerSection(
      InboxReplay.Holder holder,
      List<Lost> toCommit,
      List<Lost> leftOut,
      List<String> definitions) {
    static ConsumerSection of(Server producer, Share share) {
      var toCommit = share.toCommit();
      return new ConsumerSection(
          share.holder(),
          toCommit,
          share.leftOut(),
          TypeCopy.differing(producer, share.holder(), Set.copyOf(byType(toCommit).keySet())));
    }
  }

  PlanReport(Server producer, ResumePlan plan) {
    this.plan = plan;
    this.parts = plan.shares().stream().map(share -> ConsumerSection.of(producer, share)).toList();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (var part : parts) {
      lines.add(
          "From %s (permitted: %s):"
              .formatted(part.holder.title(), part.holder.permission().describe()));
      lines.addAll(
          part.toCommit.isEmpty()
              ? List.of("  nothing to commit")
              : lines("to commit", part.toCommit));
      if (!part.definitions.isEmpty()) {
        lines.add("  definitions to register, if newer: " + some(part.definitions, type -> type));
      }
      lines.addAll(lines("LEFT OUT as not permitted", part.leftOut));
    }
    if (!plan.disagreements().isEmpty()) {
      lines.add("HELD BACK, because consumers disagree: " + disagreements());
    }
    return lines;
  }

  /** One sentence for each consumer whose events are left out. */
  List<String> leftOut() {
    return parts.stream()
        .filter(part -> !part.leftOut.isEmpty())
        .map(part ->
            "%s has %d events that it is not permitted to supply (permitted: %s): %s"
                .formatted(
                    part.holder.title(),
                    part.leftOut.size(),
                    part.holder.permission().describe(),
                    some(part.leftOut, Lost::describe)))
        .toList();
  }

  String disagreements() {
    return some(
        plan.disagreements(), each -> describe(each.one()) + " but " + describe(each.other()));
  }

  /** Adds to the members {@code plan} and {@code disagreements}. */
  void addTo(ObjectNode result) {
    for (var part : parts) {
      var item = result.withArrayProperty("plan").addObject();
      part.holder.reader().ifPresent(name -> item.put("reader", name));
      item.put("permitted", part.holder.permission().describe());
      write(item.putObject("to_commit"), part.toCommit);
      part.definitions.forEach(item.putArray("definitions")::add);
      var leftOut = item.putObject("left_out");
      write(leftOut, part.leftOut);
      var events = leftOut.putArray("items");
      part.leftOut.stream()
          .limit(LISTED_IN_JSON)
          .forEach(event -> write(events.addObject(), event));
    }
    plan.disagreements().stream()
        .limit(LISTED_IN_JSON)
        .forEach(each -> {
          var pair = result.withArrayProperty("disagreements").addArray();
          for (var claim : List.of(each.one(), each.other())) {
            var item = pair.addObject();
            claim.share().holder().reader().ifPresent(name -> item.put("reader", name));
            write(item, claim.event());
          }
        });
  }

  private static List<String> lines(String heading, List<Lost> events) {
    List<String> lines = new ArrayList<>();
    byType(events)
        .forEach((type, ofType) -> {
          var flows = flows(ofType, ignored -> true);
          lines.add(
              "  %s, %s: %d events in %d flows: %s"
                  .formatted(heading, type, count(ofType), flows.size(), some(flows, id -> id)));
          addIfAny(lines, "ERASES", flows(ofType, Lost::isErasure));
          addIfAny(
              lines, "offers a base in place of deleted events for", flows(ofType, Lost::isBase));
        });
    return lines;
  }

  private static void addIfAny(List<String> lines, String verb, List<String> flows) {
    if (!flows.isEmpty()) {
      lines.add("    %s %d flows: %s".formatted(verb, flows.size(), some(flows, id -> id)));
    }
  }

  private static void write(ObjectNode json, List<Lost> events) {
    json.put("events", count(events));
    var types = json.putObject("types");
    byType(events)
        .forEach((type, ofType) -> {
          var flows = flows(ofType, ignored -> true);
          var erased = flows(ofType, Lost::isErasure);
          var item =
              types
                  .putObject(type)
                  .put("events", count(ofType))
                  .put("erasures", erased.size())
                  .put("bases", flows(ofType, Lost::isBase).size())
                  .put("flows", flows.size());
          flows.stream().limit(LISTED_IN_JSON).forEach(item.putArray("flow_ids")::add);
          erased.stream().limit(LISTED_IN_JSON).forEach(item.putArray("erased_flow_ids")::add);
        });
  }

  private static void write(ObjectNode json, Lost event) {
    json.put("event_id", event.id()).put("flow_id", event.flow()).put("seq", event.seq());
    event.kind().ifPresent(kind -> json.put("kind", kind.value()));
  }

  private static Map<String, List<Lost>> byType(List<Lost> events) {
    return events.stream().collect(groupingBy(PlanReport::type, TreeMap::new, toList()));
  }

  private static String type(Lost event) {
    return event.kind().map(kind -> kind.type().orElse("(built-in)")).orElse("(damaged)");
  }

  private static long count(List<Lost> events) {
    return events.stream().filter(event -> !event.isBase()).count();
  }

  private static List<String> flows(List<Lost> events, Predicate<Lost> filter) {
    return events.stream().filter(filter).map(Lost::flow).distinct().toList();
  }

  private static String describe(Claim claim) {
    return claim.share().holder().title() + " has " + claim.event().describe();
  }

  private static <T> String some(Collection<T> all, Function<T, String> text) {
    return all.stream().limit(LISTED_IN_TEXT).map(text).collect(joining(", "))
        + (all.size() > LISTED_IN_TEXT
            ? " and %d more".formatted(all.size() - LISTED_IN_TEXT)
            : "");
  }
}
