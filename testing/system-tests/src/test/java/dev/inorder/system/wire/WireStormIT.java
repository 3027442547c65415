package dev.inorder.system.wire;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.PatientClient;
import dev.inorder.system.experiment.Trial;
import java.net.URI;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients, three relays and both services, with every fault of the wire at random. */
@Tag("proof")
class WireStormIT {
  private static final int CLIENTS = 4;
  private static final int FLOWS = 60;
  private static final int MOST_FLOWS = 1_000;
  private static final int BACKLOG = 100;

  private final AtomicInteger next = new AtomicInteger();

  @Test
  void whateverTheWireDoesEveryCommittedStepTakesEffectOnceAndInOrder(@TempDir Path folder)
      throws Exception {
    long seed = Long.getLong("inorder.seed", System.nanoTime());
    System.out.println("WireStormIT: -Dinorder.seed=" + seed);
    var storm = new Storm(seed);
    try (var wire = new Wire(folder)) {
      wire.start();
      var client = new PatientClient(() -> new Client(URI.create(wire.producerSide().url())));
      try (var secondRelay = wire.anotherRelay(wire.relaySettings());
          var thirdRelay = wire.anotherRelay(wire.relaySettings())) {
        wire.producerSide().follow(storm);
        wire.consumerSide().follow(storm);
        advanceUntilThrough(wire, storm, client);
        wire.calm();
        wire.awaitWhole();
      }
      // A relay whose last try failed is ready once it delivers again; only one is left to do so.
      wire.commit("Z");
      wire.heal();
      assertEachFaultWasPlayed(wire);
      assertThat(client.answers()).contains("201 committed", "200 existing");
      assertThat(wire.faults(client.told())).isEmpty();
    }
  }

  private void advanceUntilThrough(Wire wire, Storm storm, PatientClient client) throws Exception {
    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var running =
          IntStream.range(0, CLIENTS)
              .mapToObj(ignored -> clients.submit(() -> advanceFlows(wire, storm, client)))
              .toList();
      for (var thread : running) {
        thread.get();
      }
    }
  }

  private void advanceFlows(Wire wire, Storm storm, PatientClient client) {
    for (int flow = next.getAndIncrement();
        flow < FLOWS || !storm.isThrough();
        flow = next.getAndIncrement()) {
      assertThat(flow).isLessThan(MOST_FLOWS);
      client.advance("F" + flow);
      Step.of("F" + flow, Trial.AMOUNT).forEach(wire::committed);
      Trial.await(
          "few to be waiting",
          () -> wire.producerTables().count("outbox WHERE accepted = 0") < BACKLOG);
    }
  }

  private static void assertEachFaultWasPlayed(Wire wire) {
    var played =
        Stream.of(wire.producerSide(), wire.consumerSide())
            .flatMap(side -> side.played().stream())
            .map(one -> one.fault().name())
            .collect(groupingBy(name -> name, TreeMap::new, counting()));
    System.out.println("WireStormIT: " + played);
    assertThat(played.keySet())
        .containsAll(
            Stream.of(
                    WireFault.values(),
                    ForgedAnswer.values(),
                    Refusal.values(),
                    SlowFault.values(),
                    new Fault[] {new LateCopy()})
                .flatMap(Stream::of)
                .map(Fault::name)
                .toList());
  }
}
