package dev.inorder.consumer;

import static dev.inorder.consumer.source.SourceRoutes.SOURCE;

import dev.inorder.consumer.inspect.Overview.Totals;
import dev.inorder.consumer.progress.ChangeFeed;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.consumer.subscription.queue.SourceQueue;
import dev.inorder.consumer.subscription.queue.Sources;
import dev.inorder.consumer.upstream.Upstream;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.retention.Deleting;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.http.Refused;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.storage.Database;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.service.Storage;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.Registration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The sources whose events are taken. Each has a pipeline with a database of its own, so that equal
 * ids of two producers never meet. The first pipeline is that of whoever names no source, and of
 * the first that names itself.
 */
final class SourcePipelines implements FlowTypes, Sources, AutoCloseable {
  private final SourcePipeline first;
  private final SourceFaults faults;
  private final AdditionalSources others;

  private SourcePipelines(Storage storage, SourcePipeline.Shared shared) {
    var log = shared.kit().log();
    this.first = SourcePipeline.open(storage, shared);
    this.faults =
        new SourceFaults((source, cause) ->
            log.error("source {} is unusable and will be retried: {}", source, cause));
    this.others =
        new AdditionalSources(
            first,
            place -> SourcePipeline.open(place, shared),
            faults,
            cause -> log.warn("failed to bring the additional sources up to date", cause));
  }

  /** Opens the first database, and those beside it that other sources have or the settings name. */
  static SourcePipelines open(SourcePipeline.Shared shared) {
    var pipelines = new SourcePipelines(shared.settings().database(), shared);
    try {
      pipelines.others.discover();
      shared
          .settings()
          .sources()
          .forEach(source -> pipelines.add(source, pipelines.others::configure));
      for (var upstream : shared.settings().upstreams().all()) {
        upstream
            .source()
            .ifPresentOrElse(
                source -> pipelines.add(source, pipelines.others::configure),
                () -> pipelines.others.configure(upstream.name()));
      }
      return pipelines;
    } catch (RuntimeException e) {
      pipelines.close();
      throw e;
    }
  }

  /**
   * Takes the events of a source from now on.
   *
   * @throws Refused if it cannot get a database
   */
  void add(SourceId source) {
    try {
      add(source, others::open);
    } catch (DatabaseUnusable e) {
      throw SourceRoutes.unusable(source.value(), String.valueOf(e.getMessage()));
    }
  }

  private void add(SourceId source, Consumer<String> asAdditional) {
    if (others.has(source.value()) || (named(source).isEmpty() && !first.origin.settle(source))) {
      asAdditional.accept(source.value());
    }
  }

  /**
   * The pipeline that an upstream is read into.
   *
   * @throws Refused if it cannot be opened
   */
  SourcePipeline of(Upstream upstream) {
    return upstream.source().map(this::pipeline).orElseGet(() -> open(upstream.name()));
  }

  /** The key of another pipeline that has a producer's events. */
  Optional<String> otherWith(SourceId source, SourcePipeline own) {
    return findPipeline(source)
        .filter(pipeline -> !pipeline.equals(own))
        .map(pipeline -> additionalSource(pipeline.queue).orElse(source.value()));
  }

  @Override
  public Optional<FlowType> find(String name) {
    return first.types.find(name);
  }

  @Override
  public List<FlowType> list() {
    return first.types.list();
  }

  /** Registers a definition for all sources, unless the events of any of them forbid the change. */
  @Override
  public Registration register(FlowType type) {
    return others.changeTypes(
        usable -> register(type, Stream.concat(Stream.of(first), usable.stream()).toList()));
  }

  private static Registration register(FlowType type, List<SourcePipeline> pipelines) {
    return pipelines.stream()
        .map(pipeline -> pipeline.types.dryRun(type))
        .filter(outcome -> outcome.isRefused() || outcome.result() == Registration.Result.SUBSET)
        .max(Comparator.comparing(Registration::isRefused))
        .orElseGet(() ->
            pipelines.stream()
                .map(pipeline -> pipeline.types.register(type))
                .max(Comparator.comparing(Registration::isRefused))
                .orElseThrow());
  }

  SourcePipeline first() {
    return first;
  }

  /** What {@code ?source=} calls the sources beside the first, usable or not. */
  List<String> additionalKeys() {
    return others.keys();
  }

  /** Notes that a request to a pipeline has failed in its database. */
  void failed(SourcePipeline pipeline, SqlFailure cause) {
    additionalSource(pipeline.queue)
        .ifPresent(source -> faults.report(source, SqlFailure.reason(cause)));
  }

  /** The one that holds what all sources share. */
  ConsumerEngine firstEngine() {
    return first.engine;
  }

  @Override
  public List<SourceQueue> queues() {
    return all().<SourceQueue>map(pipeline -> pipeline.queue).toList();
  }

  @Override
  public List<SourceQueue> discoverQueues() {
    // Only another process adds a source without this one knowing.
    first.engine.activity().ifPresent(ignored -> others.discoverUnlessBusy());
    return queues();
  }

  @Override
  public <T> Optional<T> attempt(SourceQueue queue, Function<SourceQueue, T> work) {
    return additionalSource(queue)
        .map(source -> faults.attempt(source, () -> work.apply(queue)))
        .orElseGet(() -> Optional.of(work.apply(queue)));
  }

  private Optional<String> additionalSource(SourceQueue queue) {
    return others.bySource().entrySet().stream()
        .filter(pipeline -> pipeline.getValue().queue.equals(queue))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public Map<String, String> unusable() {
    return faults.current();
  }

  /** The usable sources, then the others. An unused first pipeline is listed only if alone. */
  List<SourceRoutes.Listed> listed() {
    var usable =
        each(pipeline -> SourceRoutes.Listed.of(additionalSource(pipeline.queue), pipeline.origin))
            .skip(!additionalKeys().isEmpty() && first.isUnused() ? 1 : 0)
            .toList();
    var causes = unusable();
    return Stream.concat(
            usable.stream().filter(each -> each.key().filter(causes::containsKey).isEmpty()),
            causes.entrySet().stream()
                .map(each -> SourceRoutes.Listed.unusable(each.getKey(), each.getValue())))
        .toList();
  }

  List<Deleting> deleting() {
    return all().map(pipeline -> pipeline.deleting).toList();
  }

  List<Database> databases() {
    return all().map(pipeline -> pipeline.engine.database()).toList();
  }

  /** Of all usable pipelines together. */
  Totals totals() {
    return each(pipeline -> pipeline.overview.totals()).reduce(Totals::plus).orElseThrow();
  }

  /**
   * Only the first pipeline decides: a load balancer would otherwise cut off the usable ones too.
   */
  Optional<String> fault() {
    Map<String, CompletableFuture<Optional<String>>> checks = new HashMap<>();
    others
        .bySource()
        .forEach((source, pipeline) ->
            checks.put(
                source,
                CompletableFuture.supplyAsync(
                    pipeline.engine.database()::fault, Thread::startVirtualThread)));
    var fault = first.engine.database().fault();
    if (fault.isEmpty()) {
      checks.forEach(
          (source, check) -> check.join().ifPresent(cause -> faults.report(source, cause)));
    }
    return fault;
  }

  /** Lets those go who wait for something to happen. */
  void release() {
    all().map(pipeline -> pipeline.feed).forEach(ChangeFeed::close);
  }

  @Override
  public void close() {
    others.close();
    first.close();
  }

  private Stream<SourcePipeline> all() {
    return Stream.concat(Stream.of(first), others.bySource().values().stream());
  }

  /**
   * The results of the first pipeline, whose failure is thrown, and of the others that have one.
   */
  private <T> Stream<T> each(Function<SourcePipeline, T> work) {
    return all()
        .flatMap(pipeline -> attempt(pipeline.queue, ignored -> work.apply(pipeline)).stream());
  }

  /** The pipeline that a request's parameter names. */
  SourcePipeline pipeline(Request request) {
    var key = request.query().get(SOURCE);
    if (key == null) {
      return first;
    }
    return SourceId.parse(key).map(this::pipeline).orElseGet(() -> open(key));
  }

  /** The pipeline of a name, which another replica may have added. */
  private SourcePipeline open(String name) {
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

  private Refused unusable(String source) {
    return SourceRoutes.unusable(source, unusable().getOrDefault(source, "see the log"));
  }

  private SourcePipeline pipeline(SourceId source) {
    return findPipeline(source).orElseGet(() -> discover(source));
  }

  private SourcePipeline discover(SourceId source) {
    others.discover();
    if (others.has(source.value()) && !others.bySource().containsKey(source.value())) {
      throw unusable(source.value());
    }
    // Until the first pipeline has a name, it serves every source that has no pipeline at any
    // replica.
    return findPipeline(source)
        .or(() -> Optional.of(first).filter(pipeline -> pipeline.origin.admits(source)))
        .orElseThrow(() ->
            SourceRoutes.unknown(
                "source %s is not registered; add it with PUT /sources/%<s".formatted(source)));
  }

  private Optional<SourcePipeline> findPipeline(SourceId source) {
    return Optional.ofNullable(others.bySource().get(source.value()))
        .or(() ->
            Optional.of(first)
                .filter(pipeline -> pipeline.origin.source().equals(Optional.of(source))))
        .or(() -> named(source));
  }

  /** The named pipeline that is pinned to a producer. */
  private Optional<SourcePipeline> named(SourceId source) {
    return others.bySource().entrySet().stream()
        .filter(each -> AdditionalSources.isNamed(each.getKey()))
        .filter(each ->
            faults
                .attempt(each.getKey(), each.getValue().origin::source)
                .equals(Optional.of(Optional.of(source))))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
