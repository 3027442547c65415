package dev.inorder.producer.model;

import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Optional;

/**
 * An applied event that a subscription is not handling, as the consumer last reported.
 *
 * @param since when it was applied, by the consumer's clock
 * @param reason the last error, or why the subscription is paused or down
 */
public record UnhandledEvent(
    long seq, String subscription, Cause cause, Instant since, Optional<String> reason) {

  /** Why it is not handled. */
  public enum Cause implements Word {
    FAILING,
    DOWN,
    PAUSED,
    BEHIND;

    /** A cause that only a newer consumer knows also leaves the subscription behind. */
    public static Cause of(String word) {
      return Word.parse(Cause.class, word).orElse(BEHIND);
    }
  }

  public String why() {
    var what =
        switch (cause) {
          case FAILING -> "the handler of subscription %s is failing";
          case DOWN -> "the endpoint of subscription %s is down";
          case PAUSED -> "subscription %s is paused";
          case BEHIND -> "subscription %s is behind";
        };
    return "Seq %d is applied but not handled: %s%s."
        .formatted(seq, what.formatted(subscription), reason.map(" (%s)"::formatted).orElse(""));
  }

  public String advice() {
    return switch (cause) {
      case FAILING -> "Fix the handler, or skip the event. It is retried automatically.";
      case DOWN -> "Start or fix the receiver. Delivery then continues automatically.";
      case PAUSED -> "Resume the subscription.";
      case BEHIND -> "Check that its workers or its receiver are running and keeping up.";
    };
  }
}
