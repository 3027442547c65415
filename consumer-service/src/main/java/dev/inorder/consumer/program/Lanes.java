package dev.inorder.consumer.program;

import static dev.inorder.consumer.http.SourceRoutes.SOURCE;

import dev.inorder.consumer.ChangeFeed;
import dev.inorder.consumer.Origin;
import dev.inorder.consumer.Overview.Totals;
import dev.inorder.consumer.http.SourceRoutes;
import dev.inorder.consumer.subscription.SourceQueue;
import dev.inorder.consumer.subscription.Sources;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.http.Answer;
import dev.inorder.kit.http.Refused;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.program.Storage;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.Registration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sources whose events are taken. Each has a lane with a database of its own, so that equal ids
 * of two producers never meet. The first lane is that of whoever names no source, and of the first
 * that names itself.
 */
final class Lanes implements FlowTypes, Sources, AutoCloseable {
  private final Function<Storage, Lane> opening;
  private final Lane first;
  private final Map<String, Lane> others = new ConcurrentSkipListMap<>();

  private Lanes(Storage storage, Function<Storage, Lane> opening) {
    this.opening = opening;
    this.first = opening.apply(storage);
  }

  /** Opens the first database, and those beside it that other sources have. */
  static Lanes open(Storage storage, Function<Storage, Lane> opening) {
    var lanes = new Lanes(storage, opening);
    try {
      lanes.openOthers();
      return lanes;
    } catch (RuntimeException e) {
      lanes.close();
      throw e;
    }
  }

  /** Takes the events of a source from now on. */
  synchronized void add(SourceId source) {
    if (!others.containsKey(source.value()) && !first.origin().settle(source)) {
      open(source);
    }
  }

  /** Those that there are, by now: another process may have added one to a shared database. */
  private synchronized void openOthers() {
    first.database().others().stream()
        .flatMap(name -> SourceId.parse(name).stream())
        .filter(source -> !others.containsKey(source.value()))
        .forEach(this::open);
  }

  private void open(SourceId source) {
    var lane = opening.apply(first.storage().beside(source.value()));
    others.put(source.value(), lane);
    var _ = lane.origin().settle(source);
    // Also completes a registration that a crash interrupted.
    list().forEach(lane.types()::register);
  }

  @Override
  public Optional<FlowType> find(String name) {
    return first.types().find(name);
  }

  @Override
  public List<FlowType> list() {
    return first.types().list();
  }

  /** Registers a definition for all sources, unless the events of any of them forbid the change. */
  @Override
  public synchronized Registration register(FlowType type) {
    openOthers();
    return all()
        .map(lane -> lane.types().dryRun(type))
        .filter(outcome -> outcome.isRefused() || outcome.result() == Registration.Result.SUBSET)
        .max(Comparator.comparing(Registration::isRefused))
        .orElseGet(() ->
            all()
                .map(lane -> lane.types().register(type))
                .max(Comparator.comparing(Registration::isRefused))
                .orElseThrow());
  }

  /** What each lane has, which of them answers being said by a parameter. */
  List<Route> routes(Subscriptions subscriptions) {
    Map<SourceQueue, List<Route>> made = new ConcurrentHashMap<>();
    Function<Lane, List<Route>> routes =
        lane -> made.computeIfAbsent(lane.queue(), _ -> lane.routes(subscriptions));
    return IntStream.range(0, routes.apply(first).size())
        .mapToObj(at -> route(routes, at))
        .toList();
  }

  /** The one that holds what all sources share. */
  Database firstDatabase() {
    return first.database();
  }

  @Override
  public List<SourceQueue> queues() {
    return all().map(Lane::queue).toList();
  }

  @Override
  public List<SourceQueue> discoverQueues() {
    if (first.database().isShared()) {
      openOthers();
    }
    return queues();
  }

  List<Origin> origins() {
    return all().map(Lane::origin).toList();
  }

  List<Database> databases() {
    return all().map(Lane::database).toList();
  }

  /** Of all lanes together. */
  Totals totals() {
    return all().map(lane -> lane.overview().totals()).reduce(Totals::plus).orElseThrow();
  }

  Optional<String> fault() {
    var checks =
        all()
            .map(lane ->
                CompletableFuture.supplyAsync(lane.database()::fault, Thread::startVirtualThread))
            .toList();
    return checks.stream().map(CompletableFuture::join).flatMap(Optional::stream).findFirst();
  }

  /** Lets those go who wait for something to happen. */
  void release() {
    all().map(Lane::feed).forEach(ChangeFeed::close);
  }

  @Override
  public void close() {
    all().forEach(Lane::close);
  }

  private Stream<Lane> all() {
    return Stream.concat(Stream.of(first), others.values().stream());
  }

  private Route route(Function<Lane, List<Route>> routes, int at) {
    return routes
        .apply(first)
        .get(at)
        .with(SOURCE, request -> answer(request, lane -> routes.apply(lane).get(at)));
  }

  /**
   * An unnamed lane can become another source's during a request. Its response, even an error, is
   * then discarded, and the request goes to the source's own lane or is refused.
   */
  private Answer answer(Request request, Function<Lane, Route> route) throws InterruptedException {
    var lane = lane(request);
    try {
      var answer = route.apply(lane).endpoint().answer(request);
      if (lane(request).equals(lane)) {
        return answer;
      }
    } catch (Refused e) {
      if (lane(request).equals(lane)) {
        throw e;
      }
    }
    return answer(request, route);
  }

  private Lane lane(Request request) {
    return Optional.ofNullable(request.query().get(SOURCE))
        .map(SourceRoutes::source)
        .map(this::lane)
        .orElse(first);
  }

  private Lane lane(SourceId source) {
    return findLane(source)
        .or(() -> {
          openOthers();
          return findLane(source).or(() -> unnamedLane(source));
        })
        .orElseThrow(() ->
            SourceRoutes.unknown(
                "source %s is not registered; add it with PUT /sources/%<s".formatted(source)));
  }

  private Optional<Lane> findLane(SourceId source) {
    return Optional.ofNullable(others.get(source.value()))
        .or(() ->
            Optional.of(first).filter(lane -> lane.origin().source().equals(Optional.of(source))));
  }

  /** Until the first lane has a name, it serves every source that has no lane at any replica. */
  private Optional<Lane> unnamedLane(SourceId source) {
    return Optional.of(first).filter(lane -> lane.origin().admits(source));
  }
}
