package dev.inorder.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A verified webhook. It may be a repeat, so follow the manual's rule for dropping repeats.
 *
 * @param id the {@code webhook-id}, which is the same in every attempt
 * @param event the event
 * @param state the flow's state after the event
 * @param previousSeq the flow's last handled seq in this subscription, or 0
 * @param afterReplay if the event was waiting when a replay queued history before it, that replay's
 *     time
 */
public record Webhook(
    String id, ReceivedEvent event, String state, long previousSeq, @Nullable Instant afterReplay) {
  /** The event's {@link ReceivedEvent#replayedAt}. */
  public @Nullable Instant replayedAt() {
    return event.replayedAt();
  }
}
