package dev.inorder.nodefile;

import dev.inorder.event.ExactNumber;
import dev.inorder.kit.service.DatabaseVariable;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.storage.service.DatabaseUrl;
import dev.inorder.storage.service.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Translates a node's file into the variables of the services. A variable of the environment wins,
 * and its key is then not read.
 */
public final class NodeVariables {
  /** In the order of {@link NodeFile#PORTS}. The console has the variables of the relay's port. */
  private static final List<String> PREFIXES = List.of("PRODUCER", "CONSUMER", "RELAY");

  private final NodeFile file;
  private final Settings environment;
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private record Entry(ConfigValue key, Supplier<Optional<String>> value) {}

  NodeVariables(NodeFile file, Settings environment) {
    this.file = file;
    this.environment = environment;
    for (var service : List.of("PRODUCER", "CONSUMER")) {
      add(service + "_NAME", file.get("name"), ignored -> file.name());
      always(service + "_RETENTION", "retention", file::retention);
    }
    var database = new NodeDatabase(file, environment);
    always("PRODUCER_DB", "database", () -> Optional.of(database.of("producer")));
    always("CONSUMER_DB", "database", () -> Optional.of(database.of("consumer")));
    always("PRODUCER_FLOWS", "flows", () -> file.flows().map(Object::toString));
    always("CONSUMER_SUBSCRIPTIONS", "subscriptions", Optional::empty);
    always("CONSUMER_UPSTREAMS", "upstreams", Optional::empty);
    add("CONSUMER_WEBHOOK_HOSTS", file.get("webhook_hosts"), key -> String.join(",", key.words()));
    add("CONSUMER_KAFKA", file.get("kafka"), key -> String.join(",", key.words()));
    add("CONSUMER_KAFKA_PROPERTIES", file.get("kafka_properties"), NodeVariables::existing);
    PREFIXES.forEach(this::addEntrance);
  }

  private void addEntrance(String prefix) {
    var port = NodeFile.PORTS.get(PREFIXES.indexOf(prefix));
    always(prefix + "_PORT", "ports", () -> Optional.of(Integer.toString(file.port(port))));
    add(prefix + "_HOST", file.get("host"), ConfigValue::text);
    add(prefix + "_GUARDED", file.get("guarded"), ConfigValue::text);
    add(prefix + "_ALLOWED_HOSTS", file.get("allowed_hosts"), key -> String.join(",", key.words()));
    add(prefix + "_TOKENS", file.get("tokens"), ignored -> file.tokens().variable());
    add(prefix + "_TOKENS_FILE", file.get("tokens_file"), NodeVariables::existing);
    var tls = file.get("tls");
    Function<String, Supplier<Optional<String>>> part =
        key -> () -> tls.optional().map(ignored -> existing(tls.get(key)));
    entries.put(
        prefix + "_TLS_CERTIFICATE", new Entry(tls.get("certificate"), part.apply("certificate")));
    entries.put(prefix + "_TLS_KEY", new Entry(tls.get("key"), part.apply("key")));
  }

  private void add(String variable, ConfigValue key, Function<ConfigValue, String> read) {
    entries.put(variable, new Entry(key, () -> key.optional().map(read)));
  }

  private void always(String variable, String key, Supplier<Optional<String>> value) {
    entries.put(variable, new Entry(file.get(key), value));
  }

  private static String existing(ConfigValue key) {
    return key.existingPath().toString();
  }

  /** The environment, with everything that the file adds to it. */
  public Settings all() {
    var all = only(entries.keySet());
    return all.has("PRODUCER_RELAY") ? all : all.with(Map.of("PRODUCER_RELAY", "off"));
  }

  /** The environment, with what the file gives for these variables. */
  public Settings only(Collection<String> variables) {
    Map<String, String> added = new HashMap<>();
    Map<String, Settings.Origin> origins = new HashMap<>();
    for (var variable : variables) {
      entry(variable).ifPresent(entry -> origins.put(variable, entry.key.origin()));
      entry(variable)
          .flatMap(entry -> entry.value.get())
          .ifPresent(value -> added.put(variable, value));
    }
    return environment.with(added).writtenAt(origins);
  }

  private Optional<Entry> entry(String variable) {
    var base = variable.replaceFirst("_FILE$", "");
    return Optional.ofNullable(entries.get(variable))
        .filter(ignored -> !environment.has(base) && !environment.has(base + "_FILE"));
  }

  /** The path of {@code database_file}, unless variables override it for both services. */
  public Optional<Path> databaseFile() {
    return entry("PRODUCER_DB")
        .or(() -> entry("CONSUMER_DB"))
        .flatMap(ignored -> file.get("database_file").optional())
        .map(ConfigValue::existingPath);
  }

  /** Where a command on the node's machine reaches the {@code PRODUCER} or the {@code CONSUMER}. */
  public String url(String prefix) {
    var settings = only(List.of(prefix + "_HOST", prefix + "_PORT"));
    boolean hasTls = file.get("tls").isPresent() || environment.has(prefix + "_TLS_CERTIFICATE");
    var host = settings.host(prefix + "_HOST", "127.0.0.1");
    return url(hasTls ? "https" : "http", host, settings.port(prefix + "_PORT", 0));
  }

  /** Where a port that is bound to a host can be reached from the same machine. */
  public static String url(String scheme, String host, int port) {
    var name = host.matches("0\\.0\\.0\\.0|\\[?::]?") ? "localhost" : host;
    return "%s://%s:%d"
        .formatted(scheme, name.matches("[^\\[]*:.*") ? "[" + name + "]" : name, port);
  }

  /** The environment with the node's certificate, once for each token that a command may try. */
  public List<Settings> credentials() {
    Map<String, String> added = new HashMap<>();
    if (!environment.has("INORDER_TLS_AUTHORITIES")) {
      only(List.of("PRODUCER_TLS_CERTIFICATE"))
          .find("PRODUCER_TLS_CERTIFICATE")
          .ifPresent(own -> added.put("INORDER_TLS_AUTHORITIES", own.text()));
    }
    var plain = environment.with(added);
    boolean hasToken = environment.has("INORDER_TOKEN") || environment.has("INORDER_TOKEN_FILE");
    var tokens = hasToken ? List.<String>of() : file.tokens().forCommands();
    return tokens.isEmpty()
        ? List.of(plain)
        : tokens.stream()
            .distinct()
            .map(token -> plain.with(Map.of("INORDER_TOKEN", token)))
            .toList();
  }

  /** The keys {@code database} and {@code database_file}. */
  record NodeDatabase(NodeFile file, Settings environment) {
    /** The value of {@code PRODUCER_DB} or {@code CONSUMER_DB}. */
    String of(String service) {
      var value = file.get("database");
      if (file.get("database_file").isPresent()) {
        return withSchema(urlIn(file.get("database_file")), service);
      }
      if (!value.isSet()) {
        var path = file.path().resolveSibling("data").resolve(file.name()).resolve(service + ".db");
        return new DatabaseVariable(environment, service.toUpperCase(Locale.ROOT) + "_DB")
            .orDefault(path.toString())
            .raw();
      }
      return DatabaseVariable.isUrl(value.text())
          ? withSchema(url(value), service)
          : folder(value).resolve(service + ".db").toString();
    }

    private String withSchema(String url, String service) {
      return PostgresUrl.withSchema(
          url, service.equals("producer") ? file.outboxSchema() : file.inboxSchema());
    }

    private String urlIn(ConfigValue key) {
      var path = key.existingPath();
      try {
        var line = new DatabaseVariable(environment, "database").inFile(key.name(), path);
        if (Storage.of(line) instanceof Storage.Server server) {
          return server.url();
        }
      } catch (SettingsInvalid e) {
        throw key.explain(String.valueOf(e.getMessage()));
      }
      throw key.invalid("must hold a PostgreSQL URL; for SQLite, name a folder with database");
    }

    private String url(ConfigValue value) {
      var setting = value.setting();
      if (DatabaseUrl.matches(setting.text())
          && Storage.of(setting) instanceof Storage.Server server) {
        return server.url();
      }
      throw notADatabase(value);
    }

    /**
     * A URL that lacks its scheme or has a mistyped one must not become an empty SQLite database.
     */
    private static Path folder(ConfigValue value) {
      var text = value.text();
      var folder =
          value
              .setting()
              .databasePath(value.file().resolveSibling(""))
              .filter(path -> Settings.isPlain(path) && !Files.isRegularFile(path))
              .filter(ignored -> !text.matches("(?is).*([:@=]|\\.(db|sqlite3?)$).*"))
              .orElseThrow(() -> notADatabase(value));
      if (Files.notExists(folder)
          && (ExactNumber.parse(text).isPresent() || text.matches("(?i)true|false"))) {
        throw value.invalid(
            "looks like a number or a boolean, and no folder has exactly that name; write the folder's name as it is on disk, or ./NAME for a new one");
      }
      return folder;
    }

    private static SettingsInvalid notADatabase(ConfigValue value) {
      return value.invalid(
          "must be a URL such as postgres://USER:PASSWORD@HOST/DATABASE, or a folder for SQLite files"
              + value.placeholderAdvice());
    }
  }
}
