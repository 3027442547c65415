package dev.inorder.flowtypes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.types.Registration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaChangeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
{ type: object } | { type: object, properties: { a: { type: string } } } | true
{ properties: { a: {} }, additionalProperties: false } | { properties: { a: {}, b: {} }, additionalProperties: false } | true
{ items: { anyOf: [{}] } } | { items: { anyOf: [{ properties: { a: { $ref: '#/$defs/a' } } }] }, $defs: { a: {} } } | true
{ $ref: '#/$defs/a', $defs: { a: { items: { $ref: '#' } } } } | { items: { $ref: '#' }, properties: { b: { nullable: true } } } | true
{ properties: { a: {} } } | { properties: { a: {}, title: { type: string } } } | true
{ properties: { a: {} } } | { properties: { a: {}, b: {} }, required: [b] } | false
{ required: [b] } | { properties: { b: { type: string } }, required: [b] } | false
{ not: { required: [a] } } | { not: { required: [a], properties: { b: false } } } | false
{ properties: { a: {} } } | { properties: { b: {} } } | false
{ properties: { title: { type: string } } } | { properties: { title: { type: number } } } | false
{ const: { properties: {} } } | { const: { properties: { a: {} } } } | false
{ $ref: '#/$defs/a', $defs: { a: { minimum: 1 } } } | { $ref: '#/$defs/a', $defs: { a: { minimum: 2 } } } | false
{ $ref: '#a', $defs: { a: { $anchor: a } } } | { $ref: '#a', $defs: { b: { $anchor: a, minimum: 1 } } } | false
{ patternProperties: { a: {} } } | { patternProperties: { a: {}, b: false } } | false
""")
  void onlyOptionalPropertiesMayBeAdded(String before, String after, boolean isAccepted) {
    assertThat(change(before, after))
        .isEqualTo(isAccepted ? Registration.Result.UPDATED : Registration.Result.INCOMPATIBLE);
    if (isAccepted) {
      assertThat(change(after, before)).isEqualTo(Registration.Result.SUBSET);
    }
  }

  @Test
  void annotationsAndTheOrderOfRequiredNamesMayChange() {
    assertThat(
            change(
                "{ required: [a, b], default: 1 }", "{ required: [b, a], examples: [2], x-a: 1 }"))
        .isEqualTo(Registration.Result.UPDATED);
  }

  private static Registration.Result change(String before, String after) {
    var type = "type: t\nevents: { e: { 1: %s } }";
    return Registration.ofUsed(
            DefinitionTest.parse(type.formatted(before)),
            DefinitionTest.parse(type.formatted(after)),
            List.of(),
            () -> true)
        .result();
  }
}
