package dev.inorder.types;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Base;
import dev.inorder.event.Data;
import dev.inorder.event.Digest;
import dev.inorder.event.Event;
import dev.inorder.event.Fault;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Kind;
import dev.inorder.event.Limits;
import dev.inorder.event.Standing;
import dev.inorder.types.internal.Element;
import dev.inorder.types.internal.JsonTrees;
import dev.inorder.types.internal.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The rules of one type of flow, as the producer, the consumer and the checker apply them. */
public final class FlowType {
  /** The reservation flow, whose kinds have no dot. It has no name and no definition. */
  public static final FlowType BUILT_IN =
      new FlowType(
          "", "", FlowShape.RESERVATION, Map.of(), false, Map.of(), Map.of(), state -> false);

  /** Bytes of a definition, both as written and as JSON with its aliases expanded. */
  public static final int DEFINITION_BYTES = Limits.BODY_BYTES;

  public static final String NAME_RULE =
      "must be 1 to 64 characters of A-Z a-z 0-9 _ -, the first a letter or digit";

  /** Where a flow stands whose events were all voided before its type was registered. */
  public static final Standing UNKNOWN_STATE = new Standing("(unknown)", 0);

  /** Where an erasure leaves a flow. */
  public static final Standing ERASED = new Standing("@erased", 0);

  /** Stands in for the type of a voided event if that is not registered. No event moves it. */
  public static final FlowType UNREGISTERED =
      new FlowType(
          "",
          "",
          FlowShape.of(UNKNOWN_STATE.state(), List.of()),
          Map.of(),
          false,
          Map.of(),
          Map.of(),
          state -> false);

  /** Where a flow stands before its first event has fixed its type. */
  public static final Standing START = BUILT_IN.shape.start();

  private final String name;
  private final String json;
  private final String digest;
  private final FlowShape shape;
  private final Map<Kind, SortedMap<Integer, PayloadSchema>> schemas;
  private final boolean merges;
  private final Map<String, String> rules;
  private final Map<String, Timeout> timeouts;
  private final Predicate<String> isOff;

  FlowType(
      String name,
      String json,
      FlowShape shape,
      Map<Kind, SortedMap<Integer, PayloadSchema>> schemas,
      boolean merges,
      Map<String, String> rules,
      Map<String, Timeout> timeouts,
      Predicate<String> isOff) {
    this.name = name;
    this.json = json;
    this.digest = Digest.of(json).value();
    this.shape = shape;
    this.schemas = schemas;
    this.merges = merges;
    this.rules = rules;
    this.timeouts = Map.copyOf(timeouts);
    this.isOff = isOff;
  }

  /** The result of validating a payload. */
  public sealed interface Validation {
    /** What to tell the sender; nothing if the payload is valid. */
    default List<Fault> faults() {
      return List.of();
    }

    /** The amount is 0 except in the built-in flow. */
    record Valid(long amount) implements Validation {}

    /** The event has no such schema version. */
    record UnknownVersion(Set<Integer> known) implements Validation {
      @Override
      public List<Fault> faults() {
        return List.of(new Fault("/schema", "must be a known schema version: " + known));
      }
    }

    /** The payload violates the schema. */
    record Invalid(List<Fault> faults) implements Validation {}
  }

  /**
   * Reads a definition in YAML or JSON. One that refers to files needs a {@link FlowFolder}.
   *
   * @throws InvalidFlowType with the line and the cause
   */
  public static FlowType parse(byte[] definition) {
    return DefinitionReader.read(
        YamlReader.read(definition, YamlReader.Rules.DEFINITION),
        schema -> new SchemaIndex(schema, Optional.empty(), Optional.empty()));
  }

  /** Reads what {@link #json} returned. */
  public static FlowType ofStored(String json) {
    return DefinitionReader.read(Element.of(JsonTrees.read(json)));
  }

  /** The type that a kind or a flow names. Without a name it is the built-in one. */
  public static Optional<FlowType> named(
      Optional<String> name, Function<String, Optional<FlowType>> registered) {
    return name.isEmpty() ? Optional.of(BUILT_IN) : registered.apply(name.get());
  }

  /** Whether any type can have the kind: it names a type, or is one of the built-in flow's. */
  public static boolean isPossible(Kind kind) {
    return kind.type().isPresent() || BUILT_IN.shape.knows(kind);
  }

  /** The amount that a flow of any type holds. */
  public static long held(Standing standing) {
    return BUILT_IN.shape.held(standing);
  }

  /** The schema versions that a consumer switches on and off. They are the built-in flow's. */
  public static SortedSet<Integer> switchableSchemas() {
    return BUILT_IN.shape.schemas();
  }

  /** The schema version that must be switched on for a consumer to apply an event, if any. */
  public static Optional<Integer> requiredSchema(Event event) {
    return event.kind().type().isEmpty() && !event.kind().isBase()
        ? Optional.of(event.schema())
        : Optional.empty();
  }

  /** The fault of an event whose type is not registered. */
  public static Fault unknown(Kind kind) {
    return new Fault(
        "/kind",
        "names the unknown flow type %s; register it with PUT /flow-types/%<s, or add its file to the flows folder and restart"
            .formatted(kind.type().orElseThrow()));
  }

  public static boolean isName(String name) {
    return DefinitionReader.isTypeName(name);
  }

  public String name() {
    return name;
  }

  /** The definition as canonical JSON. */
  public String json() {
    return json;
  }

  /** Changes whenever the definition does. */
  public String digest() {
    return digest;
  }

  public FlowShape shape() {
    return shape;
  }

  /** The timeouts by state. */
  public Map<String, Timeout> timeouts() {
    return timeouts;
  }

  /** Like {@link #json}, but with each {@code after: off}, which only a registration needs. */
  public String jsonToRegister() {
    var tree = JsonTrees.read(json);
    for (var state : tree.path("states").properties()) {
      if (isOff.test(state.getKey()) && state.getValue() instanceof ObjectNode members) {
        members.put(TimeoutReader.KEY, TimeoutReader.OFF);
      }
    }
    return Data.of(JsonTrees.write(tree)).text();
  }

  /** The same type with {@code after: off} in every state that has no timeout. */
  public FlowType withOtherTimeoutsOff() {
    return new FlowType(
        name, json, shape, schemas, merges, rules, timeouts, state -> !timeouts.containsKey(state));
  }

  /** Whether a state has a timeout or {@code after: off}. */
  boolean decidesTimeout(String state) {
    return timeouts.containsKey(state) || isOff.test(state);
  }

  /** Whether the projection's data is the merge of the applied payloads. */
  public boolean merges() {
    return merges;
  }

  /** Whether a transition depends on the payload, so that an invalid one can never be committed. */
  public boolean needsValidPayload() {
    return equals(BUILT_IN);
  }

  /** Validates the payload of an event of this type. */
  public Validation validate(Kind kind, int version, Data payload) {
    return validate(kind, version, payload, verdict -> verdict.faults().isEmpty());
  }

  /**
   * Validates a payload that a producer has committed, and that the library of another language may
   * have accepted. It is invalid only if it certainly violates its schema, and not if it exceeds a
   * limit of this validator.
   */
  public Validation validateCommitted(Kind kind, int version, Data payload) {
    return validate(
        kind, version, payload, verdict -> verdict.faults().isEmpty() || !verdict.isCertain());
  }

  private Validation validate(
      Kind kind, int version, Data payload, Predicate<PayloadSchema.Verdict> accepts) {
    if (kind.isReserved()) {
      return new Validation.Valid(0);
    }
    if (kind.type().isEmpty()) {
      return amount(version, payload);
    }
    var versions = schemas.get(kind);
    if (versions == null) {
      return new Validation.Valid(0);
    }
    var schema = versions.get(version);
    if (schema == null) {
      return new Validation.UnknownVersion(versions.keySet());
    }
    var verdict = schema.validate(payload);
    return accepts.test(verdict)
        ? new Validation.Valid(0)
        : new Validation.Invalid(verdict.faults());
  }

  private Validation amount(int version, Data payload) {
    return switch (shape.read(version, payload.flat().orElseThrow())) {
      case FlowShape.Meaning.Amount amount -> new Validation.Valid(amount.value());
      case FlowShape.Meaning.NotTheSchemas invalid ->
          new Validation.Invalid(List.of(invalid.fault()));
      case FlowShape.Meaning.UnknownSchema _ -> new Validation.UnknownVersion(shape.schemas());
    };
  }

  /**
   * Where an event of this type takes its flow; empty if that is illegal. The first event fixes the
   * flow's type.
   *
   * @param type the flow's type so far; empty for the built-in flow
   */
  public Optional<Standing> step(Optional<String> type, Standing from, Event event, long amount) {
    if (event.kind().isBase()) {
      return Base.of(event)
          .filter(base -> base.type().equals(type) || (type.isEmpty() && from.equals(START)))
          .map(Base::standing);
    }
    if (event.kind().isErasure()) {
      return Optional.of(ERASED).filter(erased -> type.equals(event.kind().type()));
    }
    if (from.equals(ERASED) && !shape.states().contains(ERASED.state())) {
      return Optional.empty();
    }
    if (event.seq() == 1) {
      return shape.step(shape.start(), event.kind(), amount);
    }
    // A built-in flow whose first event was voided takes its amount from the next one.
    var standing = from.amount() == 0 ? new Standing(from.state(), amount) : from;
    return type.equals(event.kind().type())
        ? shape.step(standing, event.kind(), amount)
        : Optional.empty();
  }

  /**
   * Where a voided event leaves its flow: the transition is taken if legal, the payload ignored.
   */
  public Standing skip(Standing from, Kind kind) {
    return kind.isErasure() ? ERASED : shape.step(from, kind, from.amount()).orElse(from);
  }

  /** The same for any event that has taken effect, including a base. */
  public Standing skip(Standing from, Event event) {
    return Base.of(event).map(Base::standing).orElseGet(() -> skip(from, event.kind()));
  }

  /** Where some kinds take a new flow, each as by {@link #skip}. */
  public Standing replay(List<Kind> kinds) {
    return replay(shape.start(), kinds);
  }

  /** The same for a flow that has begun. */
  public Standing replay(Standing from, List<Kind> kinds) {
    var standing = from;
    for (var kind : kinds) {
      standing = skip(standing, kind);
    }
    return standing;
  }

  /**
   * The state after a flow's latest event. The built-in flow's states are named after its kinds.
   *
   * @param all the flow's kinds up to that event; only asked for if needed
   */
  public String stateAfter(Kind latest, Supplier<List<Kind>> all) {
    return latest.type().isEmpty() ? latest.value() : replay(all.get()).state();
  }

  /** The kinds that have a schema here, and none in an earlier definition. */
  public List<Kind> firstSchemasSince(FlowType earlier) {
    return schemas.keySet().stream().filter(kind -> !earlier.schemas.containsKey(kind)).toList();
  }

  /** The same type without the schemas of some kinds. */
  public FlowType withoutSchemas(List<Kind> kinds) {
    var tree = JsonTrees.read(json);
    tree.withObjectProperty("events").remove(kinds.stream().map(Kind::name).toList());
    return ofStored(JsonTrees.write(tree));
  }

  /** The kinds with a schema version whose rules differ from those in an earlier definition. */
  public List<Kind> changedSchemasSince(FlowType earlier) {
    return schemas.entrySet().stream()
        .filter(kind ->
            kind.getValue().keySet().stream()
                .map(version -> DefinitionReader.schemaRule(kind.getKey(), version))
                .anyMatch(rule -> earlier.rules.containsKey(rule) && !earlier.keeps(rule, this)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The same type with one schema version as another definition has it. */
  public FlowType withSchemaOf(FlowType other, Kind kind, int version) {
    var tree = JsonTrees.read(json);
    var key = String.valueOf(version);
    tree.withObjectProperty("events")
        .withObjectProperty(kind.name())
        .set(key, JsonTrees.read(other.json).path("events").path(kind.name()).path(key));
    return ofStored(JsonTrees.write(tree));
  }

  /** Whether this definition has a rule of another, at most with optional properties added. */
  boolean keeps(String rule, FlowType other) {
    var own = rules.get(rule);
    var others = other.rules.get(rule);
    return own != null
        && others != null
        && (rule.startsWith("schema") ? SchemaChanges.keeps(others, own) : own.equals(others));
  }

  /** Each statement of the definition by its description, for comparing two definitions. */
  Map<String, String> rules() {
    return rules;
  }
}
