package dev.inorder.system.wire;

import static dev.inorder.system.wire.Wire.awaitPlayed;
import static dev.inorder.system.wire.Wire.each;
import static dev.inorder.system.wire.Wire.none;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.system.experiment.Trial;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults on the wire that are over only when a time-out or a lease is. */
@Tag("proof")
class SlowWireIT extends WireTest {
  private static final long LEASE_NANOS = 10_000_000_000L;

  @Override
  Service[] processes() {
    return Service.values();
  }

  @ParameterizedTest
  @EnumSource
  void aDeliveryIsGivenUpBeforeItsLeaseIsOver(SlowFault fault) {
    var flow = "D-" + fault;
    long begin = System.nanoTime();
    wire.commitForOneClaim(flow, none(), each(Wire.BATCH, fault));
    awaitPlayed(wire.consumerSide(), fault, 1);
    assertThat(wire.consumerSide().played().getFirst().nanos() - begin).isLessThan(LEASE_NANOS);
    wire.awaitHealth("request to the consumer failed: " + fault.sign().complaint());
    assertThat(wire.inInbox(flow)).isEqualTo(fault.sign().arrived());
    assertThat(wire.accepted(flow)).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"HALF_OPEN", "SLOW_ANSWER"})
  void aReportIsGivenUpAndRepeated(SlowFault fault) {
    var flow = "R-" + fault;
    wire.commitForOneClaim(flow, each(Wire.RECEIPTS, fault), none());
    awaitPlayed(wire.producerSide(), fault, 1);
    wire.awaitHealth("request to the producer failed: " + fault.sign().complaint());
    assertThat(wire.inInbox(flow)).isEqualTo(Sign.STEPS);
    assertThat(wire.accepted(flow)).isEqualTo(fault.sign().arrived());
  }

  @Test
  void claimsThatNobodyGotComeBackWithTheirLease() {
    var faults =
        List.of(WireFault.ANSWER_LOST, WireFault.ANSWER_CUT, WireFault.DOUBLED_AND_ANSWERED_LAST);
    for (var fault : faults) {
      wire.commitForOneClaim("C-" + fault, each(Wire.CLAIMS, fault), none());
      awaitPlayed(wire.producerSide(), fault, 1);
    }
    faults.forEach(fault -> assertThat(wire.inInbox("C-" + fault)).isZero());
  }

  /** A process that is stopped answers nobody, and does what it was asked when it goes on. */
  @Test
  void whatAFrozenConsumerWasAskedItDoesOnce() throws Exception {
    long pid = wire.stack().process(Service.CONSUMER).pid();
    signal("STOP", pid);
    try {
      wire.commit("F");
      wire.awaitHealth("request to the consumer failed: no response from");
      assertThat(wire.accepted("F")).isZero();
    } finally {
      signal("CONT", pid);
    }
  }

  @Test
  void aHostThatTakesNoConnectionIsGivenUp() throws Exception {
    wire.consumerSide().shut();
    List<Socket> waiting = new ArrayList<>();
    try (var full = new ServerSocket()) {
      // What was just accepted there may keep the port for a moment.
      Trial.await("the port", () -> bind(full));
      fill(wire.consumerSide().address(), waiting);
      wire.commit("H");
      wire.awaitHealth("request to the consumer failed: no response from");
      wire.awaitHealth("timed out");
      assertThat(wire.accepted("H")).isZero();
    } finally {
      for (var socket : waiting) {
        socket.close();
      }
    }
  }

  private boolean bind(ServerSocket full) throws IOException {
    full.bind(wire.consumerSide().address(), 1);
    return true;
  }

  @Test
  void aDeliveryThatComesAfterItsLeaseWhenTheFlowHasMovedOnIsADuplicate() throws Exception {
    var kept = new KeptBack();
    wire.commitForOneClaim("A", none(), each(Wire.BATCH, kept));
    long pid = wire.stack().process(Service.RELAY).pid();
    kept.awaitTaken();
    signal("STOP", pid);
    var direct =
        Map.of(
            "RELAY_PRODUCER_URL", wire.producer().url().toString(),
            "RELAY_CONSUMER_URL", wire.consumer().url().toString());
    try (var ignored = wire.anotherRelay(direct)) {
      Trial.await("the other relay to deliver", () -> wire.accepted("A") == Sign.STEPS);
      wire.commit("B");
      Trial.await("the other relay to go on", () -> wire.accepted("B") == Sign.STEPS);
      assertThat(kept.letGo()).contains("\"duplicate\"").doesNotContain("\"accepted\"");
      wire.awaitWhole();
      wire.countEveryTable();
    } finally {
      signal("CONT", pid);
    }
    // Its own last try failed, and it knows no better until it delivers again.
    wire.awaitHealth("request to the consumer failed: no response from");
    wire.commit("N");
  }

  private static void signal(String name, long pid) throws Exception {
    var kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start();
    assertThat(kill.waitFor()).isZero();
  }

  /** Connects until nobody is let in any more. */
  private static void fill(InetSocketAddress address, List<Socket> waiting) throws IOException {
    try {
      while (true) {
        var socket = new Socket();
        waiting.add(socket);
        socket.connect(address, 200);
      }
    } catch (SocketTimeoutException e) {
      // Whoever comes now is not answered at all.
    }
  }
}
