package dev.inorder.consumer;

import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.subscription.SubscriptionFile;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.WebhookHosts;
import dev.inorder.consumer.subscription.kafka.KafkaDestination;
import dev.inorder.consumer.upstream.UpstreamFile;
import dev.inorder.consumer.upstream.Upstreams;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.FlowFile;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.flowtypes.retention.RetentionSetting;
import dev.inorder.kafka.Brokers;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.EntranceSettings;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.storage.postgres.Login;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.service.DatabaseUrlFile;
import dev.inorder.storage.service.Storage;
import dev.inorder.types.FlowType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The consumer's settings (configuration.md, Variables).
 *
 * @param schemas those that are decoded from this start on, unless it was decided before
 * @param sources whose events are taken, beside those that are known already
 * @param age from which on the events of finished flows are archived; without it they never are
 * @param secrets by one of which deliveries must be sealed, where there are any
 * @param flowTypes the definitions to register at start, by file
 * @param subscriptions those to create or update at start
 * @param subscriptionsOrigin where they were written, for an error that only the database reveals
 * @param retention how long events are kept; without it only an erasure deletes any
 */
public record ConsumerSettings(
    Entrance entrance,
    Storage database,
    ApplyMode apply,
    Set<Integer> schemas,
    InboxLimits limits,
    List<SourceId> sources,
    Optional<Duration> age,
    Optional<Supplier<List<SealingSecret>>> secrets,
    List<FlowFile> flowTypes,
    List<Definition> subscriptions,
    Setting subscriptionsOrigin,
    WebhookHosts webhookHosts,
    Optional<Brokers> kafka,
    Upstreams upstreams,
    Optional<Duration> retention) {
  private static final int LARGEST_LIMIT = 999_999_999;

  /**
   * Reads the variables.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid if a variable has no meaning
   */
  public static ConsumerSettings from(Settings settings) {
    return from(
        settings,
        Pools.fromSetting(settings, "CONSUMER_DB_CONNECTIONS")
            .with(DatabaseUrlFile.follow(settings, "CONSUMER_DB", Login.BY_URL)),
        SubscriptionFile.fromSetting(settings),
        UpstreamFile.fromSetting(settings, Optional.empty()));
  }

  /** The same for the consumer of a node, whose file may have its subscriptions and upstreams. */
  public static ConsumerSettings from(
      Settings settings, Pools pools, List<Definition> subscriptions, Upstreams upstreams) {
    var database = Storage.of(settings, "CONSUMER_DB", "data/consumer.db");
    return new ConsumerSettings(
        EntranceSettings.read(settings, "CONSUMER", 8082),
        database.sharing(pools),
        settings.choice("CONSUMER_APPLY", ApplyMode.AUTO),
        settings.numbers("CONSUMER_SCHEMAS", Set.of(1), FlowType.switchableSchemas()),
        new InboxLimits(
            limit(settings, "CONSUMER_INBOX_LIMIT", InboxLimits.DEFAULT.inbox()),
            limit(settings, "CONSUMER_FLOW_LIMIT", InboxLimits.DEFAULT.flow())),
        settings.list(
            "CONSUMER_SOURCES",
            "source IDs as returned by a producer's GET /epoch",
            SourceId::parse),
        settings.days("CONSUMER_KEEP_DAYS"),
        settings.secrets(
            "CONSUMER_SECRETS",
            SealingSecret.RULE + ", or several separated by commas or newlines",
            SealingSecret::parseAll,
            List.of()),
        FlowFiles.fromSetting(settings, "CONSUMER_FLOWS"),
        subscriptions,
        settings.get(Definition.FILE_VARIABLE, ""),
        WebhookHosts.fromSetting(settings, subscriptions),
        KafkaDestination.brokers(settings, subscriptions),
        upstreams,
        RetentionSetting.read(settings, "CONSUMER_RETENTION"));
  }

  /** The fault and its remedy, if these settings name nothing that events could come from. */
  public Optional<String> missingSource() {
    return upstreams
        .reader()
        .filter(_ -> upstreams.areRequired() && upstreams.all().isEmpty() && sources.isEmpty())
        .map(name ->
            "the node has no source; for its own events, add upstreams: { %s: { from: beginning } }"
                .formatted(name));
  }

  private static int limit(Settings settings, String name, int otherwise) {
    return settings.integer(name, otherwise, 1, LARGEST_LIMIT);
  }

  /** When accepted events are applied. */
  public enum ApplyMode {
    /** As they are accepted, and at start. */
    AUTO,
    /** On request alone. */
    MANUAL
  }
}
