package dev.inorder.types;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Bounds the work of validating one payload or compiling one definition. It counts steps rather
 * than time, so that the producer and the consumer reach the same verdict.
 */
final class Budget {
  private static final int STEPS_TO_COMPILE = 2_000_000;
  private static final int STEPS_TO_VALIDATE = 10_000_000;

  /** The validator gives regular expressions no context to carry the budget in. */
  private static final ThreadLocal<Budget> CURRENT = new ThreadLocal<>();

  private final int limit;
  private long spent;
  private boolean isUncertain;

  private Budget(int limit) {
    this.limit = limit;
  }

  static Budget forDefinition() {
    return new Budget(STEPS_TO_COMPILE);
  }

  static Budget forPayload() {
    return new Budget(STEPS_TO_VALIDATE);
  }

  /** Notes that a validator with a newer version of Unicode may reach another verdict. */
  static void noteUncertainty() {
    requireNonNull(CURRENT.get()).isUncertain = true;
  }

  boolean isUncertain() {
    return isUncertain;
  }

  /** A limit was reached; the message names it. */
  static final class Exceeded extends RuntimeException {
    Exceeded(String message) {
      super(message, null, false, false);
    }
  }

  /** Calls must not be nested. */
  <T> T call(Supplier<T> work) {
    CURRENT.set(this);
    try {
      return work.get();
    } finally {
      CURRENT.remove();
    }
  }

  static void spend(long steps) {
    var budget = requireNonNull(CURRENT.get());
    budget.spent += steps;
    if (budget.spent > budget.limit) {
      throw new Exceeded("the schema exceeds the limit of " + budget.limit + " evaluation steps");
    }
  }

  /**
   * Charges each evaluation of a schema keyword to the {@link Budget}.
   *
   * @param value what follows the keyword in the schema
   */
  record MeteredKeyword(KeywordValidator keyword, JsonNode value) implements KeywordValidator {
    private static final int NESTED_SCHEMAS = 200;
    private static final int CHARACTERS_PER_STEP = 16;

    @Override
    public void validate(
        ExecutionContext context, JsonNode node, JsonNode root, NodePath location) {
      if (context.getEvaluationSchema().size() > NESTED_SCHEMAS) {
        throw new Budget.Exceeded(
            "$ref forms a cycle, or nests more than " + NESTED_SCHEMAS + " schemas");
      }
      Budget.spend(cost(node) + annotations(context, location));
      boolean needsUnique = getKeyword().equals("uniqueItems");
      keyword.validate(context, needsUnique ? firstDuplicate(node) : node, root, location);
    }

    private long cost(JsonNode node) {
      return switch (getKeyword()) {
        case "enum", "const", "uniqueItems" ->
            deepSize(node) * (node.isContainerNode() ? 1 + value.size() : 1);
        case "dependentRequired" -> deepSize(value);
        case "type", "$ref", "$defs", "title", "description" -> 1;
        default -> size(node) + value.size();
      };
    }

    /** The unevaluated* keywords search everything that other keywords noted for a value. */
    private static int annotations(ExecutionContext context, NodePath location) {
      return context.isUnevaluatedItemsPresent() || context.isUnevaluatedPropertiesPresent()
          ? context.getAnnotations().asMap().getOrDefault(location, List.of()).size()
          : 0;
    }

    /** The library's own search is quadratic when hash codes collide; with strings it is not. */
    private static JsonNode firstDuplicate(JsonNode node) {
      var pair = JsonNodeFactory.instance.arrayNode();
      Set<String> seen = new HashSet<>();
      if (node.isArray()) {
        node.valueStream()
            .filter(item -> !seen.add(item.toString()))
            .findFirst()
            .ifPresent(item -> pair.add(item).add(item));
      }
      return pair;
    }

    private static long size(JsonNode node) {
      int characters =
          node.isNumber()
              ? node.decimalValue().precision() + node.decimalValue().scale()
              : node.asText().length();
      return 1L + node.size() + characters / CHARACTERS_PER_STEP;
    }

    private static long deepSize(JsonNode node) {
      long size = size(node);
      for (var member : node.properties()) {
        size += member.getKey().length() / CHARACTERS_PER_STEP;
      }
      for (var child : node) {
        size += deepSize(child);
      }
      return size;
    }

    @Override
    public String getKeyword() {
      return keyword.getKeyword();
    }

    @Override
    public SchemaLocation getSchemaLocation() {
      return keyword.getSchemaLocation();
    }
  }
}
