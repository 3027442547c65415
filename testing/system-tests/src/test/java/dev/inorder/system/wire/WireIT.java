package dev.inorder.system.wire;

import static dev.inorder.system.wire.Wire.awaitPlayed;
import static dev.inorder.system.wire.Wire.each;
import static dev.inorder.system.wire.Wire.none;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.experiment.Trial;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults on the wire, each of which every request of a kind meets until it ends. */
@Tag("proof")
class WireIT extends WireTest {
  List<WireFault> faults() {
    return List.of(WireFault.values());
  }

  /** One that breaks the consumer is delivered one by one instead. */
  Stream<WireFault> deliveryFaults() {
    return faultsExcept(WireFault.UNAVAILABLE_FOR_A_SECOND, WireFault.BROKEN);
  }

  /** A claim that comes to the producer, and whose answer is lost, is in {@link SlowWireIT}. */
  Stream<WireFault> claimFaults() {
    return faultsExcept(
        WireFault.ANSWER_LOST,
        WireFault.ANSWER_CUT,
        WireFault.DOUBLED_AND_ANSWERED_FIRST,
        WireFault.DOUBLED_AND_ANSWERED_LAST);
  }

  private Stream<WireFault> faultsExcept(WireFault... others) {
    return faults().stream().filter(fault -> !List.of(others).contains(fault));
  }

  @ParameterizedTest
  @MethodSource("deliveryFaults")
  void ofADeliveryOnlyABelievedAnswerCounts(WireFault fault) {
    deliver(fault, fault.sign());
  }

  @ParameterizedTest
  @EnumSource
  void anAnswerToOtherEventsIsNotBelievedOfThese(ForgedAnswer fault) {
    deliver(fault, fault.sign());
  }

  @ParameterizedTest
  @MethodSource("claimFaults")
  void withoutAClaimNothingIsDelivered(WireFault fault) {
    var flow = "C-" + fault;
    long failures = wire.failures(Service.PRODUCER);
    wire.commitForOneClaim(flow, each(Wire.CLAIMS, fault), none());
    awaitPlayed(wire.producerSide(), fault, 2);
    wire.awaitHealth("request to the producer failed: " + fault.sign().complaint());
    assertThat(wire.inInbox(flow)).isZero();
    wire.heal();
    assertThat(wire.failures(Service.PRODUCER) - failures)
        .isEqualTo(wire.producerSide().times(fault));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aReportIsRepeatedUntilItIsKept(WireFault fault) {
    var flow = "R-" + fault;
    var sign = fault.sign();
    long failures = wire.failures(Service.PRODUCER);
    wire.commitForOneClaim(flow, each(Wire.RECEIPTS, fault), none());
    awaitPlayed(wire.producerSide(), fault, sign.isReady() ? 1 : 2);
    if (!sign.isReady()) {
      wire.awaitHealth("request to the producer failed: " + sign.complaint());
    }
    assertThat(wire.inInbox(flow)).isEqualTo(Sign.STEPS);
    assertThat(wire.accepted(flow)).isEqualTo(sign.arrived());
    wire.heal();
    assertThat(wire.failures(Service.PRODUCER) - failures)
        .isEqualTo(sign.isReady() ? 0 : wire.producerSide().times(fault));
  }

  @ParameterizedTest
  @EnumSource(names = {"PRODUCER", "CONSUMER"})
  void aPortThatNobodyListensOnIsSaidUntilItIsOpen(Service service) {
    var flow = "P-" + service;
    var side = service == Service.PRODUCER ? wire.producerSide() : wire.consumerSide();
    side.shut();
    wire.commit(flow);
    wire.awaitHealth(
        "request to the " + service.word() + " failed: no response from " + side.url());
    wire.awaitHealth("Failed to connect to");
    assertThat(wire.inInbox(flow)).isZero();
    assertThat(wire.accepted(flow)).isZero();
  }

  @Test
  void aRedirectIsNotFollowed() {
    int before = wire.consumerSide().asked().size();
    wire.commitForOneClaim("E", none(), each(Wire.BATCH, WireFault.REDIRECT));
    awaitPlayed(wire.consumerSide(), WireFault.REDIRECT, 1);
    wire.heal();
    assertThat(wire.consumerSide().asked().stream().skip(before).map(Message::path))
        .filteredOn(path -> !path.startsWith("/progress") && !path.startsWith("/health"))
        .containsOnly(Wire.BATCH);
  }

  @ParameterizedTest
  @EnumSource(names = {"ANSWER_LOST", "UNAVAILABLE"})
  void anAdvanceByHandIsRepeatedUntilItIsAnswered(WireFault fault) {
    var step = Step.of("H-" + fault, Trial.AMOUNT).getFirst();
    var side = wire.producerSide();
    side.follow(request ->
        request.path().equals(step.advancePath()) && side.times(fault) == 0
            ? Optional.of(fault)
            : Optional.empty());
    var advance =
        "advance %s reserved --amount %d --event-id %s --producer %s"
            .formatted(step.flow(), step.amount(), step.eventId(), side.url());
    var out = new StringWriter();
    int exitCode =
        InorderCommand.execute(
            new PrintWriter(out, true), new PrintWriter(out, true), advance.split(" "));
    wire.committed(step);
    assertThat(side.times(fault)).isEqualTo(1);
    assertThat(out.toString())
        .startsWith(fault == WireFault.ANSWER_LOST ? "existing: " : "committed: ");
    assertThat(exitCode).isZero();
  }

  @Test
  void aPauseThatTheConsumerAsksForIsKept() {
    var fault = WireFault.UNAVAILABLE_FOR_A_SECOND;
    deliver(fault, fault.sign());
    var played = wire.consumerSide().played();
    assertThat(played.get(1).nanos() - played.get(0).nanos()).isGreaterThan(1_000_000_000L);
  }

  static Stream<Fault> refusals() {
    return Stream.concat(Stream.of(Refusal.values()), Stream.of(WireFault.BROKEN));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aBatchThatIsNotTakenTogetherIsDeliveredOneByOne(Fault refusal) {
    var flow = "L-" + refusal;
    wire.commitForOneClaim(flow, none(), each(Wire.BATCH, refusal));
    awaitPlayed(wire.consumerSide(), refusal, 1);
    Trial.await("all three", () -> wire.accepted(flow) == Sign.STEPS);
    assertThat(wire.health()).isEmpty();
  }

  @Test
  void eventThatAProxyRefusesIsDeliveredOnceTheProxyIsFixed() {
    wire.commitForOneClaim("Q", none(), ignored -> Optional.of(Refusal.TOO_LARGE));
    wire.awaitHealth("request to the consumer failed: status 413");
    assertThat(wire.inInbox("Q")).isZero();
    wire.heal();
  }

  @Test
  void behindALostEventItsFlowWaitsAndOthersGoOn() {
    wire.commitForOneClaim(
        "G",
        none(),
        request -> {
          if (request.path().equals(Wire.BATCH)) {
            return Optional.of(Refusal.TOO_LARGE);
          }
          return request.body().contains("\"G1\"")
              ? Optional.of(WireFault.OTHER_JSON)
              : Optional.empty();
        });
    wire.commit("H");
    awaitPlayed(wire.consumerSide(), WireFault.OTHER_JSON, 2);
    Trial.await("the other flow", () -> wire.accepted("H") == Sign.STEPS);
    assertThat(wire.inInbox("G")).isZero();
    assertThat(wire.health()).isEmpty();
  }

  /** As a network does that keeps copies and lets them go much later, the latest first. */
  @Test
  void everyDeliveryAndEveryReportAgainAndBackwardsChangesNothing() {
    wire.commitForOneClaim("B", none(), each(Wire.BATCH, WireFault.REQUEST_LOST));
    awaitPlayed(wire.consumerSide(), WireFault.REQUEST_LOST, 1);
    wire.heal();
    for (var delivery : backwards(wire.consumerSide(), Wire.BATCH)) {
      var answer = wire.consumer().post(Wire.BATCH, delivery.body());
      assertThat(answer.status()).isEqualTo(200);
      assertThat(answer.body().findValuesAsText("result")).containsOnly("duplicate");
      assertThat(answer.body().findValuesAsText("state")).containsOnly("applied");
    }
    for (var report : backwards(wire.producerSide(), Wire.RECEIPTS)) {
      var answer = wire.producer().post(Wire.RECEIPTS, report.body());
      assertThat(answer.status()).isEqualTo(200);
      assertThat(answer.body().path("left_out")).isEmpty();
    }
    wire.countEveryTable();
  }

  private void deliver(Fault fault, Sign sign) {
    var flow = "D-" + fault.name();
    long failures = wire.failures(Service.CONSUMER);
    wire.commitForOneClaim(flow, none(), each(Wire.BATCH, fault));
    awaitPlayed(wire.consumerSide(), fault, sign.equals(Sign.harmless()) ? 1 : 2);
    Trial.await("accepted as it should be", () -> wire.accepted(flow) == sign.accepted());
    assertThat(wire.inInbox(flow)).isEqualTo(sign.arrived());
    if (sign.isReady()) {
      assertThat(wire.health()).isEmpty();
    } else {
      wire.awaitHealth("request to the consumer failed: " + sign.complaint());
    }
    wire.heal();
    assertThat(wire.failures(Service.CONSUMER) - failures)
        .isEqualTo(sign.isReady() ? 0 : wire.consumerSide().times(fault));
  }

  private static List<Message> backwards(FaultProxy side, String path) {
    var asked = side.asked().stream().filter(request -> request.path().equals(path)).toList();
    return new ArrayList<>(asked).reversed();
  }
}
