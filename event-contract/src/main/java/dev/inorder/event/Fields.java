package dev.inorder.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes the fields of one object by name and collects what is wrong with them, so that a sender is
 * told of every fault at once. A field that is missing or wrong reads as empty and is a fault.
 */
public final class Fields {
  private static final String TOO_MUCH = "is too large or too deeply nested";

  private final Map<String, Json> members;
  private final Map<String, CharSequence> payloads;
  private final List<Fault> faults = new ArrayList<>();

  private Fields(Json.Members object) {
    this.members = object.members();
    this.payloads = object.payloads();
  }

  /** The fields of {@code value}, of which {@code known} are all that there may be. */
  public static Fields of(Json value, Set<String> known) {
    if (!(value instanceof Json.Members object)) {
      var none = new Fields(Json.Members.NONE);
      var rule = value instanceof Json.PassedOver ? TOO_MUCH : "must be a JSON object";
      none.faults.add(new Fault("", JsonType.OBJECT.fault(rule, value)));
      return none;
    }
    var fields = new Fields(object);
    for (var name : object.members().keySet()) {
      if (!known.contains(name)) {
        fields.fault(name, "is not a field of this object");
      }
    }
    object.repeated().forEach(name -> fields.fault(name, "must not be given twice"));
    if (object.size() > StrictJson.KEPT_MEMBERS) {
      fields.faults.add(new Fault("", "has too many members"));
    }
    return fields;
  }

  /**
   * The fields of an answer, which may have more of them than the reader knows: whoever answers may
   * be newer.
   */
  public static Fields ofAnswer(Json value) {
    return value instanceof Json.Members object ? new Fields(object) : of(value, Set.of());
  }

  /** See {@link Json.Members#payloads}. */
  Map<String, CharSequence> payloads() {
    return payloads;
  }

  /** Everything found wrong so far; empty where all is well. */
  public List<Fault> faults() {
    return List.copyOf(faults);
  }

  public boolean has(String name) {
    return members.containsKey(name);
  }

  /** The field as it was sent. */
  public Optional<Json> value(String name) {
    var value = Optional.ofNullable(members.get(name));
    if (value.isEmpty() && !missingIsSaid()) {
      fault(name, "is missing");
    }
    if (value.orElse(null) instanceof Json.PassedOver) {
      return refused(name, TOO_MUCH);
    }
    return value;
  }

  public Optional<EventId> eventId(String name) {
    return spelled(name, Identifier.RULE, EventId::parse);
  }

  public Optional<FlowId> flowId(String name) {
    return spelled(name, Identifier.RULE, FlowId::parse);
  }

  public Optional<Kind> kind(String name) {
    return spelled(name, Identifier.KIND_RULE, Kind::parse);
  }

  /** The place of a step in its flow. */
  public Optional<Long> seq(String name) {
    return whole(name, Event.SEQ_RULE, Event::isSeq);
  }

  /** The number of a schema. */
  public Optional<Integer> schema(String name) {
    return whole(name, Event.SCHEMA_RULE, Event::isSchema).map(Math::toIntExact);
  }

  /** A string that {@code parse} understands; {@code rule} says which it does. */
  public <T> Optional<T> spelled(String name, String rule, Function<String, Optional<T>> parse) {
    return value(name).flatMap(value -> parsed(name, rule, parse, value));
  }

  /** An integer that is within bounds; {@code rule} says which are. */
  public Optional<Long> whole(String name, String rule, LongPredicate isWithin) {
    return value(name).flatMap(value -> within(name, rule, isWithin, value));
  }

  /** A boolean. */
  public Optional<Boolean> flag(String name) {
    return value(name)
        .flatMap(value -> {
          if (value instanceof Json.Flag flag) {
            return Optional.of(flag.value());
          }
          return refused(name, JsonType.BOOLEAN.fault("must be true or false", value));
        });
  }

  /** The elements of an array of {@code least} to {@code most}. */
  public Optional<List<Json>> elements(String name, int least, int most) {
    return value(name)
        .flatMap(value -> {
          if (value instanceof Json.Elements array
              && least <= array.size()
              && array.size() <= most) {
            return Optional.of(array.elements());
          }
          var rule = "must be an array of " + least + " to " + most + " elements";
          return refused(name, JsonType.ARRAY.fault(rule, value));
        });
  }

  public Optional<Payload> payload(String name) {
    return value(name).flatMap(value -> payloadOf(name, value));
  }

  /** One of a set of words. */
  public <W extends Enum<W> & Word> Optional<W> word(String name, Class<W> set) {
    return value(name)
        .flatMap(value -> {
          Optional<W> word =
              value instanceof Json.Text text ? Word.parse(set, text.value()) : Optional.empty();
          return word.or(() -> refused(name, JsonType.STRING.fault(Word.rule(set), value)));
        });
  }

  /** The digest of a canonical form. */
  public Optional<Digest> digest(String name) {
    return spelled(name, Digest.RULE, Digest::parse);
  }

  /**
   * Where somebody stands in a trace. One that is missing or malformed is nothing, and no fault.
   */
  public Optional<TraceParent> trace(String name) {
    return trace(members.get(name));
  }

  /** The same, out of a list of them. */
  public Optional<TraceParent> trace(String name, int at) {
    return members.get(name) instanceof Json.Elements array && at < array.elements().size()
        ? trace(array.elements().get(at))
        : Optional.empty();
  }

  private static Optional<TraceParent> trace(@Nullable Json value) {
    return value instanceof Json.Text text ? TraceParent.parse(text.value()) : Optional.empty();
  }

  /** Notes a fault that was found elsewhere. */
  public void fault(Fault fault) {
    faults.add(fault);
  }

  /** Notes a fault of the field {@code name}. */
  public void fault(String name, String detail) {
    faults.add(new Fault(Fault.pointer("", name), detail));
  }

  Map<String, Json> members() {
    return members;
  }

  Optional<Payload> payloadOf(String name, Json value) {
    if (!(value instanceof Json.Members object)) {
      return refused(name, JsonType.OBJECT.fault("must be an object", value));
    }
    int before = faults.size();
    if (object.size() > Limits.PAYLOAD_MEMBERS) {
      fault(name, PayloadRule.MEMBERS);
    }
    SortedMap<String, Scalar> scalars = new TreeMap<>();
    var pointer = Fault.pointer("", name);
    object
        .members()
        .forEach((member, json) -> {
          var at = Fault.pointer(pointer, member);
          if (object.repeated().contains(member)) {
            faults.add(new Fault(at, "must not be given twice"));
          }
          if (!PayloadRule.isName(member)) {
            faults.add(new Fault(pointer, PayloadRule.NAME));
          }
          scalar(at, json).ifPresent(scalar -> scalars.put(member, scalar));
        });
    return faults.size() == before ? Optional.of(Payload.of(scalars)) : Optional.empty();
  }

  private Optional<Scalar> scalar(String pointer, Json value) {
    var scalar = asScalar(value);
    var fault = scalar == null ? Optional.of(scalarRule(value)) : PayloadRule.fault(scalar);
    fault.ifPresent(detail -> faults.add(new Fault(pointer, detail)));
    return fault.isPresent() ? Optional.empty() : Optional.ofNullable(scalar);
  }

  private static @Nullable Scalar asScalar(Json value) {
    return switch (value) {
      case Json.Text text -> new Scalar.Text(text.value());
      case Json.Flag flag -> new Scalar.Flag(flag.value());
      case Json.Numeral number -> integer(number.spelling()).map(Scalar.Whole::new).orElse(null);
      case Json.Nothing _ -> new Scalar.Nothing();
      case Json.Elements _, Json.Members _, Json.PassedOver _ -> null;
    };
  }

  private static String scalarRule(Json value) {
    return value instanceof Json.Numeral ? PayloadRule.WHOLE : PayloadRule.NESTED;
  }

  private <T> Optional<T> parsed(
      String name, String rule, Function<String, Optional<T>> parse, Json value) {
    Optional<T> parsed =
        value instanceof Json.Text text ? parse.apply(text.value()) : Optional.empty();
    if (parsed.isEmpty()) {
      fault(name, JsonType.STRING.fault(rule, value));
    }
    return parsed;
  }

  private Optional<Long> within(String name, String rule, LongPredicate isWithin, Json value) {
    Optional<Long> integer =
        value instanceof Json.Numeral number ? integer(number.spelling()) : Optional.empty();
    var within = integer.filter(isWithin::test);
    if (within.isEmpty()) {
      fault(name, JsonType.NUMBER.fault(rule, value));
    }
    return within;
  }

  private <T> Optional<T> refused(String name, String detail) {
    fault(name, detail);
    return Optional.empty();
  }

  private boolean missingIsSaid() {
    return faults.stream().anyMatch(fault -> fault.pointer().isEmpty());
  }

  private static Optional<Long> integer(String spelling) {
    // 2^53 has 16 digits: a longer spelling is out of every bound and need not be converted.
    boolean plain =
        spelling.length() <= 17
            && !spelling.contains(".")
            && !spelling.contains("e")
            && !spelling.contains("E");
    return plain ? Optional.of(Long.valueOf(spelling)) : Optional.empty();
  }
}
