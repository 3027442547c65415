package dev.inorder.event;

import com.fasterxml.jackson.core.JsonToken;
import java.util.Optional;

/** The types of JSON values, as the fault of a value with the wrong type names them. */
public enum JsonType {
  STRING("a string"),
  NUMBER("a number"),
  BOOLEAN("a boolean"),
  NULL("null"),
  ARRAY("an array"),
  OBJECT("an object");

  final String phrase;

  JsonType(String phrase) {
    this.phrase = phrase;
  }

  /**
   * The fault of a value that should have this type, and breaks a rule. If it has another type,
   * both types are named.
   *
   * @param rule starts with "must", and names the type itself unless that is a string
   */
  public String fault(String rule, Json value) {
    return of(value)
        .filter(found -> found != this)
        .map(found -> mismatch(rule, found))
        .orElse(rule);
  }

  String mismatch(String rule, JsonType found) {
    return this == STRING && !rule.contains(phrase)
        ? "must be a string, but is " + found.phrase + "; it " + rule
        : rule + ", but is " + found.phrase;
  }

  /** The type of the value that starts with a token. */
  static JsonType of(JsonToken token) {
    return switch (token) {
      case VALUE_STRING -> STRING;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> NUMBER;
      case VALUE_TRUE, VALUE_FALSE -> BOOLEAN;
      case START_ARRAY -> ARRAY;
      case START_OBJECT -> OBJECT;
      default -> NULL;
    };
  }

  static JsonType of(Scalar value) {
    if (value instanceof Scalar.Text) {
      return STRING;
    } else if (value instanceof Scalar.Whole) {
      return NUMBER;
    }
    return value instanceof Scalar.Flag ? BOOLEAN : NULL;
  }

  /** Empty for a value that was passed over. */
  private static Optional<JsonType> of(Json value) {
    if (value instanceof Json.Text) {
      return Optional.of(STRING);
    } else if (value instanceof Json.Numeral) {
      return Optional.of(NUMBER);
    } else if (value instanceof Json.Flag) {
      return Optional.of(BOOLEAN);
    } else if (value instanceof Json.Elements) {
      return Optional.of(ARRAY);
    } else if (value instanceof Json.Members) {
      return Optional.of(OBJECT);
    }
    return value instanceof Json.Nothing ? Optional.of(NULL) : Optional.empty();
  }
}
