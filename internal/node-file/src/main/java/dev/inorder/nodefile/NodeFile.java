package dev.inorder.nodefile;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.service.ServiceName;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.types.internal.Durations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's file. Its keys are checked at once, but a value only when it is asked for, so that a
 * command needs only the variables of the keys that it uses. All faults are {@link
 * SettingsInvalid}.
 */
public final class NodeFile {
  /** Names the file where it is not in the current folder. */
  public static final String VARIABLE = "INORDER_NODE";

  static final List<String> PORTS = List.of("producer", "consumer", "console");

  public static final List<String> FILE_NAMES =
      List.of("inorder.yaml", "inorder.yml", "inorder.json");
  private static final List<String> KEYS =
      List.of(
          "name database database_file schemas connections flows retention ports host tokens tokens_file guarded allowed_hosts tls webhook_hosts kafka kafka_properties upstreams subscriptions"
              .split(" "));
  private static final int FIRST_PORT = 8081;
  private static final int MAX_PORT = 65_535;
  private static final int DEFAULT_CONNECTIONS = 8;

  private final ConfigValue root;

  private NodeFile(ConfigValue root) {
    this.root = root;
    root.allowKeys(KEYS);
    if (!root.get("name").isPresent()) {
      throw root.fault("name is missing; a node's file needs at least a line like name: orders");
    }
    root.get("schemas").allowKeys(List.of("outbox", "inbox"));
    root.get("tls").allowKeys(List.of("certificate", "key"));
    if (root.get("ports").isMapping()) {
      root.get("ports").allowKeys(PORTS);
    }
    if (root.get("database").isPresent() && root.get("database_file").isPresent()) {
      throw root.get("database_file").invalid("and database are both given; keep only one of them");
    }
    tokens().checkKeys();
    UpstreamNames.read(root.get("upstreams"));
  }

  /** Reads a file, or the one in a folder. */
  public static NodeFile read(Path path, Settings environment) {
    var file = Files.isDirectory(path) ? inFolder(path).orElse(path.resolve("inorder.yaml")) : path;
    return new NodeFile(ConfigValue.read(file, environment));
  }

  /** Reads these bytes as if they were in a file at the path. */
  public static NodeFile of(Path path, byte[] content, Settings environment) {
    return new NodeFile(ConfigValue.of(path, content, environment));
  }

  /** The file that {@link #VARIABLE} names, or else the one in the current folder, if any. */
  public static Optional<NodeFile> find(Settings environment) {
    return environment
        .find(VARIABLE)
        .map(ignored -> environment.file(VARIABLE, ""))
        .or(() -> inFolder(Path.of("")))
        .map(file -> read(file, environment));
  }

  private static Optional<Path> inFolder(Path folder) {
    var found = FILE_NAMES.stream().map(folder::resolve).filter(Files::exists).toList();
    if (found.size() > 1) {
      throw new SettingsInvalid(
          "both %s and %s exist; remove one, or name the one to use"
              .formatted(found.get(0), found.get(1)));
    }
    return found.stream().findFirst();
  }

  public Path path() {
    return root.file();
  }

  /** The value of a top-level key. */
  public ConfigValue get(String key) {
    return root.get(key);
  }

  /** The services' variables, as the environment and this file set them. */
  public NodeVariables variables() {
    return new NodeVariables(this, root.settings());
  }

  public String name() {
    var name = get("name").nullAsText();
    if (!ServiceName.isValid(name.text())) {
      throw name.invalid("must be " + ServiceName.RULE);
    }
    UpstreamNames.requireUnreserved(name, name.text());
    return name.text();
  }

  /**
   * The keys of the upstreams, from the file that {@code CONSUMER_UPSTREAMS} names if it is set.
   */
  public List<String> upstreamNames() {
    var settings = root.settings();
    return UpstreamNames.read(
        settings.has("CONSUMER_UPSTREAMS")
            ? ConfigValue.read(settings.file("CONSUMER_UPSTREAMS", ""), settings)
            : get("upstreams"));
  }

  /** The PostgreSQL roles that the subscriptions let take events. */
  public List<String> workerRoles() {
    return get("subscriptions").members().stream()
        .flatMap(subscription -> subscription.get("roles").optional().stream())
        .flatMap(list ->
            (list.element().node().isArray()
                    ? list.elements().stream().map(ConfigValue::text)
                    : list.words().stream())
                .map(role -> role(list, role)))
        .distinct()
        .toList();
  }

  private static String role(ConfigValue list, String role) {
    if (role.equals("public") || role.getBytes(UTF_8).length > PostgresUrl.LONGEST_SCHEMA) {
      throw list.invalid("must list PostgreSQL roles of at most 63 bytes, and not public");
    }
    return role;
  }

  /** The size of the pool on PostgreSQL. */
  public int connections() {
    var value = get("connections");
    return value.isSet()
        ? value.integer(Pools.MIN_CONNECTIONS, Pools.MAX_CONNECTIONS)
        : DEFAULT_CONNECTIONS;
  }

  /** The producer's schema on PostgreSQL. */
  public String outboxSchema() {
    return schemas().getFirst();
  }

  /** The consumer's first schema on PostgreSQL, after which those of the upstreams are named. */
  public String inboxSchema() {
    return schemas().getLast();
  }

  private List<String> schemas() {
    var outbox = schema("outbox");
    var inbox = schema("inbox");
    var inboxes = Stream.concat(Stream.of(""), upstreamNames().stream().map("_"::concat));
    for (var name : inboxes.map(suffix -> inbox + suffix.replace('-', '_')).toList()) {
      if (name.equals(outbox)) {
        throw get("schemas").invalid("gives the outbox the same schema as an inbox");
      }
      if (name.length() > PostgresUrl.LONGEST_SCHEMA) {
        throw get("schemas")
            .get("inbox")
            .invalid(
                "is too long: with an upstream's name it may have at most %d characters"
                    .formatted(PostgresUrl.LONGEST_SCHEMA));
      }
    }
    return List.of(outbox, inbox);
  }

  private String schema(String key) {
    var value = get("schemas").get(key);
    if (value.isSet() && !value.text().matches("(?!pg_)[a-z_][a-z0-9_]{0,62}")) {
      throw value.invalid(
          "must be at most 63 characters (a-z 0-9 _), and begin with neither a digit nor pg_");
    }
    return value.isSet() ? value.text() : key;
  }

  /** The folder or file of the flow types, if there is one. */
  Optional<Path> flows() {
    return get("flows").isPresent()
        ? Optional.of(get("flows")).filter(ConfigValue::isSet).map(ConfigValue::existingPath)
        : Optional.of(path().resolveSibling("flows")).filter(Files::isDirectory);
  }

  /** The value of {@code PRODUCER_RETENTION} and {@code CONSUMER_RETENTION}. */
  Optional<String> retention() {
    var value = get("retention");
    if (!value.isSet()) {
      return Optional.empty();
    }
    var text = value.text();
    if (!text.equalsIgnoreCase("off") && Durations.parse(text).isEmpty()) {
      throw value.invalid("must be " + Durations.ruleFor(text) + "; off keeps every event");
    }
    return Optional.of(text);
  }

  /** One of {@link #PORTS}. */
  int port(String key) {
    var ports = get("ports");
    int index = PORTS.indexOf(key);
    if (!ports.isMapping() && ports.isSet()) {
      int first = ports.integer(0, MAX_PORT - PORTS.size() + 1);
      return first == 0 ? 0 : first + index;
    }
    return ports.get(key).isSet() ? ports.get(key).integer(0, MAX_PORT) : FIRST_PORT + index;
  }

  NodeTokens tokens() {
    return new NodeTokens(get("tokens"), get("tokens_file"));
  }
}
