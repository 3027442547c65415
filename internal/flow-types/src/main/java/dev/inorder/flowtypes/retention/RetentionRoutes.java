package dev.inorder.flowtypes.retention;

import static java.util.Comparator.comparing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Base;
import dev.inorder.flowtypes.retention.DeletionStore.ScanPosition;
import dev.inorder.kit.http.Paging;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.types.internal.Durations;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Shows what retention would delete now, and what holds the rest. */
public record RetentionRoutes(EventDeleter deleting, InstantSource clock) {
  private static final String RETENTION = "retention";
  private static final int EVENTS_PER_READ = 2_000;
  private static final int READS_PER_REQUEST = 10;

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/retention", Set.of(RETENTION, Paging.CURSOR), this::show));
  }

  public static ObjectNode json(Hold hold) {
    var body = JsonNodeFactory.instance.objectNode().put("by", hold.by().word());
    return hold.name().isEmpty() ? body : body.put("name", hold.name());
  }

  /** The member {@code base} of a flow. */
  public static ObjectNode json(Base base) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("seq", base.seq())
        .put("state", base.standing().state());
  }

  private Response show(Request request) {
    var period =
        Optional.ofNullable(request.query().get(RETENTION))
            .map(text ->
                Durations.parse(text)
                    .orElseThrow(
                        () -> Request.invalid(RETENTION, "must be " + Durations.ruleFor(text))))
            .or(deleting::period);
    var from =
        Optional.ofNullable(request.query().get(Paging.CURSOR))
            .map(text ->
                ScanPosition.parse(text)
                    .orElseThrow(() ->
                        Request.invalid(
                            Paging.CURSOR, "must be the member next of an earlier response")))
            .orElse(ScanPosition.START);
    var body = JsonNodeFactory.instance.objectNode();
    period.ifPresent(duration -> body.put("retention_seconds", duration.toSeconds()));
    var totals = deleting.deletions().totals();
    body.put("enabled", deleting.period().isPresent())
        .put("deleted_events", totals.deletedEvents())
        .put("started_at_base", totals.startedAtBase())
        .put("erasing_flows", totals.erasingFlows());
    addPreview(
        body,
        period
            .map(duration -> look(from, new Cutoff(clock.instant(), duration)))
            .orElse(List.of()));
    return Response.json(200, body);
  }

  private List<DeletionStore.Window> look(ScanPosition from, Cutoff before) {
    List<DeletionStore.Window> windows = new ArrayList<>();
    for (var place = Optional.of(from);
        place.isPresent() && windows.size() < READS_PER_REQUEST;
        place = windows.getLast().next()) {
      windows.add(deleting.deletions().look(place.get(), before, EVENTS_PER_READ));
    }
    return windows;
  }

  private static void addPreview(ObjectNode body, List<DeletionStore.Window> windows) {
    addSum(
        body.putObject("due"), windows.stream().flatMap(window -> window.due().stream()).toList());
    Map<Hold, List<StoredStep>> held = new TreeMap<>(comparing(Hold::by).thenComparing(Hold::name));
    windows.forEach(window ->
        window
            .held()
            .forEach((step, hold) ->
                held.computeIfAbsent(hold, ignored -> new ArrayList<>()).add(step)));
    var items = body.putArray("held");
    held.forEach((hold, steps) -> {
      var oldest =
          Collections.min(steps, comparing(StoredStep::at).thenComparingLong(StoredStep::position));
      items.add(
          addSum(json(hold), steps)
              .put("oldest", Timestamp.of(oldest.at()))
              .put("flow_id", oldest.flow().value())
              .put("holder", hold.holder())
              .put("advice", hold.advice()));
    });
    if (!windows.isEmpty()) {
      windows.getLast().next().ifPresent(place -> body.put("next", place.toString()));
    }
  }

  private static ObjectNode addSum(ObjectNode item, List<StoredStep> steps) {
    return item.put("events", steps.size())
        .put("bytes", steps.stream().mapToLong(StoredStep::bytes).sum());
  }
}
