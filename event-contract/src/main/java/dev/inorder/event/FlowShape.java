package dev.inorder.event;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The shape of a flow: its states, its legal steps, what a payload of each schema says, what stays
 * the same on the way, and what each state holds. The rules of both services are written against
 * this value alone; nothing else knows the names of states, kinds or payload members.
 */
public final class FlowShape {
  /** new, reserved, confirmed, released: an amount is held from the first step to the last. */
  public static final FlowShape RESERVATION =
      new FlowShape(
          "new",
          List.of(
              new Step("new", new Kind("reserved"), "reserved"),
              new Step("reserved", new Kind("confirmed"), "confirmed"),
              new Step("confirmed", new Kind("released"), "released")),
          Set.of("reserved", "confirmed"),
          Map.of(1, "amount", 2, "units"));

  /** A free stream: every event is legal, and the state stays {@code open}. */
  public static final FlowShape STREAM = of("open", List.of());

  private static final long LARGEST_AMOUNT = 1_000_000;

  private final Standing start;
  private final List<Step> steps;
  private final Set<String> holding;
  private final Map<Integer, String> amountMembers;

  private FlowShape(
      String start, List<Step> steps, Set<String> holding, Map<Integer, String> amountMembers) {
    this.start = new Standing(start, 0);
    this.steps = steps;
    this.holding = holding;
    this.amountMembers = amountMembers;
  }

  /** One legal step. */
  public record Step(String from, Kind kind, String to) {}

  /** A state machine without an amount. Without steps it is a free stream. */
  public static FlowShape of(String initial, List<Step> steps) {
    return new FlowShape(initial, List.copyOf(steps), Set.of(), Map.of());
  }

  /** Whether no event can follow in a state. */
  public boolean isFinal(String state) {
    return !steps.isEmpty() && stepsFrom(state).isEmpty();
  }

  /** What a payload says under its schema. */
  public sealed interface Meaning {
    /** The payload is the schema's. */
    record Amount(long value) implements Meaning {}

    /** The shape has no such schema. */
    record UnknownSchema() implements Meaning {}

    /** The payload is not the schema's. */
    record NotTheSchemas(Fault fault) implements Meaning {}
  }

  /** Where every flow stands before its first step. */
  public Standing start() {
    return start;
  }

  /** Every state that a flow can be in. */
  public Set<String> states() {
    var states = new LinkedHashSet<String>();
    states.add(start.state());
    steps.forEach(step -> states.add(step.to()));
    return states;
  }

  /** The kinds of the steps, in their order. */
  public List<Kind> kinds() {
    return steps.stream().map(Step::kind).distinct().toList();
  }

  /** The payload member that holds the amount in a schema. */
  public Optional<String> amountMember(int schema) {
    return Optional.ofNullable(amountMembers.get(schema));
  }

  /** The states that no step leads on from. */
  public List<String> endStates() {
    return states().stream().filter(this::isFinal).toList();
  }

  /** The schemas whose payloads this shape understands, in their order. */
  public SortedSet<Integer> schemas() {
    return new TreeSet<>(amountMembers.keySet());
  }

  /** Whether a step of this kind exists anywhere in the shape. */
  public boolean knows(Kind kind) {
    return steps.isEmpty() || steps.stream().anyMatch(step -> step.kind().equals(kind));
  }

  /** The kinds of the steps that lead on from a state; none where the flow is finished. */
  public List<Kind> stepsFrom(String state) {
    return steps.stream().filter(step -> step.from().equals(state)).map(Step::kind).toList();
  }

  /** Where a legal step leads; empty where the step is not legal or the amount would change. */
  public Optional<Standing> step(Standing from, Kind kind, long amount) {
    if (steps.isEmpty()) {
      return Optional.of(from);
    }
    if (!from.equals(start) && from.amount() != amount) {
      return Optional.empty();
    }
    return steps.stream()
        .filter(step -> step.from().equals(from.state()) && step.kind().equals(kind))
        .findFirst()
        .map(step -> new Standing(step.to(), amount));
  }

  /** How much a flow holds that stands there. */
  public long held(Standing standing) {
    return holding.contains(standing.state()) ? standing.amount() : 0;
  }

  /** What the payload says, if it is exactly the payload of that schema. */
  public Meaning read(int schema, Payload payload) {
    var member = amountMembers.get(schema);
    if (member == null) {
      return new Meaning.UnknownSchema();
    }
    if (payload.get(member).orElse(null) instanceof Scalar.Whole amount
        && 1 <= amount.value()
        && amount.value() <= LARGEST_AMOUNT
        && payload.members().size() == 1) {
      return new Meaning.Amount(amount.value());
    }
    var detail =
        "must match schema %d: exactly one member, %s, an integer from 1 to %d"
            .formatted(schema, member, LARGEST_AMOUNT);
    var found = payload.get(member).map(JsonType::of).filter(type -> type != JsonType.NUMBER);
    var cause = found.map(type -> ", but " + member + " is " + type.phrase).orElse("");
    return new Meaning.NotTheSchemas(new Fault("/payload", detail + cause));
  }
}
