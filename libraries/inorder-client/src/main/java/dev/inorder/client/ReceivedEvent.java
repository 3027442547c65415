package dev.inorder.client;

import dev.inorder.event.Digest;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An applied event, as a subscription hands it out. Its context (such as {@link #committedAt} and
 * {@link #attempt}) is not among its components, so all attempts at one event are equal.
 *
 * @param source the upstream's name, or else the producer's ID; null until a relay has named it
 * @param flowId the flow, unique within its source
 * @param seq the event's position in its flow, from 1
 * @param eventId the event's ID, unique within its source
 * @param kind such as {@code order.paid}
 * @param schema the version of the payload's schema
 * @param payload a JSON object in canonical form, with exact numbers
 */
public record ReceivedEvent(
    @Nullable String source,
    String flowId,
    long seq,
    String eventId,
    String kind,
    int schema,
    String payload) {

  /** An event with its context. */
  public ReceivedEvent(
      @Nullable String source,
      String flowId,
      long seq,
      String eventId,
      String kind,
      int schema,
      String payload,
      @Nullable Instant committedAt,
      @Nullable String traceparent,
      int attempt) {
    this(source, flowId, seq, eventId, kind, schema, payload);
    new ReceivedContext(committedAt, traceparent, attempt, null, false, null).attachTo(this);
  }

  /** When the producer committed it; null if that is not known. */
  public @Nullable Instant committedAt() {
    return ReceivedContext.of(this).committedAt();
  }

  /** The W3C trace context of its append; null if it has none. */
  public @Nullable String traceparent() {
    return ReceivedContext.of(this).traceparent();
  }

  /** 1, plus the failed attempts that the consumer has counted; 0 if it is too old to tell. */
  public int attempt() {
    return ReceivedContext.of(this).attempt();
  }

  /** The time of the operator's replay that hands it out; null if none does. */
  public @Nullable Instant replayedAt() {
    return ReceivedContext.of(this).replayedAt();
  }

  /**
   * True in a replay, unless the subscription had missed or skipped the event. For history, update
   * your tables, but send no mail again.
   */
  public boolean isHistory() {
    return ReceivedContext.of(this).isHistory();
  }

  /** A copy as a replay would hand it out, for testing a handler. */
  public ReceivedEvent replayed(Instant replayedAt, boolean isHistory) {
    var copy = new ReceivedEvent(source, flowId, seq, eventId, kind, schema, payload);
    new ReceivedContext(committedAt(), traceparent(), attempt(), replayedAt, isHistory, null)
        .attachTo(copy);
    return copy;
  }

  /**
   * A key for a call to another system, which is the same in every attempt at this event and in
   * every Inorder library. It has 32 hexadecimal digits, and also serves as a reply's event ID.
   *
   * @param purpose tells the calls for one event apart, such as {@code charge} and {@code mail}
   */
  public String idempotencyKey(String purpose) {
    var origin = Objects.requireNonNullElse(source, "");
    var text = String.join("\n", origin, flowId, Long.toString(seq), eventId, purpose);
    return Digest.of(text).value().substring("sha256:".length()).substring(0, 32);
  }

  /**
   * The context of a {@link ReceivedEvent}, kept beside it for as long as that object lives. A
   * record has no fields but its components, and further components would break the record patterns
   * and the JSON of programs that were written against the released seven.
   */
  record ReceivedContext(
      @Nullable Instant committedAt,
      @Nullable String traceparent,
      int attempt,
      @Nullable Instant replayedAt,
      boolean isHistory,
      @Nullable Instant afterReplay) {
    private static final ReceivedContext UNKNOWN =
        new ReceivedContext(null, null, 0, null, false, null);
    private static final Map<Key, ReceivedContext> ATTACHED = new ConcurrentHashMap<>();
    private static final ReferenceQueue<ReceivedEvent> COLLECTED = new ReferenceQueue<>();

    static ReceivedContext of(ReceivedEvent event) {
      try {
        return ATTACHED.getOrDefault(new Key(event, null), UNKNOWN);
      } finally {
        Reference.reachabilityFence(event);
      }
    }

    void attachTo(ReceivedEvent event) {
      for (var key = COLLECTED.poll(); key != null; key = COLLECTED.poll()) {
        ATTACHED.remove(key);
      }
      ATTACHED.put(new Key(event, COLLECTED), this);
    }

    /** Compares by identity, because two attempts at one event are equal. */
    private static final class Key extends WeakReference<ReceivedEvent> {
      private final int hash;

      Key(ReceivedEvent event, @Nullable ReferenceQueue<ReceivedEvent> queue) {
        super(event, queue);
        this.hash = System.identityHashCode(event);
      }

      @Override
      public boolean equals(@Nullable Object other) {
        var event = get();
        return this == other || (event != null && other instanceof Key key && key.refersTo(event));
      }

      @Override
      public int hashCode() {
        return hash;
      }
    }
  }
}
