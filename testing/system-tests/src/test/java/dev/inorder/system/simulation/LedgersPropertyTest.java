package dev.inorder.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.system.SampleFlow.Script;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SequencedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/**
 * Whatever is asked, delivered, doubled, reordered, lost, applied and started again: model and real
 * stores answer the same each time, and hold the same in the end.
 */
@Tag("proof")
class LedgersPropertyTest {
  private static final Clients CLIENTS = new Clients(List.of(Script.BUILT_IN, Script.AGENT_RUN), 3);

  private static ScratchFolders folders = ScratchFolders.NONE;

  /** One thing that may happen; the numbers pick which of the things at hand it happens to. */
  sealed interface Action {
    /** A client asks: legal, retried, conflicting, stale or illegal. */
    record Advance(long seed) implements Action {}

    record Claim(int most) implements Action {}

    /** A message on the way arrives; any of them, so that they overtake each other. */
    record Deliver(int message) implements Action {}

    /** It arrives, and will arrive once more. */
    record DeliverTwice(int message) implements Action {}

    record Drop(int message) implements Action {}

    /** A receipt on the way arrives. */
    record Report(int receipt) implements Action {}

    record Apply(int flow) implements Action {}

    record SupportSchema2() implements Action {}

    record RestartProducer() implements Action {}

    record RestartConsumer() implements Action {}

    record Pass(int millis) implements Action {}
  }

  @BeforeContainer
  static void make() throws IOException {
    folders = ScratchFolders.make();
  }

  @AfterContainer
  static void delete() {
    folders.close();
  }

  @Property(tries = 150)
  void modelAndStoresAnswerTheSameAndHoldTheSame(@ForAll("histories") List<Action> history) {
    var random = new SplittableRandom(0);
    try (var world = World.copy(folders, Parts.REAL, random)) {
      world.registerTypes();
      var wire = new ByHand(world);
      history.forEach(wire::happen);
      world.compare();
      assertThat(world.accepted()).containsExactlyElementsOf(wire.reported);
    }
  }

  @Provide
  Arbitrary<List<Action>> histories() {
    Arbitrary<Integer> any = Arbitraries.integers().between(0, 1_000);
    return Arbitraries.<Action>frequencyOf(
            Tuple.of(6, Arbitraries.longs().<Action>map(Action.Advance::new)),
            Tuple.of(4, Arbitraries.integers().between(1, 5).map(Action.Claim::new)),
            Tuple.of(5, any.map(Action.Deliver::new)),
            Tuple.of(2, any.map(Action.DeliverTwice::new)),
            Tuple.of(1, any.map(Action.Drop::new)),
            Tuple.of(4, any.map(Action.Report::new)),
            Tuple.of(4, any.map(Action.Apply::new)),
            Tuple.of(1, Arbitraries.just(new Action.SupportSchema2())),
            Tuple.of(1, Arbitraries.just(new Action.RestartProducer())),
            Tuple.of(1, Arbitraries.just(new Action.RestartConsumer())),
            Tuple.of(2, Arbitraries.integers().between(0, 12_000).map(Action.Pass::new)))
        .list()
        .ofMinSize(10)
        .ofMaxSize(80);
  }

  /** A wire whose messages are moved one by one. */
  private static final class ByHand {
    private final World world;
    private final List<OutboxEntry> messages = new ArrayList<>();
    private final List<OutboxEntry> receipts = new ArrayList<>();
    private final SequencedSet<String> reported = new TreeSet<>();

    ByHand(World world) {
      this.world = world;
    }

    void happen(Action action) {
      switch (action) {
        case Action.Advance(var seed) ->
            world.advance(CLIENTS.wish(world.model(), new Random(seed)));
        case Action.Claim(var most) ->
            messages.addAll(world.producer().claims().claim(most).entries());
        case Action.Deliver(var i) when !messages.isEmpty() ->
            deliver(messages.remove(i % messages.size()));
        case Action.DeliverTwice(var i) when !messages.isEmpty() ->
            deliver(messages.get(i % messages.size()));
        case Action.Drop(var i) when !messages.isEmpty() -> messages.remove(i % messages.size());
        case Action.Report(var i) when !receipts.isEmpty() ->
            report(receipts.remove(i % receipts.size()));
        case Action.Apply(var i) -> apply(i);
        case Action.SupportSchema2() -> world.supportSchema2();
        case Action.RestartProducer() -> world.restartProducer();
        case Action.RestartConsumer() -> world.restartConsumer();
        case Action.Pass(var millis) -> world.clock().pass(Duration.ofMillis(millis));
        case Action.Deliver ignored -> {}
        case Action.DeliverTwice ignored -> {}
        case Action.Drop ignored -> {}
        case Action.Report ignored -> {}
      }
    }

    private void deliver(OutboxEntry message) {
      world.receive(List.of(message.body()));
      receipts.add(message);
    }

    /** Of a claim that may be long over. */
    private void report(OutboxEntry receipt) {
      var delivered = new Receipt.Delivered(receipt.eventId(), receipt.digest());
      world.producer().claims().report("some claim", List.of(delivered));
      reported.add(receipt.eventId().value());
    }

    private void apply(int i) {
      var woken = world.consumer().woken();
      if (!woken.isEmpty()) {
        world.apply(woken.get(i % woken.size()));
      }
    }
  }
}
