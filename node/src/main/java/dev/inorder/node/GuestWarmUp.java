package dev.inorder.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.event.FlowId;
import dev.inorder.nodeapi.NodeHost;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.postgres.schema.Ddl;
import dev.inorder.storage.postgres.schema.Tuning;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Does the part of a start that needs no database. The bundle creates it by reflection. */
public final class GuestWarmUp {
  /** A start needs few of the classes that have one of these in their name. */
  private static final List<String> LATER =
      List.of(
          "nodeapi", "Jetty", "Javalin", "peer", "webhook", "sqlite", "Routes", "model", "queue",
          ".event.");

  private final Set<Class<?>> linked = new HashSet<>();

  public GuestWarmUp(NodeHost host) throws JsonProcessingException, ClassNotFoundException {
    var _ = new GuestSetup(host);
    for (var schema : List.of(ProducerSchema.POSTGRES, ConsumerSchema.POSTGRES)) {
      // Both keep what they have found in the migrations.
      Tuning.of(schema);
      new Ddl(schema).pinSearchPaths();
    }
    // The stores convert such values, which loads parts of Jackson and the tables of Unicode.
    var json = new ObjectMapper();
    json.readValue(
        json.valueToTree(Map.of("id", List.of(new FlowId("id").value()))).toString(), Map.class);
    link(PostgresDatabase.class);
    link(GuestNode.class);
  }

  /** Listing a class's members makes the JVM verify it and load their types, but runs no code. */
  private void link(Class<?> type) {
    var name = type.getName();
    if ((name.startsWith("dev.inorder") || name.startsWith("com.zaxxer"))
        && linked.add(type)
        && LATER.stream().noneMatch(name::contains)) {
      for (var field : type.getDeclaredFields()) {
        link(field.getType());
      }
      for (var method : type.getDeclaredMethods()) {
        link(method.getReturnType());
        Stream.of(method.getParameterTypes()).forEach(this::link);
      }
      Stream.of(type.getDeclaredClasses()).forEach(this::link);
    }
  }
}
