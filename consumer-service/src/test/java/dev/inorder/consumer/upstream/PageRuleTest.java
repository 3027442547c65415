package dev.inorder.consumer.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.FlowEnd;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.ParkedFlow.Reason;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PageRuleTest {
  private static final FlowId FLOW = new FlowId("A");
  private static final Instant NOW = Instant.EPOCH;
  private static final FlowEnd START = new FlowEnd(0, Projection.unknown(FLOW).history());
  private static final FlowEnd FIRST = START.then(event(1, "own"));

  private final StoredFlows stored = new StoredFlows();

  @Test
  void consecutiveEventsAreReceived() {
    var second = FIRST.then(event(2, "own"));
    var plan = plan(START, entry(1, "own", FIRST), entry(2, "own", second));

    assertThat(plan.events()).extracting(Event::seq).containsExactly(1L, 2L);
    assertThat(plan.ends()).isEqualTo(Map.of(FLOW, second));
    assertThat(plan.parked()).isEmpty();
    assertThat(plan.conflictTimes()).isEmpty();
  }

  @Test
  void gapParksTheFlowAtTheMissingSeq() {
    var plan = plan(FIRST, entry(3, "own", FIRST), entry(4, "own", FIRST));

    assertThat(plan.received()).isEmpty();
    assertParked(plan, 2, Reason.MISSING);
  }

  @Test
  void eventAfterOtherEventsParksTheFlowAsDiverged() {
    var plan = plan(FIRST, entry(2, "own", START.then(event(1, "other")).then(event(2, "own"))));

    assertThat(plan.received()).isEmpty();
    assertParked(plan, 2, Reason.DIVERGED);
  }

  @Test
  void acknowledgedFlowContinuesAlthoughItsHistoryDiffers() {
    stored.acknowledged.put(FLOW, 1L);
    var other = START.then(event(1, "other"));
    var plan = plan(FIRST, entry(1, "other", other), entry(2, "own", other.then(event(2, "own"))));

    assertThat(plan.events()).extracting(Event::seq).containsExactly(2L);
    assertThat(plan.parked()).isEmpty();
  }

  @Test
  void otherEventAtTheLastSeqConflictsWhateverTheClocksSay() {
    var plan = plan(FIRST, entry(1, "other", START.then(event(1, "other"))));

    assertThat(plan.conflictTimes()).isEqualTo(Map.of(new EventId("other1"), Provenance.ALWAYS));
  }

  @Test
  void lowestRejectedSeqParksTheFlowAndItsEndIsForgotten() {
    var rule = rule(entry(1, "own", FIRST), entry(2, "own", FIRST.then(event(2, "own"))));
    var plan =
        rule.plan(Definition.From.BEGINNING, (flow, known, seq) -> known.orElse(START), Map.of());
    rule.finish(
        plan,
        List.of(
            new ReceiveOutcome.SequenceConflict(event(1, "own"), new EventId("x")),
            new ReceiveOutcome.InboxFull(new EventId("own2"))));

    assertParked(plan, 1, Reason.SEQUENCE_CONFLICT);
    assertThat(plan.ends()).isEmpty();
  }

  private static void assertParked(PagePlan plan, long seq, Reason reason) {
    assertThat(plan.parked().values())
        .extracting(ParkedFlow::seq, ParkedFlow::reason)
        .containsExactly(tuple(seq, reason));
  }

  private PagePlan plan(FlowEnd end, Feed.Entry... entries) {
    return rule(entries)
        .plan(Definition.From.BEGINNING, (flow, known, seq) -> known.orElse(end), Map.of());
  }

  private PageRule rule(Feed.Entry... entries) {
    var source = new SourceId("00000000-0000-0000-0000-000000000000");
    var page =
        new Feed.Page(
            source,
            "cursor",
            0,
            false,
            false,
            List.of(),
            List.of(entries),
            Map.of(),
            Optional.empty(),
            "none",
            false);
    return new PageRule(page, List.of(), stored, NOW);
  }

  private static Feed.Entry entry(long seq, String id, FlowEnd atProducer) {
    return new Feed.Entry(
        FLOW,
        seq,
        Optional.of(event(seq, id)),
        Optional.empty(),
        atProducer.history(),
        EventContext.UNKNOWN,
        Optional.empty(),
        false);
  }

  private static Event event(long seq, String id) {
    return EventReader.readStored(
        """
        {"event_id":"%s%d","flow_id":"A","kind":"log.noted","payload":{},"schema":1,"seq":%<d}\
        """
            .formatted(id, seq));
  }
}
