package dev.inorder.spring.embedded;

import dev.inorder.bundle.IsolatedNode;
import dev.inorder.event.SourceId;
import dev.inorder.spring.internal.FlowResources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;

/** Completes the application's properties to a node's file, and starts a node with it. */
record NodeConfiguration(ApplicationContext context, PlatformTransactionManager manager) {
  /** Without this, a node would look for a folder named flows in the working directory. */
  private static final String NO_FLOWS = "${NO_FLOWS:-}";

  IsolatedNode start() {
    var file = PropertyTree.read(context.getEnvironment());
    addDefaults(file);
    var given = Optional.ofNullable(file.get("flows")).map(Object::toString);
    var location = given.orElse(FlowResources.DEFAULT_LOCATION);
    try {
      var found = FlowResources.find(context, location);
      if (found.isEmpty() && given.isPresent()) {
        throw new NodeStartException(
            "inorder.flows is %s, which does not exist".formatted(location));
      }
      if (found.isEmpty()) {
        file.put("flows", NO_FLOWS);
        return start(file, UnaryOperator.identity());
      }
      try (var flows = found.get()) {
        file.put("flows", PropertyTree.literal(flows.path().toString()));
        // A file from a jar is known to the user by its location, not by its copy.
        return start(
            file,
            message -> message.replace(flows.path().toString(), location.replaceFirst("/+$", "")));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the flow types in " + location, e);
    }
  }

  private static IsolatedNode start(Map<String, Object> file, UnaryOperator<String> reword) {
    try {
      return IsolatedNode.start(file);
    } catch (IllegalArgumentException e) {
      throw new NodeStartException(reword.apply(String.valueOf(e.getMessage())));
    }
  }

  private void addDefaults(Map<String, Object> file) {
    var properties = Binder.get(context.getEnvironment());
    var name = file.computeIfAbsent("name", key -> applicationName()).toString();
    if (!file.containsKey("database_file")) {
      file.computeIfAbsent(
          "database", key -> PropertyTree.literal(ApplicationDatabase.url(manager)));
    }
    for (var box : List.of("outbox", "inbox")) {
      properties
          .bind("inorder.%s.schema".formatted(box), String.class)
          .ifBound(schema -> addTo(file, "schemas", box, schema));
    }
    // Replicas on one machine, and the cached contexts of tests, must not collide.
    List.of("producer", "consumer", "console").forEach(port -> addTo(file, "ports", port, "0"));
    if (properties.bind("inorder.embedded.own-events", Boolean.class).orElse(true)
        && !readsItselfById(file)) {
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
