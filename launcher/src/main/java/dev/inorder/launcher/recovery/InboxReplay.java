package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Kind;
import dev.inorder.event.Limits;
import dev.inorder.launcher.client.ExactJson;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.flow.FlowCommand;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Output;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Commits the events in one consumer's inbox at a restored producer, with their flow types. */
final class InboxReplay {
  private static final int BATCH_BYTES = Limits.BATCH_BYTES / 4;
  private static final int REFUSALS_SHOWN = 10;

  private static final int FLOWS_REMEMBERED = 1_000;

  private final Server producer;
  private final Holder holder;
  private final Output output;

  /** By flow, the seq up to which a reader's events may be its own and not the producer's. */
  private final Map<String, Long> acknowledged = new HashMap<>();

  private final Set<String> typesSeen = new HashSet<>();
  private long committed;

  // These describe the current pass only.
  private final List<String> refusedIds = new ArrayList<>();
  private final Map<String, Long> refusedAfterSeq = new HashMap<>();
  private long refused;
  private String firstCause = "";

  /**
   * A consumer that may have events which the producer lost.
   *
   * @param reader its name, unless it is the relay's consumer
   */
  record Holder(Server consumer, String source, Optional<String> reader) {
    String title() {
      return reader.map("reader "::concat).orElse("the consumer");
    }
  }

  InboxReplay(Server producer, Holder holder, Output output) {
    this.producer = producer;
    this.holder = holder;
    this.output = output;
    if (holder.reader.isPresent()) {
      holder
          .consumer
          .pages(new Query("/acts").with("source", holder.source), Long.MAX_VALUE)
          .forEach(page ->
              page.path("items")
                  .valueStream()
                  .filter(act -> act.path("act").asText().equals("acknowledge"))
                  .forEach(act ->
                      acknowledged.merge(
                          act.path("flow_id").asText(), act.path("seq").asLong(), Math::max)));
    }
  }

  Holder holder() {
    return holder;
  }

  long committed() {
    return committed;
  }

  /**
   * Recommits from all of them. An inbox is in order of arrival, and another may have the events
   * that it has archived, so an event that was refused gets another pass. A reader that has
   * acknowledged conflicts goes last, because the others may have the original events.
   *
   * @throws CommandFailed if events remain that the producer refuses
   */
  static void run(List<InboxReplay> replays) {
    var open =
        replays.stream()
            .sorted(Comparator.comparing(each -> !each.acknowledged.isEmpty()))
            .toList();
    long before;
    do {
      before = total(replays);
      open.forEach(InboxReplay::pass);
      open = open.stream().filter(each -> each.refused > 0).toList();
    } while (!open.isEmpty() && total(replays) > before);
    if (!open.isEmpty()) {
      throw open.getFirst().refusal();
    }
  }

  static long total(List<InboxReplay> replays) {
    return replays.stream().mapToLong(InboxReplay::committed).sum();
  }

  /**
   * A typed flow can have any number of events that overtook others, so it is first read in seq
   * order.
   */
  private void pass() {
    var inbox = new Query("/inbox").with("source", holder.source);
    Map.copyOf(refusedAfterSeq)
        .forEach((flow, seq) -> replay(inbox.with("flow_id", flow).with("after_seq", seq)));
    refused = 0;
    refusedIds.clear();
    refusedAfterSeq.clear();
    replay(inbox);
  }

  private CommandFailed refusal() {
    return refused(
        ("the producer rejected %d of %s's events, such as %s (first error: %s); resolve"
                + " them (see docs/stalled-flows.md) and run resume again, or use %s--as-it-is to resume without them")
            .formatted(
                refused,
                holder.title(),
                String.join(", ", refusedIds),
                firstCause,
                holder.reader.map("--without %s or "::formatted).orElse("")));
  }

  private void replay(Query events) {
    holder.consumer.pages(events, Long.MAX_VALUE).forEach(this::replay);
  }

  private void replay(JsonNode page) {
    List<JsonNode> batch = new ArrayList<>();
    int batchBytes = 0;
    for (var item : page.path("items")) {
      var advance = (ObjectNode) item.path("event");
      advance.put("expected_seq", advance.remove("seq").asLong() - 1);
      type(advance).ifPresent(this::copyType);
      batch.add(item);
      batchBytes += ExactJson.compact(advance).getBytes(UTF_8).length;
      if (batchBytes >= BATCH_BYTES) {
        commit(batch);
        batch.clear();
        batchBytes = 0;
      }
    }
    if (!batch.isEmpty()) {
      commit(batch);
    }
  }

  /** Types are copied as they occur, because the consumer also holds those of other producers. */
  private void copyType(String type) {
    if (typesSeen.add(type)) {
      var query = Query.of("/flow-types/", type);
      // A reader has definitions per source. A released consumer rejects the parameter.
      holder
          .consumer
          .find(query.with("source", holder.reader.map(_ -> holder.source)))
          .ifPresent(definition -> register(type, query, definition));
    }
  }

  private void register(String type, Query query, JsonNode definition) {
    try {
      var result = producer.put(query, definition).path("result").asText();
      if (result.equals("created") || result.equals("updated")) {
        output.print(
            List.of(
                "Flow type %s: %s from %s's definition.".formatted(type, result, holder.title())));
      }
    } catch (CommandFailed e) {
      if (e.problem().filter(problem -> problem.path("status").asInt() == 409).isEmpty()) {
        throw e;
      }
      // The producer's own definition may still allow every event.
      output.warn("the producer keeps its definition of %s: %s".formatted(type, e.getMessage()));
    }
  }

  private void commit(List<JsonNode> batch) {
    var body = ExactJson.MAPPER.createObjectNode();
    batch.stream().map(item -> item.get("event")).forEach(body.putArray("advances")::add);
    var query = new Query("/flows/advance").with("recovered", true);
    var results = producer.post(query, body).body().path("results");
    for (int i = 0; i < results.size(); i++) {
      count(batch.get(i), results.get(i));
    }
  }

  private void count(JsonNode item, JsonNode result) {
    if (result.path("result").asText().equals("committed")) {
      committed++;
    } else if (result.has("code") && !isSettled(item, result)) {
      noteRefusal(item.get("event"), result);
    }
  }

  /**
   * Whether the producer needs no copy of a refused event: it has one, or an operator decided so.
   */
  private boolean isSettled(JsonNode item, JsonNode result) {
    if (item.has("voided") || result.path("code").asText().equals("damaged_event")) {
      return true;
    }
    long seq = item.at("/event/expected_seq").asLong() + 1;
    if (seq <= acknowledged.getOrDefault(item.at("/event/flow_id").asText(), 0L)) {
      return true;
    }
    return result.path("current_seq").asLong(seq) >= seq
        && producer
            .find(Query.of("/flows/", item.at("/event/flow_id").asText()))
            .filter(flow ->
                item.has("damaged")
                    ? flow.path("seq").asLong() >= seq
                    : FlowCommand.isAcknowledged(flow, seq))
            .isPresent();
  }

  /** Empty also for a damaged event, which has no kind. */
  private static Optional<String> type(JsonNode advance) {
    return Kind.parse(advance.path("kind").asText()).flatMap(Kind::type);
  }

  private void noteRefusal(JsonNode advance, JsonNode result) {
    if (type(advance).isPresent() && refusedAfterSeq.size() < FLOWS_REMEMBERED) {
      refusedAfterSeq.merge(
          advance.path("flow_id").asText(), advance.path("expected_seq").asLong(), Math::min);
    }
    if (++refused <= REFUSALS_SHOWN) {
      refusedIds.add(advance.path("event_id").asText());
      if (refused == 1) {
        firstCause =
            advance.has("kind")
                ? result.path("code").asText() + ", " + result.path("detail").asText()
                : "its body is damaged";
      }
    }
  }
}
