package dev.inorder.producer.relay;

import static java.util.Comparator.comparing;

import dev.inorder.event.Word;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The one consumer that this producer delivers to, and the others that relays have offered. */
public record Pairing(List<Candidate> candidates) {
  private static final int LARGEST_SIZE = 20;

  /** How long the paired consumer must be silent before a new one replaces it. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The same for a new one at its relay: just enough to hear its other relays, if it has any. */
  static final Duration SUCCESSOR_TIMEOUT = Duration.ofSeconds(2);

  /** How long it must have no relay at all before a refused one replaces it. */
  static final Duration RIVAL_TIMEOUT = Duration.ofSeconds(30);

  /**
   * How long it can then take its place back. A deployment is shorter, a decommissioning longer.
   */
  static final Duration RETURN_PERIOD = Duration.ofDays(1);

  /** Of the time between two offers. The rest may have been this producer's own downtime. */
  private static final Duration LONGEST_COUNTED = Duration.ofSeconds(2);

  /**
   * This suffix of an ID records a takeover that the old consumer cannot undo by returning. No
   * relay can offer such an ID.
   */
  private static final String REPLACED = "~";

  /** Where a consumer stands. */
  public enum Status implements Word {
    PAIRED,
    /** It replaces the paired consumer unless that one responds. */
    WAITING,
    /** It has run beside the paired consumer, so it is no replacement for a lost one. */
    REFUSED,
    /** It lost its place to a refused one, or to one at another address. Never shown to a relay. */
    DISPLACED
  }

  /**
   * What a relay says every second.
   *
   * @param address where it looks for its consumer
   * @param consumer the ID of the consumer that responds there, if one does
   * @param previous the ID that it offered last
   */
  public record Offer(String address, Optional<String> consumer, Optional<String> previous) {}

  /**
   * A consumer that was offered.
   *
   * @param silence how long it has been offered since the paired one was last heard of
   * @param seen when that was last counted
   */
  public record Candidate(
      String id, String address, Status status, Duration silence, Instant seen) {
    private Candidate with(Status other, Duration counted) {
      return new Candidate(id, address, other, counted, seen);
    }
  }

  public Optional<Candidate> paired() {
    return candidates.stream().filter(each -> each.status == Status.PAIRED).findFirst();
  }

  Stream<Candidate> displaced() {
    return candidates.stream().filter(each -> each.status == Status.DISPLACED);
  }

  Stream<Candidate> displacedSince(Pairing before) {
    return displaced().filter(old -> !before.candidates.contains(old));
  }

  /** Any consumer will do while none is paired. */
  public Status statusOf(String id) {
    return paired().isEmpty()
        ? Status.PAIRED
        : find(id)
            .map(Candidate::status)
            .filter(status -> status != Status.DISPLACED)
            .orElse(Status.REFUSED);
  }

  /** Why a consumer that is not the paired one gets no events, and the remedy. */
  public String refusal(String id) {
    var paired = paired().orElseThrow();
    return ("this producer delivers to consumer %s at %s, so consumer %s%s is refused. Correct"
            + " RELAY_CONSUMER_URL or stop this relay. To change consumers instead, stop every"
            + " relay of the first one; this one takes over within %d seconds")
        .formatted(
            paired.id,
            paired.address,
            id,
            find(id).map(other -> " at " + other.address).orElse(""),
            RIVAL_TIMEOUT.toSeconds());
  }

  /**
   * The state after an offer. It is unchanged while relays only repeat their offers of the paired
   * consumer.
   */
  public Pairing after(Offer offer, Instant now) {
    if (offer.consumer.isEmpty()) {
      return paired().filter(paired -> isFor(paired, offer)).isPresent() ? held() : this;
    }
    var id = offer.consumer.get();
    var promoted = new Candidate(id, offer.address, Status.PAIRED, Duration.ZERO, now);
    if (paired().filter(paired -> paired.id.equals(id)).isPresent()) {
      // A relay that has just started may have been given another URL for the same consumer.
      boolean hasMoved = !isFor(paired().orElseThrow(), offer);
      return (hasMoved ? with(promoted) : this).confirmed();
    }
    var candidate = find(id).orElseGet(() -> newcomer(id, offer, now));

    if (candidate.status == Status.DISPLACED) {
      return now.isBefore(candidate.seen.plus(RETURN_PERIOD))
          ? with(promoted).confirmed()
          : with(new Candidate(id, offer.address, Status.REFUSED, Duration.ZERO, now));
    }
    return paired().isEmpty() ? with(promoted).confirmed() : contested(candidate, offer, now);
  }

  /**
   * Counts the paired consumer's silence for another one, which takes over when it is long enough.
   */
  private Pairing contested(Candidate candidate, Offer offer, Instant now) {
    long passed = Duration.between(candidate.seen, now).toMillis();
    var silence = candidate.silence.plusMillis(Math.clamp(passed, 0, LONGEST_COUNTED.toMillis()));
    var timeout = candidate.status == Status.REFUSED ? RIVAL_TIMEOUT : TIMEOUT;
    var old = paired().orElseThrow();
    // A successor waits under the old address, because only a relay's first offer names the old ID.
    boolean isSuccessor =
        candidate.status == Status.WAITING
            && (isFor(old, offer) || candidate.address.equals(old.address));
    if (silence.compareTo(timeout) < 0) {
      return with(
          new Candidate(
              candidate.id,
              isSuccessor ? old.address : offer.address,
              candidate.status,
              silence,
              now));
    }
    var taken =
        with(new Candidate(candidate.id, offer.address, Status.PAIRED, Duration.ZERO, now))
            .confirmed();
    var oldId = candidate.status == Status.REFUSED ? old.id : old.id + REPLACED;
    return isSuccessor
        ? taken
        : taken.with(new Candidate(oldId, old.address, Status.DISPLACED, Duration.ZERO, now));
  }

  private static boolean isFor(Candidate consumer, Offer offer) {
    return offer.address.equals(consumer.address)
        || offer.previous.equals(Optional.of(consumer.id));
  }

  private Candidate newcomer(String id, Offer offer, Instant now) {
    var fresh = new Candidate(id, offer.address, Status.WAITING, Duration.ZERO, now);
    return switch (offer.previous.flatMap(this::find).orElse(fresh).status) {
      case PAIRED -> fresh.with(Status.WAITING, TIMEOUT.minus(SUCCESSOR_TIMEOUT));
      case WAITING -> fresh;
      case REFUSED, DISPLACED -> fresh.with(Status.REFUSED, Duration.ZERO);
    };
  }

  /** The paired consumer responds. */
  private Pairing confirmed() {
    return new Pairing(
        candidates.stream()
            .map(each ->
                each.status == Status.PAIRED || each.status == Status.DISPLACED
                    ? each
                    : each.with(Status.REFUSED, Duration.ZERO))
            .toList());
  }

  /** The paired consumer is down, and a relay waits for it. */
  private Pairing held() {
    return new Pairing(
        candidates.stream()
            .map(each ->
                each.status == Status.REFUSED ? each.with(each.status, Duration.ZERO) : each)
            .toList());
  }

  /** Forgets the consumer that is replaced, and the longest unseen ones beyond the limit. */
  private Pairing with(Candidate changed) {
    var others =
        candidates.stream()
            .filter(each -> !each.id.equals(changed.id))
            .filter(each -> each.status != Status.PAIRED || changed.status != Status.PAIRED)
            .sorted(
                comparing((Candidate each) -> each.status == Status.PAIRED)
                    .thenComparing(Candidate::seen)
                    .reversed());
    return new Pairing(Stream.concat(Stream.of(changed), others).limit(LARGEST_SIZE).toList());
  }

  private Optional<Candidate> find(String id) {
    return candidates.stream().filter(each -> each.id.equals(id)).findFirst();
  }
}
