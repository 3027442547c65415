package dev.inorder.consumer.subscription;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.consumer.subscription.definition.InvalidSubscription;
import dev.inorder.consumer.subscription.definition.Removal;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.definition.WorkerRoleStore;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.nodefile.ConfigValue;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;

/** A YAML or JSON file that maps names to definitions. */
public final class SubscriptionFile {

  private SubscriptionFile() {}

  /**
   * Reads the file that the variable names, if it is set.
   *
   * @throws SettingsInvalid if the file or a definition is faulty
   */
  public static List<Definition> fromSetting(Settings settings) {
    if (!settings.has(Definition.FILE_VARIABLE)) {
      return List.of();
    }
    var file = settings.file(Definition.FILE_VARIABLE, "");
    try {
      return read(ConfigValue.read(file, settings), true);
    } catch (SettingsInvalid e) {
      throw new SettingsInvalid(Definition.FILE_VARIABLE + ": " + e.getMessage());
    }
  }

  /**
   * Reads a mapping of names to definitions, with its variables expanded.
   *
   * @param hasSqlWorkers whether the database may offer {@code take}
   * @throws SettingsInvalid if a definition is faulty
   */
  public static List<Definition> read(ConfigValue mapping, boolean hasSqlWorkers) {
    var members = mapping.members();
    if (members.size() > SubscriptionStore.LIMIT) {
      throw mapping.invalid("may have at most %d entries".formatted(SubscriptionStore.LIMIT));
    }
    var definitions = members.stream().map(SubscriptionFile::definition).toList();
    for (var member : members) {
      if (!hasSqlWorkers
          && !member.get("webhook").isPresent()
          && !member.get("kafka").isPresent()) {
        throw member.invalid(
            "needs a webhook or kafka; without one events are taken in SQL, which needs a PostgreSQL"
                + " database. To only watch events, remove it and run inorder listen");
      }
    }
    return definitions;
  }

  private static Definition definition(ConfigValue member) {
    member.allowKeys(DefinitionReader.KEYS);
    member.get("webhook").allowKeys(DefinitionReader.WEBHOOK_KEYS);
    member.get("kafka").allowKeys(DefinitionReader.KAFKA_KEYS);
    try {
      var json =
          member.json(
              Set.of(
                  "/webhook/concurrency",
                  "/webhook/timeout_ms",
                  "/webhook/rate_limit",
                  "/webhook/temporary",
                  "/kafka/timeout_ms",
                  "/kafka/tombstones"));
      if (!Definition.isName(member.key())) {
        throw new InvalidSubscription(member.key(), "the name", Definition.NAME_RULE);
      }
      return DefinitionReader.read(member.key(), json);
    } catch (InvalidSubscription e) {
      var fault = e.faults().getFirst();
      throw fault.pointer().startsWith("/") || fault.pointer().isEmpty()
          ? member.at(fault.pointer()).invalid(fault.detail())
          : member.invalid("has a name that " + fault.detail());
    }
  }

  /**
   * Creates or updates the file's subscriptions when the consumer starts, and pauses removed ones.
   *
   * @throws SettingsInvalid if one is refused; none has changed then
   */
  public static void declare(
      List<Definition> definitions, Setting origin, Subscriptions subscriptions, Logger log) {
    try {
      if (!definitions.isEmpty()) {
        subscriptions.declare(definitions);
      }
    } catch (InvalidSubscription e) {
      throw origin.locator().apply(origin.name() + ": " + e.getMessage());
    }
    follow(definitions, subscriptions, log);
    subscriptions.policy().sqlWorkers().ifPresent(WorkerRoleStore::followSubscriptions);
  }

  /** Pauses what no running replica's file has any more, and resumes what has returned. */
  static void follow(List<Definition> own, Subscriptions subscriptions, Logger log) {
    var changed = subscriptions.store().followFiles(own);
    for (var each : changed) {
      if (Removal.hasPaused(each)) {
        log.info("subscription {} is back in its file, and continues", each.name());
      } else {
        log.warn("subscription {} is paused: {}", each.name(), Removal.REASON);
      }
    }
    if (!changed.isEmpty()) {
      subscriptions.changed().run();
      subscriptions.policy().sqlWorkers().ifPresent(WorkerRoleStore::followSubscriptions);
    }
  }
}
