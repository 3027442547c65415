package dev.inorder.consumer.subscription;

import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.subscription.activity.Activity;
import dev.inorder.consumer.subscription.definition.Backfills;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Handover;
import dev.inorder.consumer.subscription.definition.InvalidSubscription;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.definition.SubscriptionStore.Result;
import dev.inorder.consumer.subscription.definition.WebhookHosts;
import dev.inorder.consumer.subscription.definition.WorkerRoleStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.RunningEvent;
import dev.inorder.consumer.subscription.queue.Sources;
import dev.inorder.consumer.subscription.topic.Topics;
import dev.inorder.event.Signature;
import dev.inorder.types.FlowType;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * What users and operators can do with subscriptions, across all sources.
 *
 * @param types the flow types of all usable sources
 * @param activity finds what may still handle events of a paused subscription
 * @param changed run after each committed change
 */
public record Subscriptions(
    SubscriptionStore store,
    Sources sources,
    Policy policy,
    Topics topics,
    Supplier<List<FlowType>> types,
    Function<Subscription, List<Activity>> activity,
    Runnable changed) {
  private static final RandomGenerator IDS = new SecureRandom();

  /**
   * Which definitions this consumer accepts.
   *
   * @param sqlWorkers empty unless its database offers {@code take}
   */
  public record Policy(
      WebhookHosts hosts, boolean hasBrokers, Optional<WorkerRoleStore> sqlWorkers) {}

  public List<Subscription> list() {
    return store.list();
  }

  public Optional<Subscription> find(String name) {
    return store.find(name);
  }

  /** Of all usable sources together. */
  public Backlog backlog(Subscription subscription) {
    return eachSource(queue -> queue.backlog(subscription)).stream()
        .reduce(Backlog.NONE, Backlog::plus);
  }

  /** The events whose handlers are running, in all usable sources. */
  List<RunningEvent> running(Subscription subscription) {
    return eachSource(queue -> queue.running(subscription, Optional.empty())).stream()
        .flatMap(List::stream)
        .toList();
  }

  /** The skipped events of all usable sources. */
  long skipped(Subscription subscription) {
    return sumOfOpenSources(queue -> queue.accounting(subscription).skipped(Optional.empty()));
  }

  /** The sources that {@link #backlog} has to leave out. */
  public Set<String> unusableSources() {
    return sources.unusable().keySet();
  }

  /**
   * Creates or updates a subscription that was requested over HTTP.
   *
   * @throws InvalidSubscription if it is refused
   */
  public Result put(Definition definition) {
    var url = definition.webhook().map(Definition.Webhook::url);
    if (url.isPresent() && !policy.hosts.allows(url.get())) {
      throw new InvalidSubscription(
          definition.name(), "/webhook/url", policy.hosts.refusal(url.get()));
    }
    policy.sqlWorkers.ifPresent(roles -> roles.requireExisting(definition));
    var whole =
        stored(definition).map(old -> definition.withKeysOf(old.definition())).orElse(definition);
    return put(List.of(created(whole, false))).getFirst();
  }

  /**
   * Creates or updates the subscriptions of the file, or none of them. Their roles are granted the
   * functions, which a request over HTTP must not be able to do.
   *
   * @throws InvalidSubscription if one is refused
   */
  void declare(List<Definition> definitions) {
    policy.sqlWorkers.ifPresent(roles -> {
      definitions.forEach(roles::requireExisting);
      definitions.forEach(each -> roles.allow(each.roles()));
    });
    put(Handover.ordered(definitions).stream().map(each -> created(each, true)).toList());
  }

  public boolean delete(Subscription subscription) {
    return announce(store.delete(subscription));
  }

  public boolean pause(Subscription subscription, Signature by) {
    return announce(store.pause(subscription, by));
  }

  public boolean resume(Subscription subscription, Signature by) {
    return announce(store.resume(subscription, by));
  }

  /** Notes that a producer is about to resend what a source's database has lost. */
  public void refillBegins(QueueStore queue) {
    list().forEach(queue::beginRefill);
    changed.run();
  }

  /** Passes on the result of a committed change, once the background work knows of it. */
  public <T> T announce(T result) {
    changed.run();
    return result;
  }

  private List<Result> put(List<Subscription> subscriptions) {
    List<Subscription> redirected = new ArrayList<>();
    List<Subscription> withOtherKinds = new ArrayList<>();
    List<SubscriptionStore.Wanted> all = new ArrayList<>();
    for (var wanted : subscriptions) {
      var stored = stored(wanted.definition());
      all.add(new SubscriptionStore.Wanted(wanted, admitKinds(wanted.definition(), stored)));
      stored
          .filter(old -> old.definition().hasOtherEndpointThan(wanted.definition()))
          .ifPresent(redirected::add);
      stored
          .filter(old -> !old.definition().kinds().equals(wanted.definition().kinds()))
          .ifPresent(withOtherKinds::add);
    }
    withOtherKinds.forEach(this::recordKinds);
    var results = store.put(all, this::check);
    try {
      // Only a subscription that was just created is stored under the ID that it came with.
      Stream.concat(withOtherKinds.stream(), subscriptions.stream())
          .forEach(each -> store.find(each.id()).ifPresent(this::recordKinds));
      redirected.forEach(this::forgetFailures);
    } finally {
      changed.run();
    }
    return results;
  }

  /** Checks the kinds that a definition adds, and returns those that get stored events. */
  private Backfills admitKinds(Definition wanted, Optional<Subscription> old) {
    var added =
        wanted.kinds().stream()
            .filter(kind -> old.filter(own -> own.definition().matches(kind)).isEmpty())
            .toList();
    KindSpelling.check(wanted, added, added.isEmpty() ? List.of() : types.get());
    return new StartRule(store, sources).decide(wanted, added, old);
  }

  /** The subscription that a definition would update or take over. */
  private Optional<Subscription> stored(Definition wanted) {
    return find(wanted.name()).or(() -> wanted.predecessor().flatMap(this::find));
  }

  void forgetFailures(Subscription subscription) {
    eachSource(queue -> {
      queue.forgetFailures(subscription);
      return true;
    });
  }

  /**
   * Has each source record the current kinds at once, so that a change applies exactly to the later
   * events.
   */
  private void recordKinds(Subscription subscription) {
    eachSource(queue ->
        queue.advance(subscription, List.of(), () -> store.definition(subscription), sources));
  }

  private <T> List<T> eachSource(Function<QueueStore, T> work) {
    return sources.each(sources.discoverQueues(), work);
  }

  private long sumOfOpenSources(Function<QueueStore, Long> count) {
    return sources.each(sources.queues(), count).stream().mapToLong(Long::longValue).sum();
  }

  private void check(Definition wanted, List<Subscription> known) {
    var name = wanted.name();
    var stored = known.stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    if (wanted.destination().isEmpty() && policy.sqlWorkers.isEmpty()) {
      throw new InvalidSubscription(
          name,
          "/webhook",
          "is missing; without it or kafka, events are taken in SQL, which needs PostgreSQL");
    }
    if (wanted.kafka().isPresent() && !policy.hasBrokers) {
      throw new InvalidSubscription(name, "/kafka", Definition.Kafka.NEEDS_BROKERS);
    }
    if (stored == null) {
      if (known.size() >= SubscriptionStore.LIMIT) {
        throw new InvalidSubscription(
            name, "", "exceeds the limit of %d subscriptions".formatted(SubscriptionStore.LIMIT));
      }
    } else if (!stored.admitsStartOf(wanted)) {
      throw new InvalidSubscription(
          name,
          "/from",
          "is %s and cannot be changed, except for kinds that you add; leave it out to keep the progress, replay earlier events, or delete the subscription first"
              .formatted(stored.originalStart().word()));
    } else if (stored.definition().destination().isPresent() != wanted.destination().isPresent()) {
      throw new InvalidSubscription(
          name,
          wanted.kafka().or(stored.definition()::kafka).isPresent() ? "/kafka" : "/webhook",
          "cannot be added or removed; use another name with from: {subscription: %s}, or delete the subscription first"
              .formatted(name));
    }
  }

  /** A source that is left out starts at its first event. */
  private Map<String, Long> starts(Definition definition) {
    return definition.from() == Definition.From.BEGINNING
            || definition.from() instanceof Definition.Unstated
        ? Map.of()
        : eachSource(queue -> Map.entry(queue.identity(), queue.position())).stream()
            .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private Subscription created(Definition definition, boolean isDeclared) {
    long id = IDS.nextLong(1, 1L << 48);
    return Subscription.unstored(id, definition, isDeclared, starts(definition));
  }
}
