package dev.inorder.producer.append;

import dev.inorder.event.Fault;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import java.util.List;

/** Refuses the built-in flow, whose events nothing would deliver without a relay. */
public record TypedOnly(Flows.Writer flows) implements Flows.Writer {
  private static final AdvanceOutcome REFUSAL =
      new AdvanceOutcome.Invalid(
          List.of(
              new Fault(
                  "/kind",
                  "must begin with a flow type, like order.placed: this producer has no relay, and readers get only typed events")));

  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    var typed = requests.stream().filter(TypedOnly::isTyped).toList();
    var outcomes =
        (typed.isEmpty() ? List.<AdvanceOutcome>of() : flows.advance(typed, room)).iterator();
    return requests.stream().map(request -> isTyped(request) ? outcomes.next() : REFUSAL).toList();
  }

  private static boolean isTyped(Advance request) {
    return request.event().kind().type().isPresent();
  }
}
