package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import java.time.Instant;

/**
 * A stored event, without its body.
 *
 * @param key its {@link DeletionStore.ScanPosition} in the list that it was found in
 * @param position that of its outbox row, or of its effect
 * @param number its number in the feed; 0 if it has none
 * @param at when it was committed or applied
 */
public record StoredStep(
    long key, long position, long number, FlowId flow, long seq, Instant at, long bytes) {
  StoredStep withTime(Instant time) {
    return new StoredStep(key, position, number, flow, seq, time, bytes);
  }
}
