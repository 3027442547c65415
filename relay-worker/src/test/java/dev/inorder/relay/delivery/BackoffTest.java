package dev.inorder.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackoffTest {
  private final Backoff backoff = new Backoff(new Random(1));

  @ParameterizedTest
  @EnumSource
  void eachFailureInARowWaitsLongerUpToTheCapOfItsKind(Kind kind) {
    var longest = longest(kind);
    var most = Backoff.FIRST;
    for (int failure = 0; failure < 15; failure++) {
      assertThat(failed(kind)).isBetween(most.dividedBy(2), most);
      most = most.multipliedBy(2);
      most = most.compareTo(longest) < 0 ? most : longest;
    }
  }

  /** Relays that failed together must not come back together. */
  @Test
  void aPauseIsAnythingFromHalfOfTheMostOn() {
    var random = new Random(1);
    assertThat(
            Stream.generate(() -> new Backoff(random))
                .limit(1_000)
                .map(fresh -> fresh.failed(new PeerFailed("gone"))))
        .contains(Backoff.FIRST.dividedBy(2), Backoff.FIRST);
  }

  @Test
  void aSideThatIsPutRightAndOnlyBusyIsNotLeftAloneForLong() {
    for (int failure = 0; failure < 15; failure++) {
      failed(Kind.MISCONFIGURED);
    }
    assertThat(failed(Kind.PASSING)).isLessThanOrEqualTo(Backoff.LONGEST);
  }

  @Test
  void aSuccessStartsAnew() {
    for (int failure = 0; failure < 12; failure++) {
      failed(Kind.PASSING);
    }
    backoff.succeeded();
    assertThat(failed(Kind.PASSING)).isLessThanOrEqualTo(Backoff.FIRST);
  }

  @Test
  void whatTheOtherSideAsksForIsObeyed() {
    assertThat(asked(Duration.ofSeconds(7))).isEqualTo(Duration.ofSeconds(7));
    assertThat(asked(Duration.ZERO)).isPositive();
  }

  @Test
  void nobodyKeepsTheRelayAwayForHours() {
    assertThat(asked(Duration.ofHours(27))).isEqualTo(Backoff.LONGEST_ASKED);
  }

  private static Duration longest(Kind kind) {
    return switch (kind) {
      case PASSING, REFUSED -> Duration.ofSeconds(2);
      case BROKEN -> Duration.ofMillis(500);
      case MISCONFIGURED, UNKNOWN_SOURCE -> Duration.ofSeconds(30);
    };
  }

  private Duration failed(Kind kind) {
    return backoff.failed(new PeerFailed("gone", kind, Optional.empty()));
  }

  private Duration asked(Duration retryAfter) {
    return backoff.failed(new PeerFailed("busy", Kind.PASSING, Optional.of(retryAfter)));
  }
}
