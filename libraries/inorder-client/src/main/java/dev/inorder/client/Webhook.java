package dev.inorder.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A verified webhook. It may be a duplicate: store the last seq per source and flow with your work,
 * and ignore events at or below it, unless they have {@link #replayedAt}.
 *
 * @param id the {@code webhook-id}, which is the same in every attempt
 * @param event the event
 * @param state the flow's state after the event
 * @param previousSeq the flow's last handled seq in this subscription, or 0
 */
public record Webhook(String id, ReceivedEvent event, String state, long previousSeq) {
  /**
   * When an operator's replay queued the event; otherwise null. A replayed event has its old seq,
   * so deduplicate it by {@link #id}. Like the event's context, this is not a component.
   */
  public @Nullable Instant replayedAt() {
    return ReceivedEvent.ReceivedContext.of(event).replayedAt();
  }
}
