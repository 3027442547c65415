package dev.inorder.types;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.NonValidationKeyword;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import dev.inorder.types.Budget.MeteredKeyword;
import dev.inorder.types.internal.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Compiles one JSON Schema 2020-12 of a definition, and reports its faults by line. */
final class SchemaCompiler {
  private static final Dialect DRAFT = Dialects.getDraft202012();
  static final String DIALECT = DRAFT.getId();
  private static final Schema META_SCHEMA =
      SchemaRegistry.withDialect(DRAFT, registry -> registry.schemaRegistryConfig(config().build()))
          .getSchema(SchemaLocation.of(DRAFT.getId()));

  private final Element source;
  private final List<Schema> referring = new ArrayList<>();
  private final Map<String, LinearPattern> patterns = new HashMap<>();

  private SchemaCompiler(Element source) {
    this.source = source;
  }

  static PayloadSchema compile(Element source, Budget budget) {
    var errors = META_SCHEMA.validate(source.node());
    if (!errors.isEmpty()) {
      // Where a keyword has two forms, the deeper error is about the one that was meant.
      var error =
          Collections.max(
              errors, Comparator.comparingInt(each -> each.getInstanceLocation().getNameCount()));
      var at = source.at(error.getInstanceLocation().toString());
      throw SchemaKeywords.invalid(at, error.getMessage() + hint(at));
    }
    return budget.call(new SchemaCompiler(source)::build);
  }

  private static String hint(Element at) {
    var value = at.node();
    if (at.key().equals("required") && value.isBoolean()) {
      return "; list the names under required, beside properties";
    }
    if (at.pointer().toString().matches(".*/type(/\\d+)?")
        && (value.isNull() || value.valueStream().anyMatch(JsonNode::isNull))) {
      return "; the type \"null\" must be quoted";
    }
    if (value.isNull()) {
      return "; it has no value, so check the indentation, or write {} to allow anything";
    }
    return value.asText().matches("(?i)yes|no|on|off") ? "; write true or false" : "";
  }

  private LinearPattern pattern(String regex) {
    return patterns.computeIfAbsent(regex, LinearPattern::new);
  }

  /** The library would log a refused pattern as an error of its own, without its place. */
  private void compilePatterns(JsonNode schema) {
    if (schema.has("pattern")) {
      var _ = reportAt(schema, "pattern", () -> pattern(schema.get("pattern").asText()));
    }
    var named = schema.path("patternProperties");
    for (var member : named.properties()) {
      var _ = reportAt(named, member.getKey(), () -> pattern(member.getKey()));
    }
  }

  private static SchemaRegistryConfig.Builder config() {
    return SchemaRegistryConfig.builder()
        .locale(Locale.ENGLISH)
        .pathType(PathType.JSON_POINTER)
        .preloadSchema(false);
  }

  private PayloadSchema build() {
    var registry =
        SchemaRegistry.withDialect(
            dialect(),
            builder ->
                builder
                    .schemaLoader(loader -> loader.block(iri -> true))
                    .schemaRegistryConfig(
                        config().regularExpressionFactory(this::pattern).build()));
    var schema = reportAt(source.node(), "$id", () -> registry.getSchema(source.node()));
    // References resolve lazily. Trying each finds dangling ones and cycles, and may add more.
    for (int i = 0; i < referring.size(); i++) {
      var probe = new PayloadSchema(referring.get(i));
      var _ =
          reportAt(
              probe.schema().getSchemaNode(),
              "$ref",
              () -> probe.faults(JsonNodeFactory.instance.objectNode()));
    }
    return new PayloadSchema(schema);
  }

  private Dialect dialect() {
    var dialect =
        Dialect.builder(DRAFT.getId())
            .specificationVersion(DRAFT.getSpecificationVersion())
            .idKeyword("$id")
            .keyword(new NonValidationKeyword("definitions"))
            .unknownKeywordFactory(
                (name, context) -> new CheckedKeyword(new AnnotationKeyword(name)));
    DRAFT.getKeywords().values().stream()
        .filter(keyword -> !keyword.getValue().equals("format"))
        .map(CheckedKeyword::new)
        .forEach(dialect::keyword);
    return dialect.build();
  }

  private <T> T reportAt(JsonNode schema, String keyword, Callable<T> work) {
    try {
      return work.call();
    } catch (Exception e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      throw cause instanceof InvalidFlowType located
          ? located
          : SchemaKeywords.invalid(
              source.find(schema).orElse(source).get(keyword),
              String.valueOf(cause.getMessage()).replaceFirst("^: ", ""));
    }
  }

  private final class CheckedKeyword implements Keyword {
    private final Keyword keyword;

    CheckedKeyword(Keyword keyword) {
      this.keyword = keyword;
    }

    @Override
    public String getValue() {
      return keyword.getValue();
    }

    @Override
    public KeywordValidator newValidator(
        SchemaLocation location, JsonNode value, Schema parent, SchemaContext context) {
      try {
        return reportAt(
            parent.getSchemaNode(),
            getValue(),
            () -> {
              check(value, parent);
              return new MeteredKeyword(
                  keyword.newValidator(location, value, parent, context), value);
            });
      } catch (InvalidFlowType e) {
        // The library logs a stack trace for any other exception.
        throw new SchemaException(e);
      }
    }

    private void check(JsonNode value, Schema parent) {
      var name = getValue();
      Budget.spend(1);
      if (!DRAFT.getKeywords().containsKey(name) && !name.startsWith("x-")) {
        throw new IllegalArgumentException(
            "unknown keyword \"%s\"; check its spelling and indentation, or start it with x- if it is only a note"
                .formatted(name));
      }
      if (List.of("pattern", "patternProperties", "additionalProperties").contains(name)) {
        compilePatterns(parent.getSchemaNode());
      }
      if (name.equals("$ref") || name.equals("$dynamicRef")) {
        if (!value.asText().startsWith("#")) {
          throw new IllegalArgumentException(
              "%s %s must start with #; to refer to a file, use $ref".formatted(name, value));
        }
        referring.add(parent);
      }
    }
  }

  /** A schema's regular expression, matched in linear time and charged to the budget. */
  static final class LinearPattern implements RegularExpression {
    private static final int CHARACTERS = 1024;
    private static final int EXPANDED_SIZE = 2500;
    private static final int STEPS_TO_COMPILE_INSTRUCTION = 10;
    private static final int INSTRUCTIONS_PER_STEP = 32;

    private final Predicate<String> finder;
    private final int instructions;
    private final boolean hasProperty;

    LinearPattern(String regex) {
      var tokens = regex.length() > CHARACTERS ? List.<String>of() : PatternSyntax.tokens(regex);
      if (regex.length() > CHARACTERS || expandedSize(tokens) > EXPANDED_SIZE) {
        throw new IllegalArgumentException(
            "a pattern may have at most %d characters, and %d with its repetitions expanded; limit lengths with minLength and maxLength"
                .formatted(CHARACTERS, EXPANDED_SIZE));
      }
      var pattern = PatternSyntax.compile(tokens);
      instructions = pattern.programSize();
      hasProperty = regex.contains("\\p") || regex.contains("\\P");
      Budget.spend((long) instructions * STEPS_TO_COMPILE_INSTRUCTION);
      finder =
          tokens.stream().anyMatch(PatternSyntax::isLookahead)
              ? LookaheadParser.parse(tokens)::isFoundIn
              : value -> pattern.matcher(value).find();
    }

    @Override
    public boolean matches(String value) {
      Budget.spend(1 + (value.length() + 1L) * instructions / INSTRUCTIONS_PER_STEP);
      if (hasProperty && !value.codePoints().allMatch(Character::isDefined)) {
        Budget.noteUncertainty();
      }
      return finder.test(value);
    }

    /**
     * RE2/J writes nested repetitions out without a limit, so they are counted before compiling.
     */
    private static long expandedSize(List<String> tokens) {
      var groupStarts = new ArrayDeque<Long>();
      long size = 0;
      long last = 0;
      for (int i = 0; i < tokens.size() && size <= EXPANDED_SIZE; i++) {
        var token = tokens.get(i);
        if (PatternSyntax.isCount(token)) {
          long added =
              last
                  * Math.max(
                      0, Long.parseLong(token.replaceAll("^\\{(\\d+,)?(\\d+),?}$", "$2")) - 1);
          size += added;
          last += added;
        } else if (token.startsWith("(")) {
          groupStarts.push(size++);
        } else if (token.equals(")") && !groupStarts.isEmpty()) {
          last = size - groupStarts.pop();
        } else if (!token.equals("\\Q\\E") && !"?*+".contains(token)) {
          last = token.startsWith("\\Q") ? token.length() : 1;
          size += last;
        }
      }
      return size;
    }
  }
}
