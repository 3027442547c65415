package dev.inorder.consumer;

import dev.inorder.consumer.continuity.InstanceStore;
import dev.inorder.consumer.registry.SourceRegistry;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.consumer.upstream.FeedPuller;
import dev.inorder.consumer.upstream.HttpFeed;
import dev.inorder.consumer.upstream.HttpOwnFeed;
import dev.inorder.consumer.upstream.LeaseStore;
import dev.inorder.consumer.upstream.ReplicaStore;
import dev.inorder.consumer.upstream.StoredPage;
import dev.inorder.consumer.upstream.Upstream;
import dev.inorder.consumer.upstream.UpstreamEvent;
import dev.inorder.consumer.upstream.UpstreamRoutes;
import dev.inorder.consumer.upstream.UpstreamStore;
import dev.inorder.event.SourceId;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.CodePath;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.kit.operations.Tally;
import dev.inorder.kit.service.Memo;
import dev.inorder.peer.PeerFailed;
import dev.inorder.storage.service.Storage;
import dev.inorder.types.FlowTypes;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** The wiring of the upstreams: a puller for each, with its log lines and metrics. */
final class UpstreamWiring implements AutoCloseable {
  /**
   * A node's own events gather for so long if no subscription has their types, because a page costs
   * far more than an event.
   */
  private static final Duration OWN_EVENTS_LINGER = Duration.ofMillis(80);

  private static final int SMALL_PAGE = 100;

  private final SourceRegistry<SourcePipeline> pipelines;
  private final Subscriptions subscriptions;
  private final SourcePipeline.Shared shared;
  private final List<FeedPuller> pullers = new CopyOnWriteArrayList<>();

  UpstreamWiring(
      SourceRegistry<SourcePipeline> pipelines,
      Subscriptions subscriptions,
      SourcePipeline.Shared shared) {
    this.pipelines = pipelines;
    this.subscriptions = subscriptions;
    this.shared = shared;
  }

  List<Route> routes() {
    return new UpstreamRoutes(shared.settings().upstreams().reader(), () -> pullers).routes();
  }

  /** Starts to read, once it is known where the consumer listens. */
  void start(int port, HttpOwnFeed own) {
    var settings = shared.settings();
    for (var upstream : settings.upstreams().all()) {
      var pages =
          new Tally<>(
              shared.kit().registry(),
              "inorder.upstream.pages",
              "path",
              CodePath.class,
              Tags.of("source", upstream.name()));
      var caller =
          new HttpFeed.Caller(
              settings.upstreams().reader().orElseThrow(),
              upstream,
              port,
              settings.entrance().tls().isPresent());
      var targets =
          new Memo<SourcePipeline, FeedPuller.Target>(
              pipeline -> target(pipeline, upstream, pages));
      var puller =
          new FeedPuller(
              upstream,
              new HttpFeed(caller, own),
              () -> targets.apply(pipelines.of(upstream)),
              shared.clock(),
              event -> log(upstream.name(), event));
      pullers.add(puller);
      show(puller);
    }
  }

  /** What whoever asks for readiness should know, though the consumer is ready. */
  Map<String, Integer> details() {
    // A source that hangs is reported as unusable, and must not hide the other details.
    var statuses =
        pullers.stream()
            .filter(puller -> !pipelines.unusable().containsKey(puller.upstream().name()))
            .map(FeedPuller::status)
            .toList();
    return Map.of(
        "failing_upstreams",
        (int) statuses.stream().filter(status -> status.contact().failure().isPresent()).count(),
        "parked_flows",
        (int) statuses.stream().mapToLong(LeaseStore.Status::parkedFlows).sum());
  }

  /** Why fetching fails, for each upstream where it does. */
  Map<Upstream, String> failures() {
    Map<Upstream, String> failures = new HashMap<>();
    for (var puller : pullers) {
      puller
          .status()
          .contact()
          .failure()
          .ifPresent(failure -> failures.put(puller.upstream(), failure.message()));
    }
    return failures;
  }

  @Override
  public void close() {
    pullers.forEach(FeedPuller::stop);
    pullers.forEach(FeedPuller::close);
  }

  private FeedPuller.Target target(
      SourcePipeline pipeline, Upstream upstream, Tally<CodePath> pages) {
    var engine = pipeline.engine;
    var location =
        engine.storage() instanceof Storage.LocalFile(var path)
            ? path.toAbsolutePath().toString()
            : engine.storage().describe();
    return new PipelineTarget(
        pipelines,
        pipeline,
        pipeline.upstreamInbox(subscriptions),
        new ReplicaStore(
            engine.database(),
            pipeline.isShared(),
            new InstanceStore(
                engine.database(),
                engine.id(),
                pipeline.bookmarks(),
                location,
                pipeline.isShared()),
            upstream.types()),
        () ->
            upstream.remote().isEmpty() && pipeline.isShared() && !hasSubscriber(pipeline.types()),
        pages);
  }

  private boolean hasSubscriber(FlowTypes types) {
    return subscriptions.store().definitions().subscriptions().stream()
        .flatMap(each -> each.definition().kinds().stream())
        .anyMatch(
            kind -> kind.equals("*") || types.findCached(kind.split("[.]", 2)[0]).isPresent());
  }

  private record PipelineTarget(
      SourceRegistry<SourcePipeline> all,
      SourcePipeline own,
      UpstreamStore inbox,
      ReplicaStore replica,
      BooleanSupplier mayLinger,
      Tally<CodePath> pages)
      implements FeedPuller.Target {
    @Override
    public FlowTypes types() {
      return own.types();
    }

    @Override
    public void requireOnly(SourceId source) {
      all.otherWith(source, own)
          .ifPresent(key -> {
            throw new PeerFailed(
                ("this consumer already has the producer's events as the source %s, and would handle them twice. Use %<s as"
                        + " the upstream's key, and delete this reader at the producer")
                    .formatted(key));
          });
    }

    @Override
    public void apply(StoredPage kept) throws InterruptedException {
      if (!kept.outcomes().isEmpty()) {
        pages.count(kept.applied().isPresent() ? CodePath.FAST : CodePath.GENERAL);
      }
      own.fetched(kept);
      if (!kept.outcomes().isEmpty()
          && kept.outcomes().size() < SMALL_PAGE
          && mayLinger.getAsBoolean()) {
        Thread.sleep(OWN_EVENTS_LINGER);
      }
    }
  }

  private void show(FeedPuller puller) {
    var tags = Tags.of("source", puller.upstream().name());
    new Gauges<>(shared.kit().registry(), puller::status)
        .show(
            "inorder.upstream.failing",
            "1 if the last fetch from the upstream failed",
            tags,
            status -> status.contact().failure().isPresent() ? 1 : 0)
        .show(
            "inorder.upstream.lag",
            "Events that the upstream had left at the last fetch",
            tags,
            status -> status.contact().lag())
        .show(
            "inorder.flows.parked",
            "Flows whose next event the inbox cannot take from the upstream",
            tags,
            LeaseStore.Status::parkedFlows);
  }

  private void log(String name, UpstreamEvent event) {
    var log = shared.kit().log();
    switch (event) {
      case UpstreamEvent.Connected ignored -> log.info("reading upstream {}", name);
      case UpstreamEvent.Failing(var message) -> {
        log.warn("cannot read upstream {}; will retry: {}", name, message);
        // The probe lists the source as unusable if its database is the cause.
        pipelines.fault();
      }
      case UpstreamEvent.Rereading ignored ->
          log.warn(
              "reading upstream {} again from an earlier point, because its types were widened, it was restored, or the erasures of a dropped type are needed",
              name);
      case UpstreamEvent.TypeUnknown(var type) ->
          log.warn("upstream {} has no flow type {}; check the spelling in its types", name, type);
      case UpstreamEvent.FlowParked(var flow) ->
          LogMembers.of(log.atWarn(), flow.flow().value())
              .log(
                  "flow {} of upstream {} is parked at seq {}: {}. {}",
                  flow.flow(),
                  name,
                  flow.seq(),
                  flow.reason().word(),
                  flow.detail());
      case UpstreamEvent.DefinitionRefused(var type, var detail) ->
          log.error(
              "cannot use the definition of {} from upstream {}, so its events may be blocked: {}",
              type,
              name,
              detail);
    }
  }
}
