package dev.inorder.producer.relay;

import dev.inorder.producer.model.Receipt;
import java.util.List;
import java.util.Optional;

/**
 * What a relay reports.
 *
 * @param claim the claim that the events were handed out by; nothing where they were sent without
 *     one
 * @param failure why the consumer failed, where it did
 */
public record Report(Optional<String> claim, List<Receipt> receipts, Optional<String> failure) {

  /** The consumer's failure after this report. Writing events to Kafka says nothing about it. */
  public Optional<String> failureAfter(Optional<String> before) {
    boolean isSilent =
        receipts.stream()
            .allMatch(each -> each instanceof Receipt.Sent || each instanceof Receipt.Deferred);
    return failure.isEmpty() && isSilent ? before : failure;
  }
}
