package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.random.Database.Rewrite;
import dev.inorder.system.random.Play.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What happens while the applications run. To add an action, add a constant. It makes its choices
 * with the world's random numbers, and leaves everything running.
 */
enum Action {
  ADD_SOURCE(Action::addSource),
  KILL_PRODUCER(world -> restart(world.anyOf(world.added).site(), Service.PRODUCER)),
  KILL_RELAY(world -> restart(world.anyOf(world.added).site(), Service.RELAY)),
  GO_WITHOUT_RELAY(Action::goWithoutRelay),
  KILL_CONSUMER(world -> restartConsumer(world, world.anyOf(world.sites), Map.of())),
  KILL_WORKER(world -> world.anyOf(world.workers).killAtWork()),
  KILL_WORKER_IN_TRANSACTION(world -> world.anyOf(world.workers).killInTransaction()),
  KILL_RECEIVER(world -> world.anyOf(world.receivers).killAtWork()),
  KILL_BROKER(Action::killBroker),
  CRASH_POSTGRES(Action::crashPostgres),
  WIDEN_SUBSCRIPTION(Action::widenSubscription),
  ROLL_OUT(Action::rollOut),
  ROLL_BACK_KINDS(Action::rollBackKinds),
  SUBSCRIBE_LATE(world -> world.operator.subscribeLate(world.anyOf(world.inboxes()))),
  REPLAY(world -> world.operator.replay(world.anyOf(world.subscribers()))),
  CANCEL_REPLAY(world -> world.operator.cancelReplay(world.anyOf(world.subscribers()))),
  RETRY_ALL(world -> world.operator.retryAll(world.subscribers())),
  PAUSE_SUBSCRIPTION(Action::pauseSubscription),
  RENAME_SUBSCRIPTIONS(Action::renameSubscriptions),
  CHANGE_TYPE(Action::changeType),
  RACE_PAYMENT_AND_EXPIRY(world -> new Checkout(world, world.anyOf(world.added)).finish()),
  RESTORE_PRODUCER(world -> restoreProducer(world, ignored -> {})),
  RESTORE_PRODUCER_WITHOUT_SEQUENCES(world -> restoreProducer(world, Database::resetSequences)),
  RESTORE_CONSUMER(world -> restoreConsumer(world, ignored -> {})),
  RESTORE_CONSUMER_WITHOUT_SEQUENCES(world -> restoreConsumer(world, Database::resetSequences)),
  RESTORE_CONSUMER_BEYOND_RETENTION(Action::restoreBeyondRetention),
  VACUUM_FULL(world -> rewrite(world, Rewrite.VACUUM_FULL)),
  CLUSTER(world -> rewrite(world, Rewrite.CLUSTER)),
  REPACK(world -> rewrite(world, Rewrite.REPACK)),
  CREATE_FOREIGN_SCHEMA(Action::createForeignSchema);

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Step<World> step;

  Action(Step<World> step) {
    this.step = step;
  }

  void run(World world) throws Exception {
    step.run(world);
  }

  /** Later rounds repeat the request, which must change nothing. */
  private static void addSource(World world) {
    for (var source : world.sources) {
      world.put(world.anyConsumer(), "/sources/" + source.id(), "{}");
      if (!world.added.contains(source)) {
        world.added.add(source);
      }
    }
  }

  private static void restart(Site site, Service service) {
    site.kill(service);
    site.start(service);
    site.client(service);
  }

  /**
   * Appends leave out their pending rows for a while, as in a node, and the relay then has to queue
   * them.
   */
  private static void goWithoutRelay(World world) throws Exception {
    var site = world.anyOf(world.added).site();
    site.kill(Service.RELAY);
    site.kill(Service.PRODUCER);
    // A producer with PRODUCER_RELAY=off would write this row, but its retention would not wait for
    // the relay.
    site.database()
        .run(
            "INSERT INTO %1$s.outbox_unqueued SELECT 1, coalesce(max(position), 0) FROM %1$s.outbox_log ON CONFLICT DO NOTHING"
                .formatted(site.database().schema()));
    world.awaitTraffic();
    site.start(Service.PRODUCER);
    site.client(Service.PRODUCER);
    site.start(Service.RELAY);
    site.client(Service.RELAY);
  }

  private static void restartConsumer(World world, Site site, Map<String, String> settings) {
    site.kill(Service.CONSUMER);
    world.balance(List.of(world.otherThan(site)));
    site.start(Service.CONSUMER, settings);
    world.balance(world.sites);
  }

  private static void crashPostgres(World world) {
    world.server.crash();
    world.server.start();
    // A service that starts or is given a command needs its database.
    Invariant.SERVICES_ARE_READY.await(world);
  }

  /**
   * Events of the new kind are held until it is added in SQL or at one replica, and then reach the
   * other.
   */
  private static void widenSubscription(World world) throws Exception {
    var told = world.anyOf(world.sites);
    // The other replica may reread the definition in time by chance, so once is not enough.
    for (int i = 0; i < 3; i++) {
      Invariant.awaitDelivery(world);
      world.balance(List.of());
      var filter = world.catalog.nextFilter();
      world.catalog.useNextKind();
      world.awaitTraffic();
      if (i == 1) {
        world.subscribe(filter);
      } else {
        world.put(told.client(Service.CONSUMER), "/subscriptions/" + World.FILTERED, filter);
      }
      world.balance(List.of(world.otherThan(told)));
    }
    Invariant.awaitDelivery(world);
    world.balance(world.sites);
    for (var inbox : world.inboxes()) {
      world.kindWasAdded(world.filtered(inbox));
    }
  }

  /** One replica's file has a new kind, and the other then restarts with the old file. */
  private static void rollOut(World world) throws Exception {
    var type = world.unique("rollout_");
    var definition = "{\"type\":\"%s\"}".formatted(type);
    var inbox = world.anyOf(world.inboxes());
    world.put(inbox.producer().get(), "/flow-types/" + type, definition);
    world.put(world.anyConsumer(), "/flow-types/" + type, definition);
    var first = world.anyOf(world.sites);
    restartConsumer(world, first, subscriptionFile(world, type, type + ".old", type + ".new"));
    restartConsumer(world, world.otherThan(first), subscriptionFile(world, type, type + ".old"));
    var flow = world.operator.book(inbox, "rolled:", type + ".old");
    inbox.origin().book(flow, type + ".new");
    inbox.origin().book(flow, type + ".old");
    world.awaitReached(inbox, Map.of(flow, 3L));
    var subscriber = new Subscriber(world, inbox, type, event -> event.flowId().equals(flow));
    world.operator.takeUntilAccounted(subscriber);
    world.delete(world.anyConsumer(), "/subscriptions/" + type, Stage.FORCED);
  }

  /** Writes a file, and returns the setting that names it. */
  private static Map<String, String> subscriptionFile(World world, String name, String... kinds)
      throws IOException {
    var file = Files.createTempFile(world.folder, name, ".yaml");
    Files.writeString(file, "%s: {kinds: %s}".formatted(name, List.of(kinds)));
    return Map.of("CONSUMER_SUBSCRIPTIONS", file.toString());
  }

  /** The subscription loses its kinds for a while, and then gets what it has missed. */
  private static void rollBackKinds(World world) throws Exception {
    var path = "/subscriptions/" + World.FILTERED;
    world.put(world.anyConsumer(), path, "{\"kinds\":[\"%s.@erased\"]}".formatted(Catalog.TYPE));
    world.awaitTraffic();
    world.put(world.anyConsumer(), path, world.catalog.filter());
    world.awaitTraffic();
    world.atRest(() -> {
      for (var inbox : world.inboxes()) {
        var filtered = world.filtered(inbox);
        filtered.decisions().risk(inbox.committed().call(), "kind_absent", "deleted_at_consumer");
        world.operator.replayMissed(filtered);
      }
    });
  }

  private static void killBroker(World world) {
    world.awaitTraffic();
    world.broker.kill();
    world.awaitTraffic();
    world.broker.start();
  }

  private static void pauseSubscription(World world) {
    var path = "/subscriptions/" + world.anyOf(World.SUBSCRIPTIONS);
    world.post(world.anyConsumer(), path + "/pause", World.SIGNATURE);
    world.awaitTraffic();
    world.post(world.anyConsumer(), path + "/resume", World.SIGNATURE);
  }

  /** Each gets another name under load, and then the one that the workers know again. */
  private static void renameSubscriptions(World world) {
    for (var names : List.of(List.of("", "renamed_"), List.of("renamed_", ""))) {
      world.awaitTraffic();
      for (var name : World.SUBSCRIPTIONS) {
        var old = names.getFirst() + name;
        var path = "/subscriptions/" + old;
        var consumer = world.anyConsumer();
        var kinds =
            world
                .await("GET " + path)
                .until(() -> consumer.get(path).body().path("kinds"), JsonNode::isArray);
        var destination =
            world.destinations.containsKey(name) ? "," + world.destinations.get(name) : "";
        world.put(
            world.anyConsumer(),
            "/subscriptions/" + names.getLast() + name,
            "{\"from\":{\"subscription\":\"%s\"},\"kinds\":%s%s}"
                .formatted(old, kinds, destination));
        world.delete(world.anyConsumer(), path, "{}");
      }
    }
  }

  /** The consumer gets the new version late, so flows block until then. */
  private static void changeType(World world) {
    var path = "/flow-types/" + Catalog.TYPE;
    var type = world.catalog.nextType();
    world.sources.forEach(source -> world.put(source.producer(), path, type));
    world.catalog.useNextVersion();
    world.awaitTraffic();
    world.put(world.anyConsumer(), path, type);
  }

  /**
   * The outbox goes back to an older dump, and {@code resume} recovers the rest from the consumer.
   * The application's rows are dumped later, which stands for recreating them as the manual says.
   * The consumer may have deleted some of those events, and has erased a flow that is in the dump.
   * The dump also has running timeouts of orders that were paid or have expired since.
   */
  private static void restoreProducer(World world, Step<Database> damage) throws Exception {
    var source = world.anyOf(world.added);
    var copy = source.database().emptyCopy();
    var marked = source.application().bookMarked(world.random);
    var checkout = new Checkout(world, source);
    source.database().dumpInto(copy, "--schema=outbox");
    checkout.finish();
    source.application().erase(marked);
    damage.run(copy);
    source.application().stop();
    Invariant.awaitApplied(world, source);
    world.awaitErased(world.inbox(source), marked);
    source.database().dumpInto(copy, "--schema=app");
    source.database().replaceWith(copy);
    world
        .await("the producer notices the restore")
        .until(() -> source.producer().get("/epoch").body().has("restored"));
    Invariant.SERVICES_ARE_READY.await(world);
    var producer = "--producer=" + source.producer().url();
    var consumer = "--consumer=" + world.anyConsumer().url();
    assertThat(World.errorsOf("resume", producer, consumer)).as("inorder resume").isEmpty();
    source.application().start();
  }

  /**
   * The inbox and the workers' table go back to an older dump together, which has the payloads of a
   * flow that was erased since.
   */
  private static void restoreConsumer(World world, Step<Database> damage) throws Exception {
    var holds = world.added.stream().map(each -> Hold.atProducer(world, each.producer())).toList();
    var source = world.anyOf(world.added);
    var copy = world.consumerDb.emptyCopy();
    var marked = source.application().bookMarked(world.random);
    world.awaitReached(world.inbox(source), Map.of(marked, 1L));
    world.consumerDb.dumpInto(copy, "--schema=inbox*|app");
    source.application().erase(marked);
    damage.run(copy);
    world.awaitErased(world.inbox(source), marked);
    replaceConsumer(world, copy);
    for (var each : world.added) {
      Invariant.awaitApplied(world, each);
    }
    holds.forEach(Hold::release);
  }

  /** Nothing holds the events after the dump, so the producers delete some. A replay follows. */
  private static void restoreBeyondRetention(World world) throws Exception {
    var copy = world.consumerDb.emptyCopy();
    world.consumerDb.dumpInto(copy, "--schema=inbox*|app");
    world.operator.outlastRetention(world.anyOf(world.inboxes()));
    replaceConsumer(world, copy);
    world.operator.recoverFromOldBackup(world.inboxes());
    REPLAY.run(world);
  }

  private static void replaceConsumer(World world, Database copy) {
    world.consumerDb.replaceWith(copy);
    world.consumerWasRestored();
    world.inboxes().forEach(inbox -> world.restored.add(inbox.name()));
    Invariant.SERVICES_ARE_READY.await(world);
  }

  private static void rewrite(World world, Rewrite rewrite) throws SQLException {
    world.anyOf(world.sources).database().rewrite(rewrite);
    world.consumerDb.rewrite(rewrite);
  }

  /** Another role creates a schema whose name looks like that of a source. */
  private static void createForeignSchema(World world) throws SQLException {
    var id = new UUID(world.random.nextLong(), world.random.nextLong());
    world.consumerDb.run("GRANT CREATE ON DATABASE stock TO other");
    world.consumerDb.runAs("other", "CREATE SCHEMA inbox_" + id.toString().replace('-', '_'));
  }
}
