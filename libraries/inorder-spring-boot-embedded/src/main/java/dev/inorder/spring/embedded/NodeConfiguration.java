package dev.inorder.spring.embedded;

import dev.inorder.bundle.IsolatedNode;
import dev.inorder.event.SourceId;
import dev.inorder.nodeapi.NodeHost;
import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.spring.internal.FlowResources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/** Completes the application's properties to a node's settings, for one start. */
final class NodeConfiguration {
  /** Without this, a node would look for a folder named flows in the working directory. */
  static final String NO_FLOWS = "${NO_FLOWS:-}";

  private final ApplicationContext context;
  private final EmbeddedProperties embedded;
  private final Map<String, Object> file;
  private final String location;
  private final Optional<NodeHost.Flows> flows;
  private final boolean isEmpty;

  NodeConfiguration(ApplicationContext context, Map<String, Object> file) {
    this.context = context;
    this.embedded = EmbeddedProperties.of(context.getEnvironment());
    this.file = file;
    location = file.getOrDefault("flows", FlowResources.DEFAULT_LOCATION).toString();
    try {
      flows = FlowResources.find(context, location);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the flow types in " + location, e);
    }
    if (flows.isEmpty() && file.containsKey("flows")) {
      throw new CannotStart("inorder.flows is %s, which does not exist".formatted(location));
    }
    isEmpty = file.isEmpty() && flows.isEmpty();
  }

  /** Whether the application has neither a flow type nor a property of the node. */
  boolean isEmpty() {
    return isEmpty;
  }

  PreparedNode prepare(DataSource database, Set<String> kinds, Predicate<String> workers)
      throws SQLException {
    Optional<NodeHost.Login> login = Optional.empty();
    if (!file.containsKey("database") && !file.containsKey("database_file")) {
      var own = new ApplicationLogin(database, context.getClassLoader());
      file.put("database", PropertyTree.literal(own.address()));
      login = Optional.of(own);
    }
    boolean hasPorts = !file.remove("ports", "off") && file.containsKey("ports");
    addDefaults();
    if (!file.containsKey("upstreams") && !kinds.isEmpty()) {
      throw new CannotStart(
          "The handlers would get nothing, because inorder.embedded.own-events is false and inorder.upstreams is empty. Switch the first on, or add an upstream");
    }
    var node = IsolatedNode.prepare(new NodeHost(file, flows, login, hasPorts, workers));
    if (!node.hasTokens()) {
      embedded.mounts().stream()
          .filter(mount -> mount.role().isEmpty())
          .forEach(this::requireGuard);
    }
    if (login.isEmpty()) {
      SameDatabaseCheck.require(database, node);
    }
    return node;
  }

  private void requireGuard(EmbeddedProperties.Mount mount) {
    if (!String.valueOf(file.get("guarded")).equalsIgnoreCase("elsewhere")) {
      throw new CannotStart(
          "inorder.embedded.%s-path would make %s public. Set inorder.tokens, or set inorder.embedded.%1$s-role to a role of the application's own security"
              .formatted(mount.name(), mount.path()));
    }
    LogFactory.getLog(EmbeddedNode.class)
        .warn(
            "Inorder checks no token or role under %s, because inorder.guarded is elsewhere"
                .formatted(mount.path()));
  }

  /** Names flow files by their location, because the user does not know their path. */
  String reword(String message) {
    return flows
        .map(found -> message.replace(found.path().toString(), location.replaceFirst("/+$", "")))
        .orElse(message);
  }

  private void addDefaults() {
    file.put("flows", NO_FLOWS);
    var properties = Binder.get(context.getEnvironment());
    var name = file.computeIfAbsent("name", key -> applicationName()).toString();

    for (var box : List.of("outbox", "inbox")) {
      properties
          .bind("inorder.%s.schema".formatted(box), String.class)
          .ifBound(schema -> addTo(file, "schemas", box, schema));
    }
    // Only a port that the properties name is fixed, and only such a one keeps the JVM alive.
    List.of("producer", "consumer", "console").forEach(port -> addTo(file, "ports", port, "0"));
    if (embedded.ownEvents() && !readsItselfById(file)) {
      addTo(file, "upstreams", name, Map.of("from", "beginning"));
    }
  }

  /** An inbox that a relay has filled keeps the producer's source ID as its key. */
  private static boolean readsItselfById(Map<String, Object> file) {
    return file.get("upstreams") instanceof Map<?, ?> upstreams
        && upstreams.entrySet().stream()
            .anyMatch(each ->
                SourceId.parse(each.getKey().toString()).isPresent()
                    && each.getValue() instanceof Map<?, ?> keys
                    && !keys.containsKey("url"));
  }

  private String applicationName() {
    var name = context.getEnvironment().getProperty("spring.application.name", "application");
    return name.strip().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]+", "-");
  }

  /** Adds a default to a mapping, unless the user has given a single value in its place. */
  private static void addTo(Map<String, Object> file, String key, String member, Object value) {
    if (file.getOrDefault(key, Map.of()) instanceof Map<?, ?> given) {
      Map<Object, Object> members = new LinkedHashMap<>(given);
      members.putIfAbsent(member, value);
      file.put(key, members);
    }
  }
}
