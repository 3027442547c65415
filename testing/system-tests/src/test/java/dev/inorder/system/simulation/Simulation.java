package dev.inorder.system.simulation;

import dev.inorder.producer.model.Advance.Placement;
import dev.inorder.relay.delivery.BatchDeliverer;
import dev.inorder.relay.delivery.Relay;
import dev.inorder.system.AdvanceRequest;
import dev.inorder.system.SampleFlow.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One schedule: a seed chooses what happens next, until all is healed and comes to rest. */
final class Simulation {
  private static final int MOST_ROUNDS = 60;
  private static final Duration LONGER_THAN_A_LEASE = Duration.ofSeconds(11);

  private final RandomGenerator random;
  private final World world;
  private final Wire wire;
  private final Clients clients;
  private final List<RelayPlace> relays;
  private final boolean isDisputed;

  private Simulation(World world, RandomGenerator random) {
    this.world = world;
    this.random = random;
    this.wire = new Wire(world, random, random.nextInt(4) * 0.15);
    var scripts = Stream.generate(() -> script(random)).limit(1L + random.nextInt(3)).toList();
    this.clients = new Clients(scripts, random.nextInt(3) == 0 ? 2 : 9);
    this.relays =
        IntStream.rangeClosed(0, random.nextInt(3)).mapToObj(ignored -> new RelayPlace()).toList();
    this.isDisputed = random.nextInt(4) == 0;
  }

  /** Half of the flows are built-in. */
  private static Script script(RandomGenerator random) {
    var typed = List.of(Script.ORDER, Script.AGENT_RUN, Script.STREAM);
    return random.nextBoolean() ? Script.BUILT_IN : typed.get(random.nextInt(typed.size()));
  }

  /** A relay, and its successor after it died. */
  private final class RelayPlace {
    private Relay relay = start();

    void step() {
      try {
        relay.step();
      } catch (Wire.SenderDied e) {
        world.trace().add("a relay is dead, another one starts");
        relay = start();
      }
    }

    private Relay start() {
      return new Relay(wire, new BatchDeliverer(wire, () -> 0), random, ignored -> {});
    }
  }

  /**
   * What a schedule came to.
   *
   * @param failure a {@link Violation}, unless the programs or the simulation themselves failed
   */
  record Outcome(Optional<RuntimeException> failure, List<String> trace) {}

  /**
   * Runs the schedule of a seed.
   *
   * @param folders where the databases are
   */
  static Outcome run(long seed, Parts parts, ScratchFolders folders) {
    var random = new SplittableRandom(seed);
    try (var world = World.copy(folders, parts, random)) {
      var failure = new Simulation(world, random).failure();
      return new Outcome(failure, world.trace().lines());
    }
  }

  private Optional<RuntimeException> failure() {
    try {
      int steps = 30 + random.nextInt(60);
      int typesArrive = random.nextBoolean() ? 0 : random.nextInt(steps);
      for (int i = 0; i < steps; i++) {
        if (i == typesArrive) {
          world.registerTypes();
        }
        step();
      }
      comeToRest();
      world.compare();
      world.requireNothingLeft();
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(e);
    }
  }

  private void step() {
    int choice = random.nextInt(100);
    if (choice < 30) {
      wire.advance(clients.wish(world.model(), random));
    } else if (choice < 60) {
      relays.get(random.nextInt(relays.size())).step();
    } else if (choice < 78) {
      applySome();
    } else if (choice < 86) {
      if (wire.hasLate()) {
        wire.deliverLate();
      }
    } else if (choice < 92) {
      world.clock().pass(Duration.ofMillis(random.nextInt(12_000)));
    } else {
      misfortune(choice);
    }
  }

  private void misfortune(int choice) {
    switch (choice) {
      case 92, 93 -> world.restartProducer();
      case 94, 95 -> world.restartConsumer();
      case 96 -> world.supportSchema2();
      default -> {
        if (isDisputed) {
          world.receive(List.of(clients.foreign(random).body()));
        }
      }
    }
  }

  private void applySome() {
    var woken = world.consumer().woken();
    if (!woken.isEmpty()) {
      world.apply(woken.get(random.nextInt(woken.size())));
    }
  }

  /** Heals the wire, lets the clients finish, and goes on until nothing is left to do. */
  private void comeToRest() {
    wire.heal();
    world.supportSchema2();
    clients.steps().forEach(step -> world.advance(new AdvanceRequest(step, Placement.EXPECTED)));
    for (int round = 0; !isAtRest(); round++) {
      if (round == MOST_ROUNDS) {
        throw new Violation("never delivered: " + world.undelivered());
      }
      while (wire.hasLate()) {
        wire.deliverLate();
      }
      relays.forEach(RelayPlace::step);
      world.consumer().woken().forEach(world::apply);
      world.clock().pass(LONGER_THAN_A_LEASE);
    }
  }

  private boolean isAtRest() {
    return !wire.hasLate() && world.consumer().woken().isEmpty() && world.undelivered().isEmpty();
  }
}
