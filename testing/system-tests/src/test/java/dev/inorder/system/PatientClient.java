package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.event.AdvanceWord;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Word;
import dev.inorder.launcher.client.Client;
import dev.inorder.producer.model.Advance.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Asks a producer until it answers itself, whatever is killed or lost meanwhile, and remembers what
 * it was told. Many threads may ask at once.
 */
public final class PatientClient {
  private final Supplier<Client> producer;
  private final Set<String> answers = ConcurrentHashMap.newKeySet();
  private final List<Answered> told = new CopyOnWriteArrayList<>();

  /**
   * Prepares a client that was told nothing yet.
   *
   * @param producer asked before each try, and may fail while there is none
   */
  public PatientClient(Supplier<Client> producer) {
    this.producer = producer;
  }

  /** Advances a new built-in flow to its end. */
  public void advance(String flow) {
    advance(SampleFlow.Script.BUILT_IN.flow(flow));
  }

  /** Advances a new flow to its end, and asks on the way for two things that it must not get. */
  public void advance(SampleFlow flow) {
    var steps = flow.requests();
    var last = steps.getLast().event();
    var sameId = new Event(flow.event(1).eventId(), flow.id(), 1, last.kind(), 1, last.data());
    var farAhead =
        new Event(new EventId(flow.id().value() + 9), flow.id(), 9, last.kind(), 1, last.data());
    commit(steps.get(0));
    assertThat(ask(new AdvanceRequest(sameId, steps.get(0).placement())))
        .isEqualTo(AdvanceWord.CONFLICT);
    commit(steps.get(1));
    assertThat(ask(new AdvanceRequest(farAhead, Placement.EXPECTED))).isEqualTo(AdvanceWord.STALE);
    steps.stream().skip(2).forEach(this::commit);
  }

  private void commit(AdvanceRequest step) {
    assertThat(ask(step)).isIn(AdvanceWord.COMMITTED, AdvanceWord.EXISTING);
  }

  /** Asks for a step until the producer answers it; one that was restored does so later. */
  public AdvanceWord ask(AdvanceRequest step) {
    var reply =
        StackTest.await()
            .pollDelay(Duration.ZERO)
            .until(
                () -> post(step),
                answer -> word(answer).filter(said -> said != AdvanceWord.RESTORED).isPresent());
    var word = word(reply).orElseThrow();
    var event = step.event().eventId();
    switch (word) {
      case COMMITTED, EXISTING -> told.add(step.confirmedBy(reply));
      case STALE, INVALID_TRANSITION -> told.add(new Answered.NeverCommitted(event));
      case CONFLICT -> {
        // The event that has this id was answered before, and must still be the same.
      }
      case BACKLOG_FULL, RESTORED -> throw new IllegalStateException("never answered for good");
    }
    return word;
  }

  /** Every status and word that came so far, also from what is between. */
  public Set<String> answers() {
    return answers;
  }

  /** What the producer said for good, so far. */
  public List<Answered> told() {
    return told;
  }

  private Client.Reply post(AdvanceRequest step) {
    var reply = producer.get().post(step.path(), step.body());
    answers.add(reply.summary());
    return reply;
  }

  private static Optional<AdvanceWord> word(Client.Reply reply) {
    return Word.parse(AdvanceWord.class, reply.word());
  }
}
