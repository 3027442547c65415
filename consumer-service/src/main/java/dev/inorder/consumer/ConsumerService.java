package dev.inorder.consumer;

import static java.util.stream.Collectors.toSet;

import dev.inorder.consumer.ConsumerTelemetry.ConsumerGauges;
import dev.inorder.consumer.inbox.SignedRoutes;
import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.registry.SourceRegistry;
import dev.inorder.consumer.registry.SourceRouting;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.consumer.subscription.AccountingRoutes;
import dev.inorder.consumer.subscription.FailureRoutes;
import dev.inorder.consumer.subscription.ReplicaHeartbeat;
import dev.inorder.consumer.subscription.SubscriptionFile;
import dev.inorder.consumer.subscription.SubscriptionRoutes;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.consumer.subscription.TopicRoutes;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.kafka.KafkaDestination;
import dev.inorder.consumer.subscription.queue.SubscriptionEvent;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners;
import dev.inorder.consumer.subscription.sender.DestinationClient;
import dev.inorder.consumer.subscription.sender.RateLimit;
import dev.inorder.consumer.subscription.sender.Senders;
import dev.inorder.consumer.subscription.topic.TopicStore;
import dev.inorder.consumer.subscription.topic.Topics;
import dev.inorder.consumer.subscription.webhook.WebhookDestination;
import dev.inorder.consumer.subscription.webhook.WebhookTargets;
import dev.inorder.consumer.upstream.HttpOwnFeed;
import dev.inorder.consumer.upstream.Upstream;
import dev.inorder.event.Event;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.flowtypes.FlowTypeRoutes;
import dev.inorder.flowtypes.retention.DeletionStore;
import dev.inorder.flowtypes.retention.DeletionTelemetry;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.http.server.HttpServer.Listening;
import dev.inorder.kit.operations.ApiRoutes;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.storage.service.DatabaseGauges;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The wiring of the consumer: a pipeline for each source, and what they share. */
public final class ConsumerService implements AutoCloseable {
  /** Workers may listen to it (postgresql.md). */
  private static final String CHANNEL = "inorder_inbox";

  private final SourceRegistry<SourcePipeline> pipelines;
  private final SubscriptionRunners runners;
  private final UpstreamWiring upstreams;
  private final HttpServer server;
  private final Subscriptions subscriptions;
  private final Optional<ReplicaHeartbeat> heartbeat;
  private final SourceRequirement requirement;

  /**
   * What the process that hosts a service decides.
   *
   * @param workers wakes a subscription's worker in this process, and says whether there is one
   */
  public record Hosting(Listening listening, Predicate<String> workers) {
    /** The hosting of a process that runs no application. */
    public static final Hosting ALONE = new Hosting(Listening.AT_ONCE, ignored -> false);
  }

  private ConsumerService(
      Subscriptions subscriptions,
      SourceRegistry<SourcePipeline> pipelines,
      SubscriptionRunners runners,
      UpstreamWiring upstreams,
      HttpServer server,
      Optional<ReplicaHeartbeat> heartbeat,
      SourceRequirement requirement) {
    this.requirement = requirement;
    this.upstreams = upstreams;
    this.runners = runners;
    this.pipelines = pipelines;
    this.server = server;
    this.subscriptions = subscriptions;
    this.heartbeat = heartbeat;
  }

  /**
   * Starts to serve.
   *
   * @param kit told of what happens to the database and of every request
   * @throws dev.inorder.kit.database.DatabaseUnusable if a database cannot be served
   * @throws HttpServer.CannotListen if something else listens on the port
   */
  public static ConsumerService start(
      ConsumerSettings settings, InstantSource clock, KitTelemetry kit) {
    return start(
        settings,
        clock,
        kit,
        Hosting.ALONE,
        (reader, body) -> {
          throw new IllegalStateException("only a node can read an upstream without a URL");
        });
  }

  /** Starts the consumer of a node, which can read its own producer. */
  public static ConsumerService start(
      ConsumerSettings settings,
      InstantSource clock,
      KitTelemetry kit,
      Hosting hosting,
      HttpOwnFeed own) {
    var runners = new SubscriptionRunners();
    var shared =
        new SourcePipeline.Shared(
            settings,
            clock,
            kit,
            new ConsumerTelemetry(kit),
            runners,
            new DeletionTelemetry(kit, "consumer"),
            new CompletableFuture<>());
    var first = SourcePipeline.open(settings.database(), shared);
    var store = new SubscriptionStore(first.database(), clock);
    var pipelines = new SourceRegistry<>(first, first::openBeside, store, kit.log());
    var topics =
        new Topics(
            new TopicStore(first.database(), clock), KafkaDestination.cluster(settings.kafka()));
    Optional<ReplicaHeartbeat> heartbeat = Optional.empty();
    try {
      pipelines.openAll(settings.sources(), settings.upstreams().all());
      pipelines.permitOnly(settings.sources(), clock);
      var requirement = new SourceRequirement(settings, pipelines, store);
      requirement.record(hosting);
      requirement.fault().ifPresent(kit.log()::error);
      FlowFiles.register(settings.flowTypes(), pipelines, kit.log()::warn);
      var subscriptions =
          new Subscriptions(
              store,
              pipelines,
              first.engine.policy(),
              topics,
              () -> pipelines.each(each -> each.types().list()).flatMap(List::stream).toList(),
              first.engine::activityOf,
              runners::changed);
      startSubscriptions(pipelines, subscriptions, shared, hosting.workers());
      if (first.isShared()) {
        heartbeat =
            Optional.of(new ReplicaHeartbeat(subscriptions, settings.subscriptions(), kit.log()));
      }
      shared.subscriptions().complete(subscriptions);
      registerGauges(pipelines, shared);
      var upstreams = new UpstreamWiring(pipelines, subscriptions, shared);

      var server =
          HttpServer.start(
              settings.entrance(),
              () -> routes(requirement, upstreams, shared),
              kit::on,
              hosting.listening());
      upstreams.start(server.port(), own);
      return new ConsumerService(
          subscriptions, pipelines, runners, upstreams, server, heartbeat, requirement);
    } catch (RuntimeException e) {
      runners.close();
      topics.close();
      heartbeat.ifPresent(ReplicaHeartbeat::close);
      pipelines.close();
      throw e;
    }
  }

  private static List<Route> routes(
      SourceRequirement requirement, UpstreamWiring upstreams, SourcePipeline.Shared shared) {
    var pipelines = requirement.pipelines();
    var subscriptions = shared.subscriptions().join();
    var routing = new SourceRouting<>(pipelines);
    return Route.join(
            routing.routes(subscriptions),
            new SubscriptionRoutes(subscriptions).routes(),
            new AccountingRoutes(subscriptions).routes(),
            new FailureRoutes(subscriptions).routes(),
            new TopicRoutes(subscriptions).routes(),
            routing.typeRoutes(),
            upstreams.routes(),
            new SourceRoutes(pipelines::listed, pipelines::add).routes(),
            new ApiRoutes(ConsumerService.class, Event.class, FlowTypeRoutes.class).routes(),
            new OperationsRoutes(
                    shared.kit().registry(),
                    () -> pipelines.fault().or(requirement::fault),
                    () -> healthDetails(pipelines, upstreams))
                .routes())
        .stream()
        .map(requirement::protect)
        .map(new SignedRoutes(shared.settings().secrets(), shared.clock())::protect)
        .toList();
  }

  private static void registerGauges(
      SourceRegistry<SourcePipeline> pipelines, SourcePipeline.Shared shared) {
    shared
        .deletions()
        .show(() -> pipelines.all().map(each -> each.deleting).toList(), shared.clock())
        .show(
            "inorder.flows.started.at.base",
            "Flows that began with a base in place of deleted events",
            all -> all.stream().mapToLong(DeletionStore.Totals::startedAtBase).sum());
    var gauges = new ConsumerGauges(shared.kit().registry(), shared.clock());
    gauges.showWarnings(time -> pipelines.each(each -> each.overview.warningsSince(time)).toList());
    gauges.show(
        () ->
            pipelines.each(each -> each.overview.totals()).reduce(InboxTotals::plus).orElseThrow(),
        () -> pipelines.unusable().size());
    DatabaseGauges.register(
        shared.kit(), () -> pipelines.all().map(SourcePipeline::database).toList());
  }

  private static Map<String, Integer> healthDetails(
      SourceRegistry<SourcePipeline> pipelines, UpstreamWiring upstreams) {
    Map<String, Integer> details = new TreeMap<>(upstreams.details());
    details.put("unusable_sources", pipelines.unusable().size());
    details.values().removeIf(count -> count == 0);
    return details;
  }

  private static void startSubscriptions(
      SourceRegistry<SourcePipeline> pipelines,
      Subscriptions subscriptions,
      SourcePipeline.Shared shared,
      Predicate<String> workers) {
    var engine = pipelines.first().engine;
    var runners = shared.runners();
    var topics = subscriptions.topics();
    SubscriptionFile.declare(
        shared.settings().subscriptions(),
        shared.settings().subscriptionsOrigin(),
        subscriptions,
        shared.kit().log());
    var telemetry = new SubscriptionTelemetry(shared.kit(), shared.clock(), subscriptions);
    var senders =
        new Senders(
            (each, limit) -> client(each, limit, topics, shared),
            shared.clock(),
            shared.kit().tracing(),
            telemetry::on);
    topics.watch(
        telemetry::topicChanged, cause -> telemetry.on(new SubscriptionEvent.LoopFailed(cause)));
    Consumer<SubscriptionEvent> events =
        event -> {
          if (event instanceof SubscriptionEvent.Loaded(var all)) {
            topics.follow(all);
          }
          telemetry.on(event);
        };
    runners.start(
        new SubscriptionRunner.Context(
            subscriptions.store(),
            engine.leases(),
            pipelines,
            senders::senderFor,
            events,
            runners::changed),
        name -> {
          if (!workers.test(name)) {
            engine.database().announce(CHANNEL, name);
          }
        });
  }

  private static DestinationClient client(
      Subscription subscription, RateLimit limit, Topics topics, SourcePipeline.Shared shared) {
    var settings = shared.settings();
    var targets = new WebhookTargets(settings.webhookHosts(), settings.subscriptions());
    return switch (subscription.definition().destination().orElseThrow()) {
      case Definition.Webhook ignored ->
          new WebhookDestination(subscription, targets, limit, shared.clock());
      case Definition.Kafka ignored -> KafkaDestination.of(settings.kafka(), subscription, topics);
    };
  }

  /** Why it is not ready, if it is not. */
  public Optional<String> fault() {
    return pipelines.fault().or(requirement::fault);
  }

  /** Why fetching fails, for each upstream where it does. */
  public Map<Upstream, String> failingUpstreams() {
    return upstreams.failures();
  }

  public Set<String> pausedSubscriptions() {
    return subscriptions.store().list().stream()
        .filter(each -> each.pause().isPresent())
        .map(Subscription::name)
        .collect(toSet());
  }

  int waitingPolls() {
    return pipelines.all().mapToInt(each -> each.feed.waiting()).sum();
  }

  public int port() {
    return server.port();
  }

  public List<Route> routes() {
    return server.routes();
  }

  @Override
  public void close() {
    upstreams.close();
    // Long polls end first, so that they do not delay the stop.
    pipelines.all().forEach(each -> each.feed.close());
    server.close();
    runners.close();
    subscriptions.topics().close();
    heartbeat.ifPresent(ReplicaHeartbeat::close);
    pipelines.close();
  }
}
