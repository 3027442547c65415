package dev.inorder.producer.relay;

import static dev.inorder.producer.relay.Pairing.Status.PAIRED;
import static dev.inorder.producer.relay.Pairing.Status.REFUSED;
import static dev.inorder.producer.relay.Pairing.Status.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Consumer A is paired, and relays offer others. */
class PairingTest {
  private Pairing pairing = new Pairing(List.of());
  private Instant now = Instant.EPOCH;

  @BeforeEach
  void pairFirst() {
    assertThat(offer("A")).isEqualTo(PAIRED);
  }

  @Test
  void offersOfThePairedConsumerChangeNothing() {
    var before = pairing;
    everySecond(3, () -> offer("A"));
    everySecond(3, () -> down("A"));
    assertThat(pairing).isEqualTo(before);
  }

  @Test
  void secondConsumerIsRefusedWhileTheFirstResponds() {
    assertThat(offer("B")).isEqualTo(WAITING);
    everySecond(100, () -> offer("A"), () -> assertThat(offer("B")).isEqualTo(REFUSED));
    assertThat(pairing.refusal("B"))
        .contains("consumer A at http://A/", "consumer B at http://B/", "RELAY_CONSUMER_URL");
  }

  @Test
  void newConsumerReplacesALostOneAfterFiveSecondsEvenIfItsRelayStillRuns() {
    everySecond(5, () -> down("A"), () -> assertThat(offer("B")).isEqualTo(WAITING));
    assertThat(offer("B")).isEqualTo(PAIRED);
    assertThat(pairing.statusOf("A")).isEqualTo(REFUSED);
  }

  @Test
  void replacedConsumerThatComesBackIsRefused() {
    everySecond(6, () -> offer("B"));
    everySecond(100, () -> offer("A"), () -> offer("B"));
    assertThat(pairing.statusOf("A")).isEqualTo(REFUSED);
    assertThat(pairing.statusOf("B")).isEqualTo(PAIRED);
    assertThat(pairing.displaced().map(Pairing.Candidate::address)).containsExactly("http://A/");
  }

  @Test
  void successorAtTheLatestAddressDisplacesNothingWhicheverRelayPromotesIt() {
    startRelay("https://moved/", "A");
    offer("B");
    startRelay("https://moved/", "B");
    everySecond(6, () -> offer("B"));

    assertThat(pairing.statusOf("B")).isEqualTo(PAIRED);
    assertThat(pairing.displaced()).isEmpty();
  }

  @Test
  void successorAtTheSameRelayTakesTwoSeconds() {
    everySecond(2, () -> assertThat(offer("B", "A")).isEqualTo(WAITING));
    assertThat(offer("B", "B")).isEqualTo(PAIRED);
    assertThat(pairing.displaced()).isEmpty();
  }

  @Test
  void successorIsRefusedIfAnotherRelayStillReachesTheFirst() {
    everySecond(100, () -> offer("B", "A"), () -> offer("A"));
    assertThat(pairing.statusOf("B")).isEqualTo(REFUSED);
  }

  @Test
  void refusedConsumerStaysRefusedWhileARelayWaitsForTheFirst() {
    refuse("B");
    everySecond(100, () -> down("A"), () -> assertThat(offer("B")).isEqualTo(REFUSED));
    var restartedRelay = new Pairing.Offer("http://A/", Optional.empty(), Optional.empty());
    everySecond(
        100,
        () -> pairing = pairing.after(restartedRelay, now),
        () -> assertThat(offer("C", "B")).isEqualTo(REFUSED));
    assertThat(offer("A")).isEqualTo(PAIRED);
  }

  @Test
  void refusedConsumerTakesOverAfterThirtySecondsWithoutARelayOfTheFirst() {
    refuse("B");
    everySecond(30, () -> assertThat(offer("B")).isEqualTo(REFUSED));
    assertThat(offer("B")).isEqualTo(PAIRED);
  }

  @Test
  void firstConsumerTakesItsPlaceBackFromARefusedOneWithinADay() {
    refuse("B");
    everySecond(100, () -> offer("B"));
    assertThat(pairing.statusOf("A")).isEqualTo(REFUSED);

    everySecond(100, () -> assertThat(offer("A")).isEqualTo(PAIRED), () -> offer("B"));
    assertThat(pairing.statusOf("B")).isEqualTo(REFUSED);

    everySecond(100, () -> offer("B"));
    now = now.plus(Pairing.RETURN_PERIOD);
    everySecond(100, () -> assertThat(offer("A")).isEqualTo(REFUSED), () -> offer("B"));
  }

  @Test
  void downtimeOfTheProducerIsNotSilenceOfTheConsumer() {
    offer("B");
    now = now.plusSeconds(3_600);
    assertThat(offer("B")).isEqualTo(WAITING);
  }

  @Test
  void manyRelaysDoNotShortenTheTimeout() {
    everySecond(5, () -> offer("B"), () -> offer("B"), () -> offer("B"));
    assertThat(pairing.statusOf("B")).isEqualTo(WAITING);
  }

  @Test
  void limitNeverDropsThePairedConsumer() {
    everySecond(50, () -> offer("B" + now.getEpochSecond()));
    assertThat(pairing.candidates()).hasSize(20);
    assertThat(pairing.paired().orElseThrow().id()).isEqualTo("A");
  }

  private void startRelay(String address, String id) {
    pairing = pairing.after(new Pairing.Offer(address, Optional.of(id), Optional.empty()), now);
  }

  private void refuse(String id) {
    offer(id);
    offer("A");
  }

  private void everySecond(int seconds, Runnable... offers) {
    for (int i = 0; i < seconds; i++) {
      List.of(offers).forEach(Runnable::run);
      now = now.plusSeconds(1);
    }
  }

  private Pairing.Status offer(String id) {
    return offer(id, id);
  }

  private Pairing.Status offer(String id, String previous) {
    var offer = new Pairing.Offer("http://" + id + "/", Optional.of(id), Optional.of(previous));
    pairing = pairing.after(offer, now);
    return pairing.statusOf(id);
  }

  private void down(String id) {
    pairing =
        pairing.after(new Pairing.Offer("http://lb/", Optional.empty(), Optional.of(id)), now);
  }
}
