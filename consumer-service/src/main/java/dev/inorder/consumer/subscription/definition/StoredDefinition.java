package dev.inorder.consumer.subscription.definition;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import java.util.List;
import java.util.Map;

/**
 * A definition as the JSON in the table {@code subscription}, with its secrets.
 *
 * <p>Release 0.5 stores {@code kafka} as a webhook to a reserved host, and writes that form again
 * after a rollback.
 */
final class StoredDefinition {
  private static final String KAFKA_HOST = "kafka.invalid";
  private static final List<String> KAFKA_SECRETS = List.of("whsec_" + "kafka+++".repeat(4));

  private StoredDefinition() {}

  static Definition read(String name, String json) {
    var stored = DefinitionReader.readStored(name, json);
    return stored
        .webhook()
        .filter(
            hook -> hook.url().host().equals(KAFKA_HOST) && hook.secrets().equals(KAFKA_SECRETS))
        .map(hook ->
            new Kafka(hook.url().pathSegments().getFirst(), hook.timeout(), Map.of(), false))
        .map(stored::withDestination)
        .orElse(stored);
  }

  static String write(Definition definition) {
    var json = JsonNodeFactory.instance.objectNode();
    definition.kinds().forEach(json.putArray("kinds")::add);
    definition.fromJson().ifPresent(from -> json.set("from", from));
    definition.webhook().ifPresent(hook -> write(hook, json.putObject("webhook")));
    definition.kafka().ifPresent(kafka -> json.set("kafka", kafka.json()));
    definition.roles().forEach(role -> json.withArrayProperty("roles").add(role));
    return json.toString();
  }

  private static void write(Webhook hook, ObjectNode member) {
    member.put("url", hook.url().toString());
    hook.secrets().forEach(member.putArray("secrets")::add);
    member.put("concurrency", hook.concurrency()).put("timeout_ms", hook.timeout().toMillis());
    member.put("temporary", hook.isTemporary());
    hook.headers().forEach((name, value) -> member.withObjectProperty("headers").put(name, value));
    hook.rateLimit().ifPresent(rate -> member.put("rate_limit", rate));
  }
}
