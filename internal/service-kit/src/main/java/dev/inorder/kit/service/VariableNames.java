package dev.inorder.kit.service;

import static java.util.stream.Collectors.joining;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects mistyped names of environment variables. */
public final class VariableNames {
  private static final List<String> PREFIXES =
      List.of("PRODUCER", "CONSUMER", "RELAY", "LOG", "INORDER");
  private static final String COMMON =
      "HOST PORT TOKENS TOKENS_FILE GUARDED TLS_CERTIFICATE TLS_KEY RATE_LIMIT ";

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
              names("RELAY_", COMMON + "TLS_AUTHORITIES TRANSPORT ROAD"),
              names("RELAY_", "KAFKA TOPIC KAFKA_PROPERTIES"),
              names("RELAY_PRODUCER_", "URL TOKEN TOKEN_FILE"),
              names("RELAY_CONSUMER_", "URL TOKEN TOKEN_FILE SECRET SECRET_FILE"),
              names("INORDER_", "TOKEN TOKEN_FILE TLS_AUTHORITIES NODE"),
              names("", "LOG_FORMAT LOG_LEVEL PRODUCERS_PORT CONSUMERS_PORT RELAYS_PORT"))
          .flatMap(List::stream)
          .toList();

  private static final Pattern PROTECTION =
      Pattern.compile(".*_(TOKENS|SECRETS?|TLS_.*|RATE_LIMIT|SOURCES|KAFKA_PROPERTIES)");
  private static final Pattern OF_COMMAND_LINE =
      Pattern.compile("INORDER_.*|(PRODUCER|CONSUMER)_(URL|PORT|DB|DB_FILE)");

  private static final Pattern WORD_BREAK = Pattern.compile("[^A-Z0-9]+");
  private static final Set<String> FILLERS =
      Set.of(
          "ACCESS", "API", "AUTH", "BEARER", "HMAC", "PRIVATE", "SERVICE", "SIGNING", "WEBHOOK",
          "WORKER");
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "SSL",
          "TLS",
          "HTTPS",
          "TLS",
          "CERT",
          "CERTIFICATE",
          "CRT",
          "CERTIFICATE",
          "CA",
          "AUTHORITIES",
          "AUTHORITY",
          "AUTHORITIES",
          "PATH",
          "FILE",
          "DATABASE",
          "DB");

  private VariableNames() {}

  /**
   * Warns of unknown variables that seem meant for a service.
   *
   * @throws SettingsInvalid if ignoring one would leave a protection off
   */
  public static void checkService(Settings settings, String service) {
    for (var setting : unknown(settings.all())) {
      var meant = meantBy(service, setting.name());
      if (meant.isEmpty() && setting.name().startsWith(service + "_")) {
        setting.warn("is not a setting and is ignored");
      }
      meant
          .filter(name -> name.startsWith(service + "_") || name.startsWith("LOG_"))
          .ifPresent(name -> {
            requireProtection(settings, setting, name);
            suggest(setting, name);
          });
    }
  }

  /** Warns of near misses of the command line's variables. */
  public static void checkCommandLine(Settings settings) {
    for (var setting : unknown(settings.all())) {
      meant(setting.name())
          .filter(OF_COMMAND_LINE.asMatchPredicate())
          .ifPresent(name -> suggest(setting, name));
    }
  }

  /** Also recognises credentials under names that are spelled nothing like ours. */
  private static Optional<String> meantBy(String service, String typed) {
    if (typed.matches("INORDER_TOKENS(_FILE)?")) {
      return Optional.of(typed.replace("INORDER", service));
    }
    if (typed.matches("CONSUMER_(SIGNING|HMAC|WEBHOOK)_KEYS?(_FILE)?")) {
      return Optional.of("CONSUMER_SECRETS");
    }
    boolean isCredential =
        typed.matches(service + "_((ADMIN|OPERATOR)_TOKEN|(API|AUTH)_KEY|SECRET)S?(_FILE)?");
    return meant(typed)
        .filter(name -> !isCredential || name.contains("SECRET"))
        .or(() -> Optional.of(service + "_TOKENS").filter(ignored -> isCredential));
  }

  private static void requireProtection(Settings settings, Setting typed, String meant) {
    var name = meant.replaceFirst("_FILE$", "");
    boolean isOn = Stream.of(name, name + "_FILE").filter(KNOWN::contains).anyMatch(settings::has);
    if (!isOn && PROTECTION.matcher(name).matches()) {
      throw new SettingsInvalid(
          "%s is not a setting; did you mean %s? Ignoring it would leave that protection off, so rename or unset it"
              .formatted(typed.name(), meant));
    }
  }

  private static void suggest(Setting typed, String meant) {
    typed.warn("is not a setting and is ignored; did you mean " + meant + "?");
  }

  static List<Setting> unknown(List<Setting> variables) {
    return variables.stream()
        .filter(setting -> !KNOWN.contains(setting.name()))
        // Users' own scripts set it, and it is not a slip for INORDER_NODE.
        .filter(setting -> !setting.name().equals("INORDER_HOME"))
        .filter(setting -> !setting.isInjected())
        .toList();
  }

  private static boolean hasOurPrefix(String name) {
    var first = words(name).findFirst().orElse("");
    return PREFIXES.stream()
        .anyMatch(prefix -> first.startsWith(prefix) || Spelling.edits(first, prefix) <= 1);
  }

  /** The variable that a name is, or is a near miss of. */
  public static Optional<String> meant(String typed) {
    if (!hasOurPrefix(typed)) {
      return Optional.empty();
    }
    var name =
        words(typed.replaceFirst("(?i)_(DB|DATABASE)_PATH$", "_DB"))
            .collect(joining("_"))
            .replaceFirst("^INORDER_(?=PRODUCER|CONSUMER|RELAY|LOG)", "")
            .replaceFirst("_(DB|JDBC)_UR[IL]$", "_DB")
            .replaceFirst("_KAFKA_(BROKERS?|(BOOTSTRAP_)?SERVERS?)$", "_KAFKA")
            .replaceFirst("^RELAY_SECRET", "RELAY_CONSUMER_SECRET")
            .replaceFirst("(?<=PRODUCER|CONSUMER|RELAY)_(?=CERTIFICATE|AUTHORITIES)", "_TLS_")
            .replaceFirst("_(READ|WRITE|OPERATE)_TOKEN", "_TOKEN");
    return Stream.of(name, name.replaceFirst("_?(FILE|DIR|PEM|LIST|KEY)$", ""))
        .flatMap(form ->
            Spelling.closest(form, KNOWN, word -> word.replace("_", ""), form.length() < 12 ? 1 : 2)
                .stream())
        .findFirst();
  }

  private static Stream<String> words(String name) {
    return WORD_BREAK
        .splitAsStream(name.toUpperCase(Locale.ROOT))
        .filter(word -> !word.isEmpty() && !FILLERS.contains(word))
        .map(word -> SYNONYMS.getOrDefault(word, word));
  }

  private static List<String> names(String prefix, String suffixes) {
    return Stream.of(suffixes.split(" ")).map(prefix::concat).toList();
  }
}
