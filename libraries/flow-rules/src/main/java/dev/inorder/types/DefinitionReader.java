package dev.inorder.types;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Data;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Kind;
import dev.inorder.event.Limits;
import dev.inorder.types.internal.Element;
import dev.inorder.types.internal.JsonTrees;
import dev.inorder.types.internal.YamlReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Checks a definition and builds its flow type. */
final class DefinitionReader {
  private static final Pattern TYPE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");
  private static final Pattern STATE = Pattern.compile("\\P{Cc}{1,64}");

  private static final String VERSION = "[1-9][0-9]{0,4}";

  private final Element root;
  private final String type;
  private final Map<String, String> rules = new TreeMap<>();
  private final List<FlowShape.Step> steps = new ArrayList<>();

  private DefinitionReader(Element root) {
    root.allowKeys("type", "initial", "states", "events", "projection");
    this.root = root;
    this.type = root.get("type").text();
    if (!isTypeName(type)) {
      throw root.get("type").invalid("type \"%s\" %s".formatted(type, FlowType.NAME_RULE));
    }
  }

  static boolean isTypeName(String name) {
    return TYPE.matcher(name).matches();
  }

  /** Reads a definition as its author wrote it, and bundles the schemas that need it. */
  static FlowType read(Element written, Function<Element, SchemaIndex> indexes) {
    if (!written.isPresent()) {
      throw written.invalid("the definition is empty; it needs at least a line like type: audit");
    }
    var tree = JsonNodeFactory.instance.objectNode();
    written.members().stream()
        .filter(member -> !member.key().startsWith("x-") && !member.key().equals("$schema"))
        .forEach(member -> tree.set(member.key(), member.node().deepCopy()));
    var root = written.with(tree);
    List<Element> bundled = new ArrayList<>();
    for (var event : root.get("events").members()) {
      for (var schema : event.members()) {
        if (schema.key().matches(VERSION) && SchemaBundler.isNeeded(schema)) {
          ((ObjectNode) event.node())
              .set(
                  schema.key(),
                  new SchemaBundler(schema, indexes.apply(schema)).bundle().deepCopy());
          bundled.add(event.get(schema.key()));
        }
      }
    }
    if (!bundled.isEmpty()
        && JsonTrees.write(tree).getBytes(UTF_8).length > FlowType.DEFINITION_BYTES) {
      bundled.stream()
          .flatMap(SchemaKeywords::all)
          .toList()
          .forEach(DefinitionReader::removeAnnotations);
    }
    return read(root);
  }

  private static void removeAnnotations(Element schema) {
    ((ObjectNode) schema.node())
        .properties()
        .removeIf(member -> SchemaKeywords.isAnnotation(member.getKey()));
  }

  /** Reads a definition in the form that is stored. */
  static FlowType read(Element root) {
    var reader = new DefinitionReader(root);
    var json = reader.canonical();
    var shape = reader.shape();
    var schemas = reader.schemas(root.with(JsonTrees.readNormalised(json)), shape);
    var off = TimeoutReader.takeOff(root.get("states"));
    var timeouts = new TimeoutReader(reader.steps, schemas).read(root.get("states"));
    return new FlowType(
        reader.type,
        timeouts.isEmpty() && off.isEmpty() ? json : reader.canonical(),
        shape,
        schemas,
        reader.merges(),
        reader.rules,
        timeouts,
        off::contains);
  }

  private String canonical() {
    var json = JsonTrees.write(root.node());
    if (json.getBytes(UTF_8).length > FlowType.DEFINITION_BYTES) {
      throw root.invalid(YamlReader.SIZE_RULE);
    }
    try {
      return Data.of(json).text();
    } catch (IllegalArgumentException e) {
      throw root.invalid(String.valueOf(e.getMessage()).replaceFirst("payload", "definition"));
    }
  }

  private FlowShape shape() {
    var states = root.get("states");
    var initial = root.get("initial");
    boolean isStream = states.node().isMissingNode() && initial.node().isMissingNode();
    rules.put("form", isStream ? "free stream" : "state machine");
    if (isStream) {
      return FlowShape.STREAM;
    }
    states.members().forEach(state -> steps.addAll(steps(state)));
    rules.put("initial state", state(initial));
    requireReachable(initial.text());
    if (steps.isEmpty()) {
      throw initial.invalid("the initial state \"%s\" has no transition".formatted(initial.text()));
    }
    return FlowShape.of(initial.text(), steps);
  }

  private List<FlowShape.Step> steps(Element state) {
    state.allowKeys("on", "final", TimeoutReader.KEY);
    if (!STATE.matcher(state.key()).matches()) {
      throw state.invalid("a state's name must be 1 to 64 characters without control characters");
    }
    var isFinal = state.get("final");
    var transitions = state.get("on").members();
    if (isFinal.isPresent() && !isFinal.node().isBoolean()) {
      throw isFinal.invalid("final must be true or false" + isFinal.butIs());
    }
    if (isFinal.node().asBoolean() && !transitions.isEmpty()) {
      throw isFinal.invalid(
          "the final state \"%s\" cannot have transitions".formatted(state.key()));
    }
    rules.put("state " + state.key(), isFinal.node().asBoolean() ? "final" : "not final");
    var own =
        transitions.stream()
            .map(on -> new FlowShape.Step(state.key(), kind(on), state(on)))
            .toList();
    own.forEach(step ->
        rules.put(
            "transition %s from state %s".formatted(step.kind().name(), step.from()), step.to()));
    return own;
  }

  private String state(Element reference) {
    var states = root.get("states");
    if (!states.node().has(reference.text())) {
      throw reference.invalid(
          "unknown state \"%s\"; the states are %s"
              .formatted(reference.text(), states.members().stream().map(Element::key).toList()));
    }
    return reference.text();
  }

  private Kind kind(Element event) {
    if (event.key().startsWith(type + ".")) {
      throw event.invalid("write the event name \"%s\" without its type".formatted(event.key()));
    }
    return Kind.parse(type + "." + event.key())
        .filter(kind -> !kind.isReserved())
        .orElseThrow(() ->
            event.invalid(
                "the event name \"%s\" must use only A-Z a-z 0-9 _ . - and have at most 128 characters with its type"
                    .formatted(event.key())));
  }

  private void requireReachable(String initial) {
    Set<String> reached = new HashSet<>(Set.of(initial));
    for (var open = new ArrayDeque<>(reached); !open.isEmpty(); ) {
      var from = open.remove();
      steps.stream()
          .filter(step -> step.from().equals(from))
          .map(FlowShape.Step::to)
          .filter(reached::add)
          .forEach(open::add);
    }
    for (var state : root.get("states").members()) {
      if (!reached.contains(state.key())) {
        throw state.invalid(
            "the state \"%s\" is unreachable from the initial state \"%s\""
                .formatted(state.key(), initial));
      }
    }
  }

  private Map<Kind, SortedMap<Integer, PayloadSchema>> schemas(
      Element normalised, FlowShape shape) {
    Map<Kind, SortedMap<Integer, PayloadSchema>> schemas = new HashMap<>();
    var budget = Budget.forDefinition();
    for (var event : normalised.get("events").members()) {
      if (!shape.knows(kind(event))) {
        throw event.invalid(
            "the event \"%s\" is not used by any transition".formatted(event.key()));
      }
      if (event.members().isEmpty()) {
        throw event.invalid(
            "the event \"%s\" needs a schema under a version, like 1: { type: object }"
                .formatted(event.key()));
      }
      for (var schema : event.members()) {
        schemas
            .computeIfAbsent(kind(event), _ -> new TreeMap<>())
            .put(version(schema), SchemaCompiler.compile(schema, budget));
        rules.put(schemaRule(kind(event), version(schema)), JsonTrees.write(schema.node()));
      }
    }
    return schemas;
  }

  /** The key of a schema among a type's rules. */
  static String schemaRule(Kind kind, int version) {
    return "schema %d of event %s".formatted(version, kind.name());
  }

  private static int version(Element schema) {
    if (!schema.key().matches(VERSION) || Integer.parseInt(schema.key()) > Limits.LARGEST_SCHEMA) {
      throw schema.invalid(
          "\"%s\" is not a schema version from 1 to 65535; write 1: { type: object, ... }"
              .formatted(schema.key()));
    }
    return Integer.parseInt(schema.key());
  }

  private boolean merges() {
    var projection = root.get("projection");
    if (projection.isPresent() && !projection.text().equals("merge")) {
      throw projection.invalid(
          "projection is \"%s\"; it must be merge or omitted".formatted(projection.text()));
    }
    rules.put("projection", projection.isPresent() ? "merge" : "none");
    return projection.isPresent();
  }
}
