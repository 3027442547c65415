package dev.inorder.kit.service;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the environment variables that are meant for Inorder, but are not its settings. */
public final class VariableNames {
  private static final String COMMON =
      "HOST PORT TOKENS TOKENS_FILE GUARDED ALLOWED_HOSTS TLS_CERTIFICATE TLS_KEY RATE_LIMIT ";

  private static final String DATABASE = "DB DB_FILE DB_DEFAULT DB_CONNECTIONS ";

  /** Every variable of the services, the command line and Compose. */
  static final List<String> KNOWN =
      Stream.of(
              names("PRODUCER_", COMMON + DATABASE + "FLOWS BACKLOG_LIMIT LEASE_MS KEEP_DAYS URL"),
              names("PRODUCER_", "NAME RELAY RETENTION"),
              names("CONSUMER_", COMMON + DATABASE + "FLOWS APPLY SCHEMAS INBOX_LIMIT FLOW_LIMIT"),
              names("CONSUMER_", "SECRETS SECRETS_FILE KEEP_DAYS RETENTION SOURCES URL"),
              names(
                  "CONSUMER_", "SUBSCRIPTIONS WEBHOOK_HOSTS NAME UPSTREAMS KAFKA KAFKA_PROPERTIES"),
              names("RELAY_", COMMON + "TLS_AUTHORITIES TRANSPORT URL"),
              names("RELAY_", "KAFKA TOPIC KAFKA_PROPERTIES"),
              names("RELAY_PRODUCER_", "URL TOKEN TOKEN_FILE"),
              names("RELAY_CONSUMER_", "URL TOKEN TOKEN_FILE SECRET SECRET_FILE"),
              names("INORDER_", "TOKEN TOKEN_FILE TLS_AUTHORITIES NODE"),
              names("", "LOG_FORMAT LOG_LEVEL PRODUCERS_PORT CONSUMERS_PORT"),
              names("RELAYS_", "PORT TOPIC"))
          .flatMap(List::stream)
          .toList();

  private static final Pattern OF_COMMAND_LINE =
      Pattern.compile("INORDER_.*|(PRODUCER|CONSUMER)_(URL|PORT|DB|DB_FILE)");

  private VariableNames() {}

  /**
   * Checks the variables of one service.
   *
   * @throws SettingsInvalid if one is unknown: to ignore it might leave a protection off, or select
   *     another database or transport
   */
  public static void checkService(Settings settings, String service) {
    refuseUnknown(settings.all(), service + "_.*|INORDER_TOKENS.*");
    warnOfNearMisses(settings, Pattern.compile("LOG_.*"));
  }

  /** Warns of near misses of the command line's variables. */
  public static void checkCommandLine(Settings settings) {
    warnOfNearMisses(settings, OF_COMMAND_LINE);
  }

  /** Refuses an unknown variable whose name, or the setting that it resembles, fits a pattern. */
  static void refuseUnknown(List<Setting> variables, String ours) {
    for (var setting : unknown(variables)) {
      var name = setting.name().toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
      var meant = meant(setting.name());
      if (name.matches("(INORDER_)?(?:" + ours + ")") || meant.orElse("").matches(ours)) {
        throw setting.fault(
            meant
                .map("is not a setting; did you mean %s? To go on, rename or unset it"::formatted)
                .orElse(
                    "is not a setting; rename or unset it (see docs/reference/configuration.md)"));
      }
    }
  }

  private static void warnOfNearMisses(Settings settings, Pattern ours) {
    for (var setting : unknown(settings.all())) {
      meant(setting.name())
          .filter(ours.asMatchPredicate())
          .ifPresent(
              name -> setting.warn("is not a setting and is ignored; did you mean " + name + "?"));
    }
  }

  private static List<Setting> unknown(List<Setting> variables) {
    return variables.stream()
        .filter(setting -> !KNOWN.contains(setting.name()) && !setting.isInjected())
        .toList();
  }

  /** The variable that a name is, or is one typo away from. */
  public static Optional<String> meant(String typed) {
    return typed.equals("RELAY_ROAD")
        ? Optional.of("RELAY_TRANSPORT")
        : Spelling.closest(
            typed, KNOWN, name -> name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", ""), 1);
  }

  private static List<String> names(String prefix, String suffixes) {
    return Stream.of(suffixes.split(" ")).map(prefix::concat).toList();
  }
}
