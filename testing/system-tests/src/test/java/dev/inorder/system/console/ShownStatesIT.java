package dev.inorder.system.console;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.fixtures.TestSize;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.handlers.Decisions;
import dev.inorder.system.handlers.Decisions.Miss;
import dev.inorder.system.handlers.Decisions.Range;
import dev.inorder.system.handlers.Judge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

/**
 * Shuffles everything that changes an event's state. After each action, the console, {@code
 * explain} and the Actuator endpoint must show the expected states, and the {@link Judge} must
 * agree with them.
 */
class ShownStatesIT extends NetworkPageTest {
  private static final List<String> FLOWS = List.of("A", "B", "C");
  private static final Pattern CELL = Pattern.compile("events? (\\d+)(?: to (\\d+))?: ([a-z ]+)");
  private static final Pattern WORDS = Pattern.compile("(\\d+)(?:-(\\d+))? ([a-z ]+)");
  private static final Set<String> UNLISTED = Set.of("handled", "waiting", "failing");
  private static final Map<String, String> STATES =
      Map.of(
          "done", "handled",
          "pending", "waiting",
          "stalled", "failing",
          "not wanted", "unwanted",
          "missed and acknowledged", "acknowledged");

  private final long seed = Long.getLong("inorder.seed", 97);
  private final Random random = new Random(seed);
  private final List<Step> steps = new ArrayList<>();

  /** An event with the state that it must have. */
  private static final class Step {
    final Event event;
    boolean fails;
    String state;

    Step(Event event, boolean fails, String state) {
      this.event = event;
      this.fails = fails;
      this.state = state;
    }

    String flow() {
      return event.flowId().value();
    }

    Range range() {
      return new Range(flow(), event.seq(), event.seq());
    }
  }

  ShownStatesIT() throws IOException {}

  @Test
  void everyStateIsShownAsWhatItIs() throws Throwable {
    var orders = node("orders");
    orders.producer().put("/flow-types/log", "{\"type\":\"log\"}");
    var reader = node("payments", upstream("orders", orders.producer()));
    subscribe(reader, "charge", "log.noted", "log.rare");
    FLOWS.forEach(flow -> append(orders, flow, "log.noted", false, "waiting"));
    open(reader, "#source=orders");
    ThrowingRunnable fail = () -> append(orders, anyFlow(), "log.noted", true, "waiting");
    ThrowingRunnable miss = () -> miss(orders, reader);
    List<ThrowingRunnable> deck =
        new ArrayList<>(
            List.of(
                () -> FLOWS.forEach(flow -> append(orders, flow, "log.noted", false, "waiting")),
                () -> append(orders, anyFlow(), "log.other", false, "unwanted"),
                fail,
                fail,
                miss,
                miss,
                () -> skipGroup(reader),
                () -> acknowledge(reader),
                () -> repairAndReplay(reader, random.nextBoolean() ? "missed" : "skipped")));

    for (int round = 0; round < TestSize.of(6, 3); round++) {
      Collections.shuffle(deck, random);
      for (var action : deck) {
        verify(reader);
        action.run();
      }
    }
    verify(reader);
    assertThat(browser.complaints()).isEmpty();
  }

  private void append(ServedNode orders, String flow, String kind, boolean fails, String state) {
    var id = "event-%d-end".formatted(steps.size());
    var event =
        new Event(
            new EventId(id), new FlowId(flow), of(flow).size() + 1, new Kind(kind), 1, Data.EMPTY);
    steps.add(new Step(event, fails, state));
    if (fails) {
      refused.add(id);
    }
    var body = "{\"event_id\":\"%s\",\"kind\":\"%s\"}".formatted(id, kind);
    assertThat(orders.producer().post("/flows/" + flow + "/advance", body).status()).isEqualTo(201);
  }

  private void miss(ServedNode orders, ServedNode reader) {
    var flow = anyFlow();
    subscribe(reader, "charge", "log.noted");
    append(orders, flow, "log.rare", false, "missed");
    eventually(() ->
        assertThat(
                reader
                    .consumer()
                    .get("/projection/" + flow + "?source=orders")
                    .body()
                    .path("last_seq")
                    .asInt())
            .isEqualTo(of(flow).size()));
    subscribe(reader, "charge", "log.noted", "log.rare");
  }

  private void skipGroup(ServedNode reader) throws IOException {
    run(reader, "subscriptions pause charge --reason=test --timeout=60").ok();
    for (var group : run(reader, "subscriptions errors charge --json").json().path("items")) {
      var skip = "subscriptions skip charge --reason=test --group=" + group.path("group").asText();
      var plan = run(reader, skip + " --dry-run --json").json().path("plan").asText();
      run(reader, skip + " --plan=" + plan).ok();
    }
    run(reader, "subscriptions resume charge --reason=test").ok();
    change("failing", "skipped");
  }

  private void acknowledge(ServedNode reader) {
    run(reader, "subscriptions acknowledge charge --reason=test").ok();
    change("missed", "acknowledged");
  }

  private void repairAndReplay(ServedNode reader, String state) {
    refused.clear();
    steps.forEach(step -> step.fails = false);
    run(reader, "subscriptions retry charge --all").ok();
    run(reader, "subscriptions replay charge --reason=test --yes --" + state).ok();
    change("failing", "waiting");
    change(state, "waiting");
  }

  private void verify(ServedNode reader) {
    for (var flow : FLOWS) {
      var waiting =
          of(flow).stream().filter(step -> step.state.matches("waiting|failing")).toList();
      waiting.stream().takeWhile(step -> !step.fails).forEach(step -> step.state = "handled");
      waiting.stream().filter(step -> step.fails).limit(1).forEach(step -> step.state = "failing");
    }
    eventually(() -> {
      FLOWS.forEach(flow -> verifyFlow(reader, flow));
      var report = ActuatorReport.of(reader);
      assertThat(events(report.path("stalled"))).hasSameElementsAs(ranges("failing"));
      assertThat(events(report.path("skipped"))).hasSameElementsAs(ranges("skipped"));
      assertThat(
              report
                  .path("missed")
                  .valueStream()
                  .mapToInt(each -> each.path("events").asInt())
                  .sum())
          .isEqualTo(ranges("missed").size());
    });
  }

  private void verifyFlow(ServedNode reader, String flow) {
    var expected = of(flow).stream().map(step -> step.state).toList();
    var label =
        String.valueOf(browser.find(row(flow) + " [aria-label^=charge]").getAccessibleName());
    var cells = parse(CELL, label).stream().filter(state -> !state.equals("not yet")).toList();
    assertThat(cells)
        .as("cells of %s with seed %d", flow, seed)
        .isEqualTo(
            expected.stream().map(state -> state.replace("acknowledged", "skipped")).toList());
    assertThat(judge(flow, cells)).isEmpty();

    var text = explain(reader, flow).replaceAll("\\s+", " ");
    assertThat(text.contains("no lag")).as(text).isEqualTo(!expected.contains("failing"));
    if (!UNLISTED.containsAll(expected)) {
      var states = parse(WORDS, text.replaceFirst(".*? Seq (1[ -][^.]*).*", "$1"));
      assertThat(states).as(text).isEqualTo(expected);
      assertThat(judge(flow, states)).isEmpty();
    }
  }

  private List<String> judge(String flow, List<String> states) {
    var decisions = new Decisions();
    decisions.waive(ranges("skipped|acknowledged"));
    var wanted =
        steps.stream().filter(step -> !step.state.equals("unwanted")).map(step -> step.event);
    var misses =
        ranges("missed|acknowledged").stream().map(range -> new Miss("kind_absent", range));
    var shown = JsonNodeFactory.instance.arrayNode();
    for (int seq = 1; seq <= states.size(); seq++) {
      shown
          .addObject()
          .put("first_seq", seq)
          .put("last_seq", seq)
          .put("state", states.get(seq - 1));
    }
    var handled =
        of(flow).stream()
            .map(step -> step.event)
            .filter(
                event -> accepted.stream().anyMatch(body -> body.contains(event.eventId().value())))
            .map(Event::seq)
            .collect(toSet());
    return new Judge(wanted.toList(), decisions, misses.toList(), Set.of())
        .ofStates(flow, shown, handled);
  }

  /** The state of each seq, from ranges in words. */
  private static List<String> parse(Pattern range, String text) {
    List<String> states = new ArrayList<>();
    for (var match : range.matcher(text).results().toList()) {
      int last = Integer.parseInt(match.group(match.group(2) == null ? 1 : 2));
      var state = STATES.getOrDefault(match.group(3), match.group(3));
      states.addAll(Collections.nCopies(last - Integer.parseInt(match.group(1)) + 1, state));
    }
    return states;
  }

  private static Stream<Range> events(JsonNode items) {
    return items
        .valueStream()
        .map(item ->
            new Range(
                item.path("flow_id").asText(),
                item.path("seq").asLong(),
                item.path("seq").asLong()));
  }

  private List<Range> ranges(String states) {
    return steps.stream().filter(step -> step.state.matches(states)).map(Step::range).toList();
  }

  private void change(String from, String to) {
    steps.stream().filter(step -> step.state.equals(from)).forEach(step -> step.state = to);
  }

  private List<Step> of(String flow) {
    return steps.stream().filter(step -> step.flow().equals(flow)).toList();
  }

  private String anyFlow() {
    return FLOWS.get(random.nextInt(FLOWS.size()));
  }
}
