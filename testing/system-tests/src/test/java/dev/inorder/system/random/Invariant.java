package dev.inorder.system.random;

import dev.inorder.event.FlowId;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.system.handlers.Judge;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What must hold after each round, once the applications have stopped. To add an invariant, add a
 * constant with a function that lists faults, and a predicate for the faults that waiting may cure.
 */
enum Invariant {
  APPENDS_ARE_NOT_REFUSED(Stage::refusals, ignored -> false),
  SERVICES_ARE_READY(Invariant::unready, ignored -> true),
  NO_FLOW_IS_BEHIND_OR_DIVERGED(
      world -> ofEach(world.added, Invariant::unapplied), fault -> !fault.startsWith("diverged")),
  EVERY_EVENT_IS_ACCOUNTED_FOR(Stage::unaccounted, Judge::isLoss),
  SUBSCRIPTIONS_HAVE_NO_LAG(Invariant::lagging, ignored -> true),
  EVENTS_ARE_SHOWN_AS_WHAT_THEY_ARE(
      world -> ofEach(world.subscribers(), Subscriber::misshown), ignored -> false),
  ERASURES_FINISH(
      world ->
          ofEach(
              world.added,
              source -> Aftermath.unfinishedErasures(source.database(), source.producer())),
      ignored -> true),
  ERASED_FLOWS_HAVE_NO_PAYLOADS(Stage::erasedPayloads, ignored -> true),
  CHECK_PASSES(world -> ofEach(world.added, source -> findings(world, source)), ignored -> false);

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Faults<World> faults;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Predicate<String> mayPass;

  @FunctionalInterface
  interface Faults<T> {
    List<String> of(T subject) throws Exception;
  }

  Invariant(Faults<World> faults, Predicate<String> mayPass) {
    this.faults = faults;
    this.mayPass = mayPass;
  }

  List<String> faults(World world) throws Exception {
    return faults.of(world);
  }

  /** Returns when it holds, and fails at once on a fault that waiting cannot cure. */
  void await(World world) {
    world.awaitNone(name(), () -> faults(world), mayPass);
  }

  /** Returns when the consumer has applied the entries that a source has by now. */
  static void awaitApplied(World world, Source source) throws SQLException {
    world.awaitReached(world.inbox(source), entriesPerFlow(source));
  }

  /**
   * Returns when events flow without delay, after any backoff that an earlier action has caused.
   */
  static void awaitDelivery(World world) throws SQLException {
    var source = world.anyOf(world.added);
    source.application().stop();
    awaitApplied(world, source);
    source.application().start();
  }

  static <T> List<String> ofEach(List<T> subjects, Faults<T> faults) throws Exception {
    List<String> all = new ArrayList<>();
    for (var subject : subjects) {
      faults.of(subject).forEach(fault -> all.add("%s (%s)".formatted(fault, subject)));
    }
    return all;
  }

  private static List<String> unready(World world) {
    return Stage.unready(
        world.sites.stream()
            .flatMap(site -> Stream.of(Service.PRODUCER, Service.CONSUMER).map(site::client)));
  }

  /** The producer compares histories when it learns that a flow is applied. */
  private static List<String> unapplied(Source source) throws SQLException {
    var flows = Pages.flowsAt(source.producer());
    var faults =
        new ArrayList<>(
            source.database().read("SELECT 'diverged: ' || flow_id FROM outbox.diverged"));
    entriesPerFlow(source)
        .forEach((id, entries) -> {
          var flow = flows.apply(id);
          if (flow.at("/ledgers/applied").asLong() != entries) {
            faults.add("unapplied: %d entries of %s, but %s".formatted(entries, id, flow));
          }
        });
    return faults;
  }

  private static Map<FlowId, Long> entriesPerFlow(Source source) throws SQLException {
    return Edge.lastSeqs(source.application().events());
  }

  private static List<String> lagging(World world) {
    var consumer = world.sites.getFirst().client(Service.CONSUMER);
    return Stage.lagging(consumer, World.SUBSCRIPTIONS);
  }

  private static List<String> findings(World world, Source source) {
    var consumerDb = world.consumerDb.serviceUrl();
    if (!source.equals(world.added.getFirst())) {
      consumerDb = PostgresUrl.beside(consumerDb, source.id());
    }
    return World.errorsOf(
        "check", "--producer-db=" + source.database().serviceUrl(), "--consumer-db=" + consumerDb);
  }
}
