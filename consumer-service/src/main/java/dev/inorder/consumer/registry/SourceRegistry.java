package dev.inorder.consumer.registry;

import static dev.inorder.consumer.source.SourceRoutes.SOURCE;

import dev.inorder.consumer.continuity.KnownSourceStore;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.Sources;
import dev.inorder.consumer.upstream.Upstream;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.storage.Database;
import dev.inorder.storage.SqlFailure;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.Registration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The sources that this consumer serves. Each has a pipeline with a database of its own, so that
 * equal IDs of two producers never meet. The first pipeline serves requests without a source, and
 * the first source that names itself.
 */
public final class SourceRegistry<P extends SourceRegistry.Pipeline>
    implements FlowTypes, Sources, AutoCloseable {
  private final P first;
  private final SourceFaults faults;
  private final KnownSourceStore known;
  private final SubscriptionStore subscriptions;
  private final AdditionalSources<P> others;
  private volatile Set<SourceId> removed = Set.of();

  /** The parts of one source that the registry uses. The wiring implements it. */
  public interface Pipeline extends AutoCloseable {
    Database database();

    OriginStore origin();

    SqlFlowTypes types();

    QueueStore queue();

    /** Whether other processes can write to the database. */
    boolean isShared();

    /** Whether the pipeline belongs to no source and has never accepted an event. */
    boolean isUnused();

    /** Creates the routes. Their subscriptions exist only once the first pipeline does. */
    List<Route> routes(Subscriptions subscriptions);

    @Override
    void close();
  }

  /** Takes over the first pipeline. The function opens an additional one, given its key. */
  public SourceRegistry(
      P first, Function<String, P> opener, SubscriptionStore subscriptions, Logger log) {
    this.known = new KnownSourceStore(first.database());
    this.subscriptions = subscriptions;
    this.first = first;
    this.faults =
        new SourceFaults((source, cause) ->
            log.error("source {} is unusable and will be retried: {}", source, cause));
    this.others =
        new AdditionalSources<>(
            first,
            source -> remembered(source, opener.apply(source)),
            faults,
            cause -> log.warn("failed to bring the additional sources up to date", cause));
  }

  private void recordLoss(String source, QueueStore queue) {
    subscriptions.list().forEach(each -> queue.accounting(each).add(Miss.ofLostSource(source)));
  }

  private P remembered(String source, P pipeline) {
    try {
      known.remember(source, pipeline.database(), () -> recordLoss(source, pipeline.queue()));
      return pipeline;
    } catch (RuntimeException e) {
      pipeline.close();
      throw e;
    }
  }

  /** Opens the additional sources that already have a database, and the configured ones. */
  public void openAll(List<SourceId> sources, List<Upstream> upstreams) {
    // Read first, because another replica may add a source meanwhile.
    var expected = known.identities().keySet();
    others.discover();
    sources.forEach(source -> add(source, others::configure));
    for (var upstream : upstreams) {
      upstream
          .source()
          .ifPresentOrElse(
              source -> add(source, others::configure), () -> others.configure(upstream.name()));
    }
    expected.stream()
        .filter(source -> !others.has(source))
        .forEach(source -> known.forget(source, () -> recordLoss(source, first.queue())));
  }

  /**
   * Refuses the deliveries of sources that {@code CONSUMER_SOURCES} no longer lists. Without that
   * variable, the first source is permitted.
   */
  public void permitOnly(List<SourceId> listed, InstantSource clock) {
    var unlisted = new HashSet<>(new ListedSourceStore(first.database(), clock).declare(listed));
    if (listed.isEmpty() && !unlisted.isEmpty()) {
      first.origin().source().ifPresent(unlisted::remove);
    }
    removed = Set.copyOf(unlisted);
  }

  /**
   * Checks that a relay may deliver to a pipeline.
   *
   * @throws RequestRejected if its source was removed
   */
  void requirePermitted(P pipeline) {
    if (!removed.isEmpty()) {
      pipeline.origin().source().ifPresent(this::requirePermitted);
    }
  }

  private void requirePermitted(SourceId source) {
    if (removed.contains(source)) {
      throw SourceRoutes.unknown(
          "source %s was removed from CONSUMER_SOURCES; list it there again to accept its events"
              .formatted(source));
    }
  }

  /**
   * Takes the events of a source from now on.
   *
   * @throws RequestRejected if it was removed, or cannot get a database
   */
  public void add(SourceId source) {
    requirePermitted(source);
    try {
      add(source, others::open);
    } catch (DatabaseUnusable e) {
      throw SourceRoutes.unusable(source.value(), String.valueOf(e.getMessage()));
    }
  }

  private void add(SourceId source, Consumer<String> asAdditional) {
    if (others.has(source.value()) || (named(source).isEmpty() && !first.origin().settle(source))) {
      asAdditional.accept(source.value());
    }
  }

  /**
   * The pipeline that an upstream is read into.
   *
   * @throws RequestRejected if it cannot be opened
   */
  public P of(Upstream upstream) {
    return upstream.source().map(this::pipeline).orElseGet(() -> open(upstream.name()));
  }

  /** The key of another pipeline that has a producer's events. */
  public Optional<String> otherWith(SourceId source, P own) {
    return findPipeline(source)
        .filter(pipeline -> !pipeline.equals(own))
        .map(pipeline -> additionalSource(pipeline.queue()).orElse(source.value()));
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
  public Registration register(FlowType type) {
    return others.changeTypes(
        usable -> register(type, Stream.concat(Stream.of(first), usable.stream()).toList()));
  }

  private Registration register(FlowType type, List<P> pipelines) {
    return pipelines.stream()
        .map(pipeline -> pipeline.types().dryRun(type))
        .filter(outcome -> outcome.isRefused() || outcome.result() == Registration.Result.SUBSET)
        .max(Comparator.comparing(Registration::isRefused))
        .orElseGet(() ->
            pipelines.stream()
                .map(pipeline -> pipeline.types().register(type))
                .max(Comparator.comparing(Registration::isRefused))
                .orElseThrow());
  }

  public P first() {
    return first;
  }

  /** What {@code ?source=} calls the sources beside the first, usable or not. */
  List<String> additionalKeys() {
    return others.keys();
  }

  /** Notes that a request to a pipeline has failed in its database. */
  void failed(P pipeline, SqlFailure cause) {
    additionalSource(pipeline.queue())
        .ifPresent(source -> faults.report(source, SqlFailure.reason(cause)));
  }

  @Override
  public List<QueueStore> queues() {
    return all().<QueueStore>map(pipeline -> pipeline.queue()).toList();
  }

  @Override
  public List<QueueStore> discoverQueues() {
    // Only another process adds a source without this one knowing.
    if (first.isShared()) {
      others.discoverUnlessBusy();
    }
    return queues();
  }

  @Override
  public <T> Optional<T> attempt(QueueStore queue, Function<QueueStore, T> work) {
    return additionalSource(queue)
        .map(source -> faults.attempt(source, () -> work.apply(queue)))
        .orElseGet(() -> Optional.of(work.apply(queue)));
  }

  private Optional<String> additionalSource(QueueStore queue) {
    return others.bySource().entrySet().stream()
        .filter(pipeline -> pipeline.getValue().queue().equals(queue))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public Map<String, String> unusable() {
    return faults.current();
  }

  /** The usable sources, then the others. An unused first pipeline is listed only if alone. */
  public List<SourceRoutes.Listed> listed() {
    var usable =
        each(pipeline ->
                SourceRoutes.Listed.of(additionalSource(pipeline.queue()), pipeline.origin()))
            .skip(!additionalKeys().isEmpty() && first.isUnused() ? 1 : 0)
            .toList();
    var causes = unusable();
    return Stream.concat(
            usable.stream().filter(each -> each.key().filter(causes::containsKey).isEmpty()),
            causes.entrySet().stream()
                .map(each -> SourceRoutes.Listed.unusable(each.getKey(), each.getValue())))
        .toList();
  }

  /**
   * Only the first pipeline decides: a load balancer would otherwise cut off the usable ones too.
   */
  public Optional<String> fault() {
    Map<String, CompletableFuture<Optional<String>>> checks = new HashMap<>();
    others
        .bySource()
        .forEach((source, pipeline) ->
            checks.put(
                source,
                CompletableFuture.supplyAsync(
                    pipeline.database()::fault, Thread::startVirtualThread)));
    var fault = first.database().fault();
    if (fault.isEmpty()) {
      checks.forEach(
          (source, check) -> check.join().ifPresent(cause -> faults.report(source, cause)));
    }
    return fault;
  }

  @Override
  public void close() {
    others.close();
    first.close();
  }

  public Stream<P> all() {
    return Stream.concat(Stream.of(first), others.bySource().values().stream());
  }

  /**
   * The results of the first pipeline, whose failure is thrown, and of the others that have one.
   */
  public <T> Stream<T> each(Function<P, T> work) {
    return all()
        .flatMap(pipeline -> attempt(pipeline.queue(), ignored -> work.apply(pipeline)).stream());
  }

  /** The pipeline that a request's parameter names. */
  P pipeline(Request request) {
    var key = request.query().get(SOURCE);
    if (key == null) {
      return first;
    }
    return SourceId.parse(key).map(this::pipeline).orElseGet(() -> open(key));
  }

  /** The pipeline of a name, which another replica may have added. */
  private P open(String name) {
    if (!others.has(name) && ServiceName.isValid(name)) {
      others.discover();
    }
    if (!others.has(name)) {
      var names = others.bySource().keySet().stream().filter(AdditionalSources::isNamed).toList();
      throw Request.invalid(
          SOURCE,
          SourceId.RULE
              + (names.isEmpty() ? "" : ", or one of the upstreams " + String.join(", ", names)));
    }
    return Optional.ofNullable(others.bySource().get(name)).orElseThrow(() -> unusable(name));
  }

  private RequestRejected unusable(String source) {
    return SourceRoutes.unusable(source, unusable().getOrDefault(source, "see the log"));
  }

  private P pipeline(SourceId source) {
    return findPipeline(source).orElseGet(() -> discover(source));
  }

  private P discover(SourceId source) {
    others.discover();
    if (others.has(source.value()) && !others.bySource().containsKey(source.value())) {
      throw unusable(source.value());
    }
    // Until the first pipeline has a name, it serves every source that has no pipeline at any
    // replica.
    return findPipeline(source)
        .or(() -> Optional.of(first).filter(pipeline -> pipeline.origin().admits(source)))
        .orElseThrow(() ->
            SourceRoutes.unknown(
                "source %s is not registered; add it with PUT /sources/%<s".formatted(source)));
  }

  private Optional<P> findPipeline(SourceId source) {
    return Optional.ofNullable(others.bySource().get(source.value()))
        .or(() ->
            Optional.of(first)
                .filter(pipeline -> pipeline.origin().source().equals(Optional.of(source))))
        .or(() -> named(source));
  }

  /** The named pipeline that is pinned to a producer. */
  private Optional<P> named(SourceId source) {
    return others.bySource().entrySet().stream()
        .filter(each -> AdditionalSources.isNamed(each.getKey()))
        .filter(each ->
            faults
                .attempt(each.getKey(), each.getValue().origin()::source)
                .equals(Optional.of(Optional.of(source))))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
