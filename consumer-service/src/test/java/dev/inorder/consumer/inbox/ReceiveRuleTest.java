package dev.inorder.consumer.inbox;

import static dev.inorder.consumer.Samples.altered;
import static dev.inorder.consumer.Samples.renamed;
import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.InboxFull;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.InboxState;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Standing;
import dev.inorder.event.Word;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReceiveRuleTest {
  private static final Event A1 = step("A", 1);
  private static final Optional<EventId> NOBODY = Optional.empty();
  private static final Optional<InboxEntry> NOTHING = Optional.empty();
  private static final InboxLimits LIMITS = new InboxLimits(10, 5);
  private static final InboxCapacity EMPTY = room(0, 0, 0);
  private static final InboxCapacity FULL = room(10, 0, 0);

  @Test
  void aNewEventAtAFreePlaceIsAccepted() {
    assertThat(ReceiveRule.decide(A1, NOTHING, NOBODY, EMPTY)).isEqualTo(new Accepted(A1));
  }

  @ParameterizedTest
  @EnumSource(InboxState.class)
  void aKnownEventIsADuplicateThatShowsWhereItStands(InboxState state) {
    var recorded = Optional.of(entry(A1, state));
    assertThat(ReceiveRule.decide(A1, recorded, Optional.of(A1.eventId()), FULL))
        .isEqualTo(new Duplicate(A1.eventId(), A1.digest(), state));
  }

  @Test
  void aKnownIdWithAnotherBodyIsAConflict() {
    var recorded = Optional.of(entry(altered(A1), InboxState.PENDING));
    assertThat(ReceiveRule.decide(A1, recorded, Optional.of(A1.eventId()), FULL))
        .isEqualTo(conflict(A1, "A", 1, "/payload/amount"));
  }

  @Test
  void aKnownIdIsSettledBeforeThePlaceInTheFlowIsLookedAt() {
    var recorded = Optional.of(entry(step("B", 1), InboxState.APPLIED));
    var known = renamed(A1, "B1");
    assertThat(ReceiveRule.decide(known, recorded, Optional.of(new EventId("other")), FULL))
        .isEqualTo(conflict(known, "B", 1, "/flow_id"));
  }

  @Test
  void aNewEventAtATakenPlaceIsToldWhoHoldsIt() {
    var late = renamed(A1, "late");
    assertThat(ReceiveRule.decide(late, NOTHING, Optional.of(A1.eventId()), FULL))
        .isEqualTo(new SequenceConflict(late, A1.eventId()));
  }

  @Test
  void anEventIsRefusedWhereAsMuchWaitsAsMay() {
    var a3 = step("A", 3);
    assertThat(receive(a3, room(9, 4, 0))).isEqualTo(new Accepted(a3));
    assertThat(receive(a3, room(10, 4, 0))).isEqualTo(new InboxFull(a3.eventId()));
    assertThat(receive(a3, room(9, 5, 0))).isEqualTo(new InboxFull(a3.eventId()));
  }

  @Test
  void theNextStepOfAFlowIsNeverRefusedForLackOfRoom() {
    for (long seq = 1; seq <= 3; seq++) {
      var next = step("A", seq);
      assertThat(receive(next, room(99, 99, seq - 1))).isEqualTo(new Accepted(next));
    }
  }

  @Test
  void nothingIsLookedUpWhereSoLittleWaitsThatNoFlowCanBeFull() {
    var room = new InboxCapacity(LIMITS, 4, () -> fail("counted"), () -> fail("looked up"));
    assertThat(receive(A1, room)).isEqualTo(new Accepted(A1));
  }

  @Test
  void everyOutcomeIsAWordOfTheProtocol() {
    assertThat(new Accepted(A1).word()).isEqualTo(ReceiveWord.ACCEPTED);
    assertThat(new Duplicate(A1.eventId(), A1.digest(), InboxState.PENDING).word())
        .isEqualTo(ReceiveWord.DUPLICATE);
    assertThat(conflict(A1, "A", 1, "/payload/amount").word()).isEqualTo(ReceiveWord.ID_CONFLICT);
    assertThat(new SequenceConflict(A1, A1.eventId()).word())
        .isEqualTo(ReceiveWord.SEQUENCE_CONFLICT);
    assertThat(new InboxFull(A1.eventId()).word()).isEqualTo(ReceiveWord.INBOX_FULL);
  }

  private static ReceiveOutcome receive(Event event, InboxCapacity room) {
    return ReceiveRule.decide(event, NOTHING, NOBODY, room);
  }

  private static InboxCapacity room(long waiting, long waitingOfFlow, long lastSeq) {
    var flow =
        new Projection(
            A1.flowId(), lastSeq, new Standing("new", 0), History.UNKNOWN, Optional.empty());
    return new InboxCapacity(LIMITS, waiting, () -> waitingOfFlow, () -> flow);
  }

  private static InboxEntry entry(Event event, InboxState state) {
    Optional<Word> reason =
        state == InboxState.BLOCKED ? Optional.of(BlockReason.UNKNOWN_KIND) : Optional.empty();
    return new InboxEntry(
        1,
        event.eventId(),
        event.flowId(),
        event.seq(),
        event.body(),
        EventContext.UNKNOWN,
        state,
        reason,
        Optional.empty(),
        false);
  }

  private static IdConflict conflict(Event event, String flow, long seq, String member) {
    return new IdConflict(event, new Difference(new FlowId(flow), seq, Optional.of(member)));
  }
}
