package dev.inorder.system.simulation;

import dev.inorder.check.Fault;
import dev.inorder.check.Fault.Kind;
import dev.inorder.check.LedgerCheck;
import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.event.Scalar;
import dev.inorder.producer.model.Advance;
import dev.inorder.storage.service.Storage.LocalFile;
import dev.inorder.system.AdvanceRequest;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.experiment.Disk;
import dev.inorder.system.experiment.Tables;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Both sides, and the model to which each of their answers is compared. */
final class World implements AutoCloseable {
  private static final String PRODUCER_DB = "producer.db";
  private static final String CONSUMER_DB = "consumer.db";

  private final Path folder;
  private final Trace trace = new Trace();
  private final Model model = new Model();
  private final HandClock clock = new HandClock();
  private final Parts parts;
  private final ProducerSide producer;
  private final ConsumerSide consumer;

  private World(Path folder, Parts parts, RandomGenerator random) {
    this.folder = folder;
    this.parts = parts;
    this.producer = new ProducerSide(folder.resolve(PRODUCER_DB), parts, clock, random);
    this.consumer = new ConsumerSide(folder.resolve(CONSUMER_DB), parts, clock);
  }

  /** Makes a world of nothing in a folder. */
  static World create(Path folder, Parts parts, RandomGenerator random) {
    var world = new World(folder, parts, random);
    world.producer.enableTypes();
    return world;
  }

  /** Makes one with the databases of the template; sooner than from nothing. */
  static World copy(ScratchFolders folders, Parts parts, RandomGenerator random) {
    var folder = folders.scratch();
    try {
      for (var file : List.of(PRODUCER_DB, CONSUMER_DB)) {
        Files.deleteIfExists(folder.resolve(file + "-wal"));
        Files.deleteIfExists(folder.resolve(file + "-shm"));
        Files.deleteIfExists(folder.resolve(file + ".lock"));
        Files.write(folder.resolve(file), Files.readAllBytes(folders.template().resolve(file)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new World(folder, parts, random);
  }

  Trace trace() {
    return trace;
  }

  Model model() {
    return model;
  }

  HandClock clock() {
    return clock;
  }

  Parts parts() {
    return parts;
  }

  ProducerSide producer() {
    return producer;
  }

  ConsumerSide consumer() {
    return consumer;
  }

  /** A client asks for a step. */
  void advance(AdvanceRequest request) {
    var event = request.event();
    var advance =
        SampleFlow.TYPES.stream()
            .filter(type -> event.kind().type().equals(Optional.of(type.name())))
            .map(type -> new Advance(event, request.placement(), type, 0, Optional.empty()))
            .findFirst()
            .orElseGet(() ->
                new Advance(
                    event,
                    Advance.Placement.EXPECTED,
                    FlowType.BUILT_IN,
                    amount(event),
                    Optional.empty()));
    var word = producer.flows().advance(advance).word().word();
    trace.add(request + ": " + word);
    Violation.unlessEqual(request.toString(), model.advance(request), word);
  }

  /** Events come to the inbox; the answer is that to a batch. */
  String receive(List<String> bodies) {
    var answer = consumer.receive(bodies);
    trace.add("received " + answer);
    for (var body : bodies) {
      var event = EventReader.readStored(body);
      var word = model.receive(event);
      var expected = "{\"result\":\"%s\",\"event_id\":\"%s\"".formatted(word, event.eventId());
      if (!answer.contains(expected)) {
        throw new Violation("receive %s: must be %s, is %s".formatted(body, word, answer));
      }
    }
    return answer;
  }

  void apply(FlowId flow) {
    var run = consumer.apply(flow);
    var found = run.applied() + " " + run.stopped().word().word();
    trace.add("apply " + flow + ": " + found);
    Violation.unlessEqual("apply " + flow, model.apply(flow.value()), found);
  }

  void supportSchema2() {
    trace.add("schema 2 is supported");
    model.supportSchema2();
    consumer.supportSchema2();
  }

  void registerTypes() {
    trace.add("the consumer gets the flow types");
    model.registerTypes();
    consumer.registerTypes();
  }

  void restartProducer() {
    trace.add("the producer starts again");
    producer.restart();
  }

  void restartConsumer() {
    trace.add("the consumer starts again");
    consumer.restart();
  }

  /** Events of undisputed flows that are not yet accepted. */
  List<String> undelivered() {
    return producerTables()
        .rows("SELECT event_id, flow_id FROM outbox WHERE accepted = 0 ORDER BY position")
        .stream()
        .filter(row -> model.isUndisputed(row.substring(row.indexOf(' ') + 1)))
        .toList();
  }

  /** Fails unless the tables hold what the model holds, and all three ledgers are in order. */
  void compare() {
    var disk = Disk.read(producerTables(), consumerTables());
    Violation.unlessEqual("flow", model.flowRows(), disk.flow());
    Violation.unlessEqual(
        "outbox", model.outboxRows(), disk.outbox().stream().map(World::id).toList());
    Violation.unlessEqual(
        "inbox", model.inboxRows(), disk.inbox().stream().map(World::place).toList());
    Violation.unlessEqual("projection", model.projectionRows(), disk.projection());
    Violation.unlessEqual("effect", model.effectRows(), disk.effect());
    Violation.unlessEmpty("ledgers", faults());
  }

  /** Fails if a step could be applied that is not. */
  void requireNothingLeft() {
    for (var flow : model.receivedFlows()) {
      var left = model.apply(flow);
      if (!left.startsWith("0 ")) {
        throw new Violation("flow %s is left with steps to apply: %s".formatted(flow, left));
      }
    }
  }

  /** The events that are marked as accepted. */
  List<String> accepted() {
    return producerTables()
        .rows("SELECT event_id FROM outbox WHERE accepted = 1 ORDER BY event_id");
  }

  private List<Fault> faults() {
    return LedgerCheck.of(
            new LocalFile(folder.resolve(PRODUCER_DB)),
            new LocalFile(folder.resolve(CONSUMER_DB)),
            List.of())
        .faults()
        .stream()
        // Foreign events are brought to the inbox on purpose, and are the model's to judge.
        .filter(fault -> fault.kind() != Kind.NEVER_COMMITTED)
        .toList();
  }

  private Tables producerTables() {
    return new Tables(folder.resolve(PRODUCER_DB));
  }

  private Tables consumerTables() {
    return new Tables(folder.resolve(CONSUMER_DB));
  }

  @Override
  public void close() {
    producer.close();
    consumer.close();
  }

  private static long amount(Event wish) {
    return wish.payload().members().values().stream()
        .map(value -> ((Scalar.Whole) value).value())
        .findFirst()
        .orElseThrow();
  }

  private static String id(String row) {
    return row.substring(0, row.indexOf(' '));
  }

  private static String place(String row) {
    return row.endsWith(" applied") ? row : id(row) + " waiting";
  }
}
