package dev.inorder.launcher.flow;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.terminal.ExactJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What is applied, blocked and parked in one of the consumer's sources. It has no stream, so this
 * polls.
 */
final class SourceTimeline implements Supplier<List<JsonNode>> {
  private static final int PAGE = 500;
  private static final int RECENT = 20;
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Server consumer;
  private final String source;
  private final Optional<String> flow;
  private boolean hasStarted;
  private boolean isAtEnd;

  /**
   * The last page has no cursor after it, so it is read again without the effects that were seen.
   * Retention may delete some of those meanwhile, so counting them is not enough.
   */
  private Optional<String> cursor = Optional.empty();

  private Set<JsonNode> seen = Set.of();
  private Set<JsonNode> stalls = Set.of();

  SourceTimeline(Server consumer, String source, Optional<String> flow) {
    this.consumer = consumer;
    this.source = source;
    this.flow = flow;
  }

  @Override
  public List<JsonNode> get() {
    if (isAtEnd) {
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
    var current = stalls();
    var entries = new ArrayList<>(nextEffects());
    while (!hasStarted) {
      entries.addAll(nextEffects());
      entries.subList(0, Math.max(0, entries.size() - RECENT)).clear();
      hasStarted = isAtEnd;
    }
    current.stream().filter(stall -> !stalls.contains(stall)).forEach(entries::add);
    stalls = Set.copyOf(current);
    return entries;
  }

  private List<JsonNode> nextEffects() {
    var page =
        consumer.get(
            new Query("/effects")
                .with("flow_id", flow)
                .with("limit", PAGE)
                .with("cursor", cursor)
                .with("source", source));
    var effects =
        page.path("items")
            .valueStream()
            .filter(effect -> !seen.contains(effect))
            .map(effect -> entry(effect.has("voided") ? "voided" : "applied", effect))
            .toList();
    var next = Optional.ofNullable(page.path("next_cursor").textValue());
    isAtEnd = next.isEmpty();
    seen = isAtEnd ? page.path("items").valueStream().collect(toSet()) : Set.of();
    cursor = isAtEnd ? cursor : next;
    return effects;
  }

  private List<JsonNode> stalls() {
    var parked =
        consumer
            .get(new Query("/parked").with("limit", PAGE).with("source", source))
            .path("items")
            .valueStream()
            .map(each -> entry("parked", each));
    var blocked =
        consumer
            .list(
                new Query("/projection")
                    .with("progress", "blocked")
                    .with("flow_id", flow)
                    .with("source", source),
                PAGE)
            .stream()
            .map(each ->
                entry(
                    "blocked",
                    each.withObjectProperty("blocked").set("flow_id", each.path("flow_id"))));
    return Stream.concat(parked, blocked)
        .filter(each -> flow.map(each.path("flow_id").asText()::equals).orElse(true))
        .toList();
  }

  private JsonNode entry(String word, JsonNode members) {
    return ExactJson.MAPPER
        .createObjectNode()
        .put("word", word)
        .put("source", source)
        .setAll((ObjectNode) members);
  }
}
