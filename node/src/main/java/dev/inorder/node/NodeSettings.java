package dev.inorder.node;

import dev.inorder.consumer.ConsumerSettings;
import dev.inorder.consumer.subscription.KindSpelling;
import dev.inorder.consumer.subscription.SubscriptionFile;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.InvalidSubscription;
import dev.inorder.consumer.upstream.UpstreamFile;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.EntranceSettings;
import dev.inorder.kit.service.DatabaseVariable;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.nodefile.ConfigValue;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.producer.ProducerSettings;
import dev.inorder.storage.postgres.Login;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.service.DatabaseUrlFile;
import dev.inorder.storage.service.Storage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a node is told by its file and its environment (node.md). */
public record NodeSettings(ProducerSettings producer, ConsumerSettings consumer, Entrance console) {
  /**
   * Reads every value. It connects to nothing and creates nothing.
   *
   * @throws SettingsInvalid if one has no meaning
   */
  public static NodeSettings from(NodeFile file) {
    return from(file, Optional.empty());
  }

  /** The same for a node that may use an application's login. */
  static NodeSettings from(NodeFile file, Optional<Login> login) {
    var settings = file.variables().all();
    // A file that is run on SQLite today may be run on PostgreSQL tomorrow.
    file.inboxSchema();

    var pools =
        Pools.of(connections(file, settings)).with(login.orElseGet(() -> login(file, settings)));
    var producer = ProducerSettings.from(settings, pools);
    var subscriptions =
        settings.has(Definition.FILE_VARIABLE)
            ? SubscriptionFile.fromSetting(settings)
            : SubscriptionFile.read(file.get("subscriptions"), isOnServer(settings));
    requireSpelling(subscriptions, producer);
    var upstreams =
        settings.has(UpstreamFile.VARIABLE)
            ? UpstreamFile.fromSetting(settings, producer.name())
            : UpstreamFile.read(file.get("upstreams"), settings, producer.name());
    var consumer =
        ConsumerSettings.from(
            settings,
            pools,
            subscriptions,
            producer.hasRelay() || isFedByTests(file) ? upstreams : upstreams.required());
    var console = EntranceSettings.read(settings, "RELAY", 8083);
    requireDistinctPorts(file, List.of(producer.entrance(), consumer.entrance(), console));
    consumer
        .missingSource()
        .ifPresent(advice -> {
          if (!subscriptions.isEmpty()) {
            throw consumer.subscriptionsOrigin().fault("would get nothing: " + advice);
          }
          if (consumer.kafka().isPresent()) {
            throw settings.get(Definition.Kafka.VARIABLE, "").fault("would get nothing: " + advice);
          }
        });
    var node = new NodeSettings(producer, consumer, console);
    if (consumer.kafka().isPresent() && !producer.hasRelay() && consumer.sources().isEmpty()) {
      node.checkOwnEvents(settings.get(Definition.Kafka.VARIABLE, ""));
    }
    return node;
  }

  /** The consumer gets the node's own flow types only after its subscriptions. */
  private static void requireSpelling(List<Definition> subscriptions, ProducerSettings producer) {
    var own = producer.flowTypes().stream().flatMap(each -> each.type().stream()).toList();
    try {
      subscriptions.forEach(each -> KindSpelling.check(each, each.kinds(), own));
    } catch (InvalidSubscription e) {
      throw new SettingsInvalid(String.valueOf(e.getMessage()));
    }
  }

  /** The test kit calls handlers itself. It empties the upstreams, which no property can do. */
  private static boolean isFedByTests(NodeFile file) {
    var upstreams = file.get("upstreams");
    return file.path().equals(ConfigValue.PROPERTIES)
        && upstreams.isMapping()
        && upstreams.members().isEmpty();
  }

  private void checkOwnEvents(Setting brokers) {
    if (consumer.upstreams().all().stream().allMatch(each -> each.remote().isPresent())) {
      brokers.warn(
          "is set, but a node publishes only what it reads; for its own events, add upstreams: { %s: { from: beginning } }"
              .formatted(name()));
    }
  }

  public String name() {
    return producer.name().orElseThrow();
  }

  private static Login login(NodeFile file, Settings settings) {
    var login = Login.BY_URL;
    for (var variable : List.of("PRODUCER_DB", "CONSUMER_DB")) {
      login = DatabaseUrlFile.follow(settings, variable, login);
    }
    var urlFile = file.variables().databaseFile();
    return urlFile.isPresent() ? DatabaseUrlFile.follow(urlFile.get(), login) : login;
  }

  /** There is one pool, so the larger of the two services' variables counts. */
  private static int connections(NodeFile file, Settings settings) {
    return Stream.of("PRODUCER_DB_CONNECTIONS", "CONSUMER_DB_CONNECTIONS")
        .flatMap(name ->
            settings.optionalInteger(name, Pools.MIN_CONNECTIONS, Pools.MAX_CONNECTIONS).stream())
        .reduce(Math::max)
        .orElseGet(file::connections);
  }

  private static boolean isOnServer(Settings settings) {
    return Storage.of(new DatabaseVariable(settings, "CONSUMER_DB").read("").raw())
        instanceof Storage.Server;
  }

  private static void requireDistinctPorts(NodeFile file, List<Entrance> entrances) {
    var addresses =
        entrances.stream()
            .filter(entrance -> entrance.port() != 0)
            .map(entrance -> entrance.host() + " " + entrance.port())
            .toList();
    if (Set.copyOf(addresses).size() < addresses.size()) {
      throw file.get("ports")
          .invalid("must be different for the producer, the consumer and the console");
    }
  }
}
