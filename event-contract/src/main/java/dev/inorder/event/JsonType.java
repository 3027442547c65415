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
    return switch (value) {
      case Scalar.Text _ -> STRING;
      case Scalar.Whole _ -> NUMBER;
      case Scalar.Flag _ -> BOOLEAN;
      case Scalar.Nothing _ -> NULL;
    };
  }

  /** Empty for a value that was passed over. */
  private static Optional<JsonType> of(Json value) {
    return switch (value) {
      case Json.Text _ -> Optional.of(STRING);
      case Json.Numeral _ -> Optional.of(NUMBER);
      case Json.Flag _ -> Optional.of(BOOLEAN);
      case Json.Elements _ -> Optional.of(ARRAY);
      case Json.Members _ -> Optional.of(OBJECT);
      case Json.Nothing _ -> Optional.of(NULL);
      case Json.PassedOver _ -> Optional.empty();
    };
  }
}
