package dev.inorder.client;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The context of a {@link ReceivedEvent}, kept beside it for as long as that object lives. A record
 * has no fields but its components, and further components would break the record patterns and the
 * JSON of programs that were written against the released seven.
 */
record ReceivedContext(@Nullable Instant committedAt, @Nullable String traceparent, int attempt) {
  private static final ReceivedContext UNKNOWN = new ReceivedContext(null, null, 0);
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
