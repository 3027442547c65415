package dev.inorder.producer;

import dev.inorder.flowtypes.FlowFile;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.flowtypes.retention.RetentionSetting;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.EntranceSettings;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.kit.service.Settings;
import dev.inorder.storage.postgres.Login;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.service.DatabaseUrlFile;
import dev.inorder.storage.service.Storage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The producer's settings (configuration.md, Variables).
 *
 * @param backlogLimit how many committed events may wait to be accepted
 * @param lease how long a relay may keep what it claimed
 * @param age from which on the events of finished flows are archived; without it they never are
 * @param flowTypes the definitions to register at start, by file
 * @param hasFlowFolder whether a folder is set for them, which may be empty
 * @param name what readers must call this producer; without it they may call it anything
 * @param hasRelay whether a relay pushes the events to a consumer
 * @param retention how long events are kept; without it only an erasure deletes any
 */
public record ProducerSettings(
    Entrance entrance,
    Storage database,
    int backlogLimit,
    Duration lease,
    Optional<Duration> age,
    List<FlowFile> flowTypes,
    boolean hasFlowFolder,
    Optional<String> name,
    boolean hasRelay,
    Optional<Duration> retention) {
  private static final int LARGEST_BACKLOG = 999_999_999;
  private static final int LEAST_LEASE_MS = 1_000;
  private static final int LONGEST_LEASE_MS = 600_000;

  private enum Relay {
    ON,
    OFF
  }

  /**
   * Reads the variables.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid if a variable has no meaning
   */
  public static ProducerSettings from(Settings settings) {
    return from(
        settings,
        Pools.fromSetting(settings, "PRODUCER_DB_CONNECTIONS")
            .with(DatabaseUrlFile.follow(settings, "PRODUCER_DB", Login.BY_URL)));
  }

  /** The same for a producer that shares its database connections. */
  public static ProducerSettings from(Settings settings, Pools pools) {
    var database = Storage.of(settings, "PRODUCER_DB", "data/producer.db");
    int lease = settings.integer("PRODUCER_LEASE_MS", 10_000, LEAST_LEASE_MS, LONGEST_LEASE_MS);
    return new ProducerSettings(
        EntranceSettings.read(settings, "PRODUCER", 8081),
        database.sharing(pools),
        settings.integer("PRODUCER_BACKLOG_LIMIT", 10_000_000, 1, LARGEST_BACKLOG),
        Duration.ofMillis(lease),
        settings.days("PRODUCER_KEEP_DAYS"),
        FlowFiles.fromSetting(settings, "PRODUCER_FLOWS"),
        settings.has("PRODUCER_FLOWS"),
        ServiceName.read(settings, "PRODUCER_NAME"),
        settings.choice("PRODUCER_RELAY", Relay.ON) == Relay.ON,
        RetentionSetting.read(settings, "PRODUCER_RETENTION"));
  }

  /**
   * Whether a type that {@link #flowTypes} no longer has was removed. A node, which has a name, may
   * have lost its folder with the last file.
   */
  boolean declaresFlowTypes() {
    return hasFlowFolder || name.isPresent();
  }

  /** These settings with other flow types. */
  public ProducerSettings with(List<FlowFile> types) {
    return new ProducerSettings(
        entrance, database, backlogLimit, lease, age, types, true, name, hasRelay, retention);
  }
}
