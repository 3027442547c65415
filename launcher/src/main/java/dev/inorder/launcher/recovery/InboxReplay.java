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
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Commits the events in one consumer's inbox at a restored producer, with their flow types. */
final class InboxReplay {
  private static final Query ADVANCE = new Query("/flows/advance");
  private static final int BATCH_BYTES = Limits.BATCH_BYTES / 4;
  private static final int REFUSALS_SHOWN = 10;

  private static final int FLOWS_REMEMBERED = 1_000;

  private final Server producer;
  private final Holder holder;
  private final TypeCopy types;

  /** By flow, the seq up to which a reader's events may be its own and not the producer's. */
  private final Map<String, Long> acknowledged = new HashMap<>();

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
    this.types = new TypeCopy(producer, holder, output);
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
      throw open.getFirst().refusal(total(replays));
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
    Map.copyOf(refusedAfterSeq)
        .forEach((flow, seq) -> replay(inbox().with("flow_id", flow).with("after_seq", seq)));
    refused = 0;
    refusedIds.clear();
    refusedAfterSeq.clear();
    replay(inbox());
  }

  private Query inbox() {
    return new Query("/inbox").with("source", holder.source);
  }

  private CommandFailed refusal(long recommitted) {
    return refused(
        ("the producer rejected %d of %s's events, such as %s (first error: %s), and recommitted %d other events; resolve"
                + " them (see docs/operations.md) and run resume again, or use %s--as-it-is to resume without them")
            .formatted(
                refused,
                holder.title(),
                String.join(", ", refusedIds),
                firstCause,
                recommitted,
                holder.reader.map("--without %s or "::formatted).orElse("")));
  }

  private void replay(Query events) {
    holder.consumer.pages(events, Long.MAX_VALUE).forEach(this::replay);
  }

  private void replay(JsonNode page) {
    List<JsonNode> batch = new ArrayList<>();
    int batchBytes = 0;
    for (var item : page.path("items")) {
      var advance = toAdvance(item);
      type(advance).ifPresent(types::copy);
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

  /** Rewrites an inbox item's event in place. */
  private static JsonNode toAdvance(JsonNode item) {
    var advance = (ObjectNode) item.path("event");
    return advance.put("expected_seq", advance.remove("seq").asLong() - 1);
  }

  /**
   * A producer that was rolled back unnoticed may have given seqs to other events. A lost event
   * must not follow those, so the batch is first sent in the way that commits nothing.
   */
  private void commit(List<JsonNode> batch) {
    var known = send(batch, ADVANCE);
    Map<String, Long> forks = new HashMap<>();
    List<JsonNode> sent = new ArrayList<>();
    for (int i = 0; i < known.size(); i++) {
      var item = batch.get(i);
      if (!known.get(i).has("code")) {
        count(item, known.get(i));
        continue;
      }
      long fork = forks.computeIfAbsent(flow(item), this::forkedSeq);
      if (seq(item) <= fork) {
        sent.add(item);
      } else {
        noteRefusal(item, "the producer has another event at seq %d of its flow".formatted(fork));
      }
    }
    var results = send(sent, ADVANCE.with("recovered", true));
    for (int i = 0; i < results.size(); i++) {
      count(sent.get(i), results.get(i));
    }
  }

  /** The producer's last seq of the flow if the holder has another event there, else no limit. */
  private long forkedSeq(String flow) {
    long last =
        producer
            .find(Query.of("/flows/", flow))
            .map(found -> found.path("seq").asLong())
            .orElse(0L);
    if (last > 0) {
      var query = inbox().with("flow_id", flow).with("after_seq", last - 1);
      for (var item : holder.consumer.list(query, 1)) {
        if (toAdvance(item).path("expected_seq").asLong() == last - 1
            && isRefused(item, send(List.of(item), ADVANCE).getFirst())) {
          return last;
        }
      }
    }
    return Long.MAX_VALUE;
  }

  private List<JsonNode> send(List<JsonNode> items, Query query) {
    if (items.isEmpty()) {
      return List.of();
    }
    var body = ExactJson.MAPPER.createObjectNode();
    items.stream().map(item -> item.get("event")).forEach(body.putArray("advances")::add);
    return producer.post(query, body).body().path("results").valueStream().toList();
  }

  private static String flow(JsonNode item) {
    return item.at("/event/flow_id").asText();
  }

  private static long seq(JsonNode item) {
    return item.at("/event/expected_seq").asLong() + 1;
  }

  private void count(JsonNode item, JsonNode result) {
    if (result.path("result").asText().equals("committed")) {
      committed++;
    } else if (isRefused(item, result)) {
      noteRefusal(item, result.path("code").asText() + ", " + result.path("detail").asText());
    }
  }

  private boolean isRefused(JsonNode item, JsonNode result) {
    return result.has("code") && !isSettled(item, result);
  }

  /**
   * Whether the producer needs no copy of a refused event: it has one, or an operator decided so.
   */
  private boolean isSettled(JsonNode item, JsonNode result) {
    if (item.has("voided") || result.path("code").asText().equals("damaged_event")) {
      return true;
    }
    long seq = seq(item);
    if (seq <= acknowledged.getOrDefault(flow(item), 0L)) {
      return true;
    }
    return result.path("current_seq").asLong(seq) >= seq
        && producer
            .find(Query.of("/flows/", flow(item)))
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

  private void noteRefusal(JsonNode item, String cause) {
    var advance = item.path("event");
    if (type(advance).isPresent() && refusedAfterSeq.size() < FLOWS_REMEMBERED) {
      refusedAfterSeq.merge(
          advance.path("flow_id").asText(), advance.path("expected_seq").asLong(), Math::min);
    }
    if (++refused <= REFUSALS_SHOWN) {
      refusedIds.add(advance.path("event_id").asText());
      if (refused == 1) {
        firstCause = advance.has("kind") ? cause : "its body is damaged";
      }
    }
  }
}
