package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.EventText;
import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.Optional;

/**
 * An event that was read for sending.
 *
 * @param event empty if its stored body is damaged
 * @param state the flow's state after the event
 * @param previousSeq the event before it in its run, or else the flow's last handled event, or 0
 * @param attempts how many have failed
 * @param sourceName that of its upstream, if it has one
 * @param isHistory false if a replay makes up for a miss or a skip; empty without a replay, or if
 *     its row predates that column
 * @param afterReplay the time of the replay whose history precedes it, if it was waiting anyway. To
 *     receivers it is no replayed event, because they may send no mail for one.
 */
public record QueuedEvent(
    FlowId flow,
    long seq,
    Optional<EventText> event,
    String state,
    long previousSeq,
    int attempts,
    EventContext context,
    Optional<String> sourceName,
    Optional<Instant> replayedAt,
    Optional<Boolean> isHistory,
    Optional<Instant> afterReplay) {

  /** Events up to this size are limited by their number alone. */
  public static final int SMALL_BYTES = 4_096;

  /** Its size, or 0 if it is small. */
  public int largeBytes() {
    return event.map(text -> text.utf8().length).filter(bytes -> bytes > SMALL_BYTES).orElse(0);
  }
}
