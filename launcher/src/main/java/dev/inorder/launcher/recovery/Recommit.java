package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Kind;
import dev.inorder.event.Limits;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.flow.FlowCommand;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.Output;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Commits one consumer's events at a restored producer in batches, and notes the refusals. */
final class Recommit {
  private static final Query ADVANCE = new Query("/flows/advance");
  private static final Query RECOVER = ADVANCE.with("recovered", true);
  private static final String COMMITTED_AT = "committed_at";
  private static final int BATCH_EVENTS = 500;
  private static final int BATCH_BYTES = Limits.BATCH_BYTES / 4;
  private static final int REFUSALS_SHOWN = 10;
  private static final int REFUSALS_REMEMBERED = 100_000;
  private static final int FLOWS_REMEMBERED = 1_000;

  private final Server producer;
  private final Holder holder;
  private final TypeCopy types;

  private final Map<String, Long> acknowledged;

  private final List<JsonNode> batch = new ArrayList<>();
  private int batchBytes;

  private long events;
  private long bases;
  private final Set<String> flowsFromBase = new HashSet<>();

  // These describe the current pass only.
  private final Set<String> refusedIds = new LinkedHashSet<>();
  private final Map<String, Long> refusedAfterSeq = new HashMap<>();
  private long refused;
  private String firstCause = "";

  Recommit(Server producer, ResumePlan.Share share, Output output) {
    this.producer = producer;
    this.holder = share.holder();
    this.types = new TypeCopy(producer, holder, output);
    this.acknowledged = share.acknowledged();
  }

  /** The committed events, without bases. */
  long events() {
    return events;
  }

  long bases() {
    return bases;
  }

  Set<String> flowsFromBase() {
    return flowsFromBase;
  }

  boolean hasAcknowledged() {
    return !acknowledged.isEmpty();
  }

  boolean hasRefusals() {
    return refused > 0;
  }

  /** For some typed flows with refused events, the seq before the first of them. */
  Map<String, Long> refusedAfterSeq() {
    return Map.copyOf(refusedAfterSeq);
  }

  void forgetRefusals() {
    refused = 0;
    refusedIds.clear();
    refusedAfterSeq.clear();
  }

  CommandFailed refusal(long recommitted) {
    return refused(
        ("the producer rejected %d of %s's events, such as %s (first error: %s), and recommitted %d other events; resolve"
                + " them (see docs/operate/backup.md) and run resume again, or use %s--as-it-is to resume without them")
            .formatted(
                refused,
                holder.title(),
                refusedIds.stream().limit(REFUSALS_SHOWN).collect(joining(", ")),
                firstCause,
                recommitted,
                holder.reader().map("--without %s or "::formatted).orElse("")));
  }

  /** Takes an inbox item, which is committed by the next {@link #flush} at the latest. */
  void add(JsonNode item) {
    var advance = toAdvance(item);
    type(advance).ifPresent(types::copy);
    batch.add(item);
    batchBytes += ExactJson.compact(advance).getBytes(UTF_8).length;
    if (batchBytes >= BATCH_BYTES || batch.size() >= BATCH_EVENTS) {
      flush();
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
  void flush() {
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
    sent.forEach(this::addCommitTime);
    var results = send(sent, RECOVER);
    for (int i = 0; i < results.size(); i++) {
      count(sent.get(i), results.get(i));
    }
    batch.clear();
    batchBytes = 0;
  }

  /** A timeout counts from the first commit. */
  private void addCommitTime(JsonNode item) {
    var advance = (ObjectNode) item.path("event");
    if (item.hasNonNull(COMMITTED_AT) && !isBase(advance)) {
      advance.set(COMMITTED_AT, item.get(COMMITTED_AT));
    }
  }

  /** The producer's last seq of a flow. */
  long committedSeq(String flow) {
    return producer
        .find(Query.of("/flows/", flow))
        .map(found -> found.path("seq").asLong())
        .orElse(0L);
  }

  /**
   * The producer's last seq of the flow if the holder has another event there, else no limit. The
   * holder's event is sent as a recovered one, because only that response says whether the producer
   * has deleted its own. Its seq is taken, so nothing is committed.
   */
  private long forkedSeq(String flow) {
    long last = committedSeq(flow);
    if (last > 0) {
      var query = holder.inbox(flow, last - 1);
      for (var item : holder.consumer().list(query, 1)) {
        if (toAdvance(item).path("expected_seq").asLong() == last - 1
            && holder.permission().permits(item.path("event"))
            && kind(item.path("event")).filter(Kind::isReserved).isEmpty()
            && isRefused(item, send(List.of(item), RECOVER).getFirst())) {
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
      countCommitted(item);
    } else if (isRefused(item, result)) {
      noteRefusal(item, result.path("code").asText() + ", " + result.path("detail").asText());
    }
  }

  private void countCommitted(JsonNode item) {
    if (isBase(item.path("event"))) {
      bases++;
      flowsFromBase.add(flow(item));
    } else {
      events++;
    }
  }

  private boolean isRefused(JsonNode item, JsonNode result) {
    return result.has("code") && !isSettled(item, result);
  }

  /**
   * Whether the producer needs no copy of a refused event: it has one or a base for it, or an
   * operator decided so.
   */
  private boolean isSettled(JsonNode item, JsonNode result) {
    if (item.has("voided") || result.path("code").asText().equals("damaged_event")) {
      return true;
    }
    long seq = seq(item);
    if (seq
        <= Math.max(result.path("base_seq").asLong(), acknowledged.getOrDefault(flow(item), 0L))) {
      return true;
    }
    return result.path("current_seq").asLong(seq) >= seq
        && (isExcused(item, seq) || isBelowBaseEvent(item, seq));
  }

  private boolean isExcused(JsonNode item, long seq) {
    return producer
        .find(Query.of("/flows/", flow(item)))
        .filter(flow ->
            item.has("damaged")
                ? flow.path("seq").asLong() >= seq
                : FlowCommand.isAcknowledged(flow, seq))
        .isPresent();
  }

  /** A recommitted base stands in for the events before it, although nothing was deleted. */
  private boolean isBelowBaseEvent(JsonNode item, long seq) {
    return producer.list(Query.outboxOf(flow(item), seq - 1), 1).stream()
        .anyMatch(next -> isBase(next.path("event")));
  }

  static boolean isBase(JsonNode event) {
    return kind(event).filter(Kind::isBase).isPresent();
  }

  /** Empty for a damaged event. */
  private static Optional<Kind> kind(JsonNode event) {
    return Kind.parse(event.path("kind").asText());
  }

  private static Optional<String> type(JsonNode advance) {
    return kind(advance).flatMap(Kind::type);
  }

  private void noteRefusal(JsonNode item, String cause) {
    var advance = item.path("event");
    if (type(advance).isPresent() && refusedAfterSeq.size() < FLOWS_REMEMBERED) {
      refusedAfterSeq.merge(flow(item), seq(item) - 1, Math::min);
    }
    // A pass can meet an event twice: in the inbox, and in its flow.
    var id = advance.path("event_id").asText();
    if (!refusedIds.contains(id) && ++refused <= REFUSALS_REMEMBERED) {
      refusedIds.add(id);
      if (refused == 1) {
        firstCause = advance.has("kind") ? cause : "its body is damaged";
      }
    }
  }
}
