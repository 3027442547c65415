package dev.inorder.flowtypes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Data;
import dev.inorder.event.Fault;
import dev.inorder.event.Kind;
import dev.inorder.types.FlowType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadSchemaTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
{ multipleOf: 0.01 } | 19.99 | 19.999
{ multipleOf: 2 } | 9007199254740994 | 9007199254740993
{ type: integer } | 1.0 | 1.00000000000000000001
{ type: integer, maximum: 10 } | 10 | 18446744073709551617
{ exclusiveMinimum: 0 } | 1e-399 | 0.0
{ minimum: 0 } | 1e399 | -1e-399
{ const: { a: [1] } } | {"a":[1.0]} | {"a":[2]}
{ maxLength: 1 } | "😀" | "ab"
{ minItems: 1 } | [1] | []
{ maxProperties: 0 } | {} | {"a":1}
{ contains: { const: 1 }, minContains: 2 } | [1,1] | [1,2]
{ uniqueItems: true } | [1,"1"] | [{"a":1,"b":100},{"b":100.0,"a":1}]
{ pattern: '^[\\u0061-z]{2}$' } | "ab" | "ab\\n"
{ type: string, format: email, x-note: a } | "no address" | 1
{ if: { type: string }, then: { minLength: 2 } } | 1 | "a"
{ allOf: [{ properties: { a: true } }], unevaluatedProperties: false } | {"a":1} | {"b":1}
{ type: string, nullable: true, example: a, xml: {} } | null | 1
{ type: string, enum: [a], nullable: true } | null | "b"
{ allOf: [{ type: string }], nullable: true } | null | 1
{ type: string, nullable: false } | "a" | null
{ oneOf: [{ type: string }], discriminator: { propertyName: a } } | "a" | 1
{ minimum: 1, exclusiveMinimum: true, maximum: 2, exclusiveMaximum: false } | 2 | 1
{ $id: parcel.json, items: { $ref: 'parcel.json#/$defs/a[b]' }, $defs: { 'a[b]': { const: 1 } } } | [1] | [2]
{ $schema: 'http://json-schema.org/draft-07/schema#', items: [{ const: 1 }], additionalItems: false } | [1] | [1,1]
{ $schema: 'http://json-schema.org/draft-07/schema', $ref: '#a', maxLength: 1, definitions: { a: { $id: '#a', type: string } } } | "ab" | 1
{ $schema: 'https://json-schema.org/draft-07/schema#', dependencies: { a: [b] } } | {"a":1,"b":1} | {"a":1}
{ $schema: 'https://json-schema.org/draft/2019-09/schema', $id: t, $recursiveAnchor: true, type: array, items: { $recursiveRef: '#' } } | [[]] | [[1]]
{ type: array, items: { $ref: '#/properties/v' } } | [[[]]] | [[1]]
""")
  void keywordsDecideExactly(String schema, String valid, String invalid) {
    assertThat(faults(schema, valid)).isEmpty();
    assertThat(faults(schema, invalid))
        .isNotEmpty()
        .allMatch(fault -> fault.pointer().startsWith("/payload/v"));
  }

  @Test
  void faultsPointAtMembers() {
    assertThat(
            faults(
                "{ required: [a/b], properties: { c: { items: { type: string } } } }",
                "{\"c\":[\"\",1]}"))
        .extracting(Fault::pointer)
        .containsExactlyInAnyOrder("/payload/v/a~1b", "/payload/v/c/1");
  }

  @Test
  void backtrackingPatternFinishes() {
    assertThat(
            faults("{ pattern: '^(a+)+$' }", "\"" + "a".repeat(200_000) + "!\"")
                .getFirst()
                .detail())
        .contains("pattern");
  }

  @Test
  void exponentialSchemaStopsAtTheStepLimit() {
    var twice = "{ items: { allOf: [{ $ref: '#/properties/v' }, { $ref: '#/properties/v' }] } }";
    assertThat(faults(twice, "[".repeat(31) + "]".repeat(31)).getFirst().detail())
        .contains("10000000 evaluation steps");
  }

  @Test
  void propertiesKnowTheCharactersOfCurrentUnicode() {
    for (var pattern : List.of("^[\\p{L}\\p{Z}\\p{S}]+$", "\\pS", "(?=\\p{So})", "^\\P{C}+$")) {
      assertThat(faults("{ pattern: '%s' }".formatted(pattern), "\"thanks 🙂\"")).isEmpty();
    }
    assertThat(faults("{ pattern: '^[^\\p{S}]+$' }", "\"thanks 🙂\"")).hasSize(1);
    assertThat(faults("{ pattern: '^\\p{^S}+$' }", "\"thanks 🙂\"")).hasSize(1);
  }

  @Test
  void committedPayloadIsInvalidOnlyIfItCertainlyViolatesItsSchema() {
    var twice = "{ items: { allOf: [{ $ref: '#/properties/v' }, { $ref: '#/properties/v' }] } }";
    var letters = "{ pattern: '^\\p{L}+$' }";
    // Unicode 17 has made this one a letter.
    var newLetter = "\"" + Character.toString(0x323B0) + "\"";

    assertThat(faultsOnceCommitted(twice, "[".repeat(31) + "]".repeat(31))).isEmpty();
    assertThat(faultsOnceCommitted(letters, newLetter)).isEmpty();
    assertThat(faultsOnceCommitted(letters, "\"🙂\"")).hasSize(1);
  }

  private static List<Fault> faultsOnceCommitted(String schema, String value) {
    return type(schema)
        .validateCommitted(new Kind("t.e"), 1, Data.of("{\"v\":" + value + "}"))
        .faults();
  }

  private static FlowType type(String schema) {
    return DefinitionTest.parse(
        "type: t\nevents: { e: { 1: { properties: { v: %s } } } }".formatted(schema));
  }

  @Test
  void largestPayloadFitsTheBudgetAndReportsFewFaults() {
    var zeros = "[" + "0,".repeat(130_000) + "0]";
    assertThat(faults("{ items: { type: integer, minimum: 0, maximum: 9 } }", zeros)).isEmpty();
    assertThat(faults("{ items: { type: string } }", zeros)).hasSize(20);
  }

  static List<Fault> faults(String schema, String value) {
    return type(schema).validate(new Kind("t.e"), 1, Data.of("{\"v\":" + value + "}"))
            instanceof FlowType.Validation.Invalid(var faults)
        ? faults
        : List.of();
  }
}
