package dev.inorder.event;

import java.util.Optional;

/** An operator's request to resolve a stalled flow. A dry run decides and writes nothing. */
public record Intervention(Signature by, boolean isDryRun) {
  /** Reads {@code actor}, {@code reason} and the optional {@code dry_run}. */
  public static Optional<Intervention> read(Fields fields) {
    var by = Signature.read(fields);
    var dryRun = fields.has("dry_run") ? fields.flag("dry_run") : Optional.of(false);
    return by.flatMap(signature -> dryRun.map(flag -> new Intervention(signature, flag)));
  }

  /** Whether this request writes anything, given its outcome. */
  public boolean takesEffect(Outcome outcome) {
    return !isDryRun && outcome instanceof Done;
  }

  /** The result of an intervention on one event. */
  public sealed interface Outcome {}

  /** There is no such event. */
  public record NotFound() implements Outcome {}

  /** The action does not apply to the event; the detail says what does. */
  public record NotApplicable(String code, String detail) implements Outcome {}

  /** The action was taken, or would be without the dry run. */
  public record Done(String result, StoredBody event, String detail) implements Outcome {}
}
