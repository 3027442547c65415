package dev.inorder.system.simulation;

import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What relays ask of a producer, without any waiting. */
interface Claims {
  Duration LEASE = Duration.ofSeconds(10);

  /** The events that may be delivered now. */
  Claim claim(int most);

  /** Keeps receipts, and ends the claim. */
  void report(String claim, List<Receipt> receipts);

  static Claims of(Dispatch dispatch) {
    return new Claims() {
      @Override
      public Claim claim(int most) {
        try {
          return dispatch.claim(most, Duration.ZERO);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IllegalStateException("interrupted", e);
        }
      }

      @Override
      public void report(String claim, List<Receipt> receipts) {
        dispatch.report(new Report(Optional.of(claim), receipts, Optional.empty()));
      }
    };
  }
}
