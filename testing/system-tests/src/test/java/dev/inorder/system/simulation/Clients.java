package dev.inorder.system.simulation;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Payload;
import dev.inorder.producer.model.Advance.Placement;
import dev.inorder.system.AdvanceRequest;
import dev.inorder.system.SampleFlow;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients that want the steps of some flows, and sometimes what they must not get. */
final class Clients {
  private static final int AMOUNT = 3;
  private static final int OTHER_AMOUNT = 4;

  /** Valid under the schema of every typed event. */
  private static final Data OTHER_DATA = Data.of("{\"tool\":\"other\",\"total\":12.5}");

  private final List<SampleFlow> flows;
  private final int firstOfSchema2;
  private int odd;

  /**
   * Makes clients.
   *
   * @param scripts one for each flow that they move
   * @param firstOfSchema2 from which seq on they write schema 2 in built-in flows
   */
  Clients(List<SampleFlow.Script> scripts, int firstOfSchema2) {
    this.flows =
        IntStream.range(0, scripts.size())
            .mapToObj(i -> scripts.get(i).flow(Character.toString('A' + i)))
            .toList();
    this.firstOfSchema2 = firstOfSchema2;
  }

  /** What one of them asks for next. */
  AdvanceRequest wish(Model model, RandomGenerator random) {
    var flow = anyFlow(random);
    int done = model.committed(flow.id().value()).size();
    int next = Math.min(done + 1, flow.length());
    int any = 1 + random.nextInt(next);
    var event =
        switch (random.nextInt(20)) {
          case 0, 1 -> step(flow, any);
          case 2 -> altered(step(flow, any));
          case 3 -> odd(flow, any, step(flow, any));
          case 4 -> odd(flow, done + 1, anyStep(flow, random));
          case 5 -> altered(odd(flow, done + 1, step(flow, next)));
          case 6 -> ofAnyType(flow, done + 1, random);
          default -> step(flow, next);
        };
    return new AdvanceRequest(
        event, isTyped(event) && random.nextBoolean() ? Placement.END : Placement.EXPECTED);
  }

  /** Every step of every flow, in order. */
  Stream<Event> steps() {
    return flows.stream()
        .flatMap(flow -> IntStream.rangeClosed(1, flow.length()).mapToObj(seq -> step(flow, seq)));
  }

  /** The step of a flow. */
  private Event step(SampleFlow flow, int seq) {
    var event = flow.event(seq);
    return isTyped(event) || seq < firstOfSchema2
        ? event
        : new Event(event.eventId(), flow.id(), seq, event.kind(), 2, Payload.of("units", AMOUNT));
  }

  /** An event that no producer committed, with the id of one step or with its place. */
  Event foreign(RandomGenerator random) {
    var flow = anyFlow(random);
    var step = anyStep(flow, random);
    return random.nextBoolean() ? altered(step) : odd(flow, step.seq(), step);
  }

  /** An event that may be of another flow's type. Built-in kinds do not take wide IDs. */
  private Event ofAnyType(SampleFlow flow, int seq, RandomGenerator random) {
    var other = anyStep(anyFlow(random), random);
    return odd(flow, seq, isTyped(other) ? other : anyStep(flow, random));
  }

  private SampleFlow anyFlow(RandomGenerator random) {
    return flows.get(random.nextInt(flows.size()));
  }

  private Event anyStep(SampleFlow flow, RandomGenerator random) {
    return step(flow, 1 + random.nextInt(flow.length()));
  }

  private Event odd(SampleFlow flow, long seq, Event like) {
    return new Event(
        new EventId("odd-" + odd++), flow.id(), seq, like.kind(), like.schema(), like.data());
  }

  private static Event altered(Event event) {
    var data =
        isTyped(event)
            ? OTHER_DATA
            : Data.of(Payload.of(event.payload().members().firstEntry().getKey(), OTHER_AMOUNT));
    return new Event(
        event.eventId(), event.flowId(), event.seq(), event.kind(), event.schema(), data);
  }

  private static boolean isTyped(Event event) {
    return event.kind().type().isPresent();
  }
}
