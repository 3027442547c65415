package dev.inorder.system.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Chooses by a seed what becomes of each request. What may become of requests of one kind is dealt
 * like a deck of cards, half of which are harmless, so that each comes once a round.
 */
final class Storm implements FaultProxy.Plan {
  private final Deck advances;
  private final Deck claims;
  private final Deck receipts;
  private final Deck batches;
  private final Deck singles;

  Storm(long seed) {
    advances = new Deck(seed, Stream.of());
    // A claim that hangs would last for 24 seconds.
    claims = new Deck(seed + 1, Stream.of());
    receipts = new Deck(seed + 2, Stream.of(SlowFault.HALF_OPEN));
    batches = new Deck(seed + 3, ofDeliveries());
    // Refused singly, an event is set aside: no storm may do that.
    singles = new Deck(seed + 4, Stream.of());
  }

  @Override
  public Optional<Fault> faultOf(Message request) {
    return switch (request.path()) {
      case Wire.CLAIMS -> claims.deal();
      case Wire.RECEIPTS -> receipts.deal();
      case Wire.BATCH -> batches.deal();
      case Wire.SINGLE -> singles.deal();
      default -> advances.deal();
    };
  }

  /** Whether each kind of request that must come has met each of its faults. */
  boolean isThrough() {
    return Stream.of(advances, claims, receipts, batches).allMatch(Deck::isThrough);
  }

  private static Stream<Fault> ofDeliveries() {
    return Stream.of(SlowFault.values(), ForgedAnswer.values(), Refusal.values())
        .flatMap(Stream::of);
  }

  static final class Deck {
    private final Random random;
    private final List<Optional<Fault>> cards = new ArrayList<>();
    private int dealt;

    Deck(long seed, Stream<Fault> more) {
      random = new Random(seed);
      Stream.of(Stream.of(WireFault.values()), Stream.of(new LateCopy()), more)
          .flatMap(faults -> faults)
          .forEach(fault -> cards.add(Optional.of(fault)));
      cards.addAll(Collections.nCopies(cards.size(), Optional.empty()));
    }

    synchronized Optional<Fault> deal() {
      int next = dealt % cards.size();
      if (next == 0) {
        Collections.shuffle(cards, random);
      }
      dealt++;
      return cards.get(next);
    }

    synchronized boolean isThrough() {
      return dealt >= cards.size();
    }
  }
}
