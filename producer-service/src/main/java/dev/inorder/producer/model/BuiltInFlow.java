package dev.inorder.producer.model;

import dev.inorder.event.BlockReason;
import dev.inorder.event.EventFields;
import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.Kind;
import dev.inorder.types.FlowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where the producer's requests, messages and digests differ for {@link FlowType#BUILT_IN}. */
public final class BuiltInFlow {
  /** The kind that starts a flow. */
  public static final Kind FIRST_KIND = FlowType.BUILT_IN.shape().kinds().getFirst();

  /** The member of its payload that holds the amount. */
  public static final String AMOUNT = FlowType.BUILT_IN.shape().amountMember(1).orElseThrow();

  private BuiltInFlow() {}

  /** Only an advance of another type may leave out expected_seq and payload. */
  public static boolean mayOmit(EventFields bounds, Fields fields, String name) {
    return bounds.isTyped() && !fields.has(name);
  }

  /**
   * All built-in kinds share their schemas, so the payload is checked even if the kind is faulty.
   */
  public static Optional<Kind> kindToValidate(EventFields bounds, Optional<Kind> kind) {
    return bounds.isTyped() || kind.filter(Kind::isBase).isPresent()
        ? kind
        : Optional.of(FIRST_KIND);
  }

  /** A kind that lacks its type is judged as built-in, and those faults alone would mislead. */
  public static List<Fault> faultsWithHint(Fields fields) {
    var faults = new ArrayList<>(fields.faults());
    if (!faults.isEmpty()
        && fields.value("kind").orElse(null) instanceof Json.Text(var kind)
        && !kind.contains(".")
        && Kind.parse(kind).filter(FlowType::isPossible).isEmpty()) {
      var hint =
          " (a kind without a dot belongs to the built-in flow type; for your own type, put its name first, like order.placed)";
      faults.set(0, new Fault(faults.getFirst().pointer(), faults.getFirst().detail() + hint));
    }
    return faults;
  }

  /** A flow's type, in a sentence. */
  public static String describe(Optional<String> type) {
    return type.map("type "::concat).orElse("the built-in type");
  }

  /** Why an event is not legal in a state that is not final. */
  public static String whyIllegal(Kind kind, String state, String legal) {
    return kind.type().isPresent()
        ? "%s is not legal in state %s; the legal events are %s".formatted(kind, state, legal)
        : "in state %s the only legal event is %s, and the amount must not change"
            .formatted(state, legal);
  }

  /** A built-in flow ends after three events, so the digest of its whole history is enough. */
  public static boolean hasOneDigest(Flow flow) {
    return flow.type().isEmpty();
  }

  /** What unblocks a built-in flow at the consumer, given the schema of the blocked event. */
  public static String fix(BlockReason reason, Optional<Integer> schema) {
    return switch (reason) {
      case UNSUPPORTED_SCHEMA ->
          "Enable its schema at the consumer: PUT /schemas/%d with {\"supported\":true}."
              .formatted(schema.orElseThrow());
      case INVALID_PAYLOAD, UNKNOWN_KIND ->
          "Upgrade the consumer to a version that understands the event.";
      case INVALID_TRANSITION ->
          "An earlier event at the consumer did not come from this producer and left a different state or amount.";
    };
  }
}
