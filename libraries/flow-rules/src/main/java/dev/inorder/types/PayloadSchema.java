package dev.inorder.types;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import dev.inorder.event.Data;
import dev.inorder.event.Fault;
import dev.inorder.types.internal.JsonTrees;
import java.util.List;

/** A compiled JSON Schema for one version of one event. */
record PayloadSchema(Schema schema) {
  private static final int REPORTED_FAULTS = 20;
  private static final int MESSAGE_CHARACTERS = 300;
  private static final int STEPS_PER_ERROR = 10;

  /**
   * The outcome of a validation.
   *
   * @param faults the violations, with pointers from the event's root; none if the payload is valid
   * @param isCertain false if the validator of another language may find none
   */
  record Verdict(List<Fault> faults, boolean isCertain) {}

  Verdict validate(Data payload) {
    var tree = JsonTrees.readNormalised(payload.text());
    var budget = Budget.forPayload();
    try {
      return new Verdict(budget.call(() -> faults(tree)), !budget.isUncertain());
    } catch (Budget.Exceeded e) {
      return new Verdict(
          List.of(new Fault("/payload", "cannot be validated: " + e.getMessage())), false);
    }
  }

  List<Fault> faults(JsonNode tree) {
    var context =
        new ExecutionContext(schema.createExecutionContext().getExecutionConfig()) {
          @Override
          public void addError(com.networknt.schema.Error error) {
            Budget.spend(STEPS_PER_ERROR);
            // Keywords compare error counts, so the list must grow; repeating an entry costs no
            // memory.
            super.addError(
                getErrors().size() < REPORTED_FAULTS
                    ? error
                    : getErrors().get(REPORTED_FAULTS - 1));
          }
        };
    schema.validate(context, tree);
    return context.getErrors().stream()
        .limit(REPORTED_FAULTS)
        .map(PayloadSchema::fault)
        .distinct()
        .toList();
  }

  private static Fault fault(com.networknt.schema.Error error) {
    var at = error.getInstanceLocation();
    boolean isOfMember =
        error.getProperty() != null
            && List.of("required", "additionalProperties").contains(error.getKeyword());
    return new Fault(
        shorten("/payload" + (isOfMember ? at.append(error.getProperty()) : at)),
        "violates the schema: " + shorten(error.getMessage()));
  }

  private static String shorten(String text) {
    return text.codePointCount(0, text.length()) <= MESSAGE_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MESSAGE_CHARACTERS)) + "…";
  }
}
