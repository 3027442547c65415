package dev.inorder.relay.delivery;

import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.RelayWord;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Turns the consumer's response into a receipt for each event. A result counts only if it names the
 * event that was sent.
 */
public final class ReceiptRule {
  private ReceiptRule() {}

  /**
   * Reads the response to a batch.
   *
   * @return nothing where it is no answer to these events
   */
  public static Optional<List<Receipt>> ofBatch(List<ClaimedEvent> events, Json answer) {
    var results = Fields.ofAnswer(answer).elements("results", events.size(), events.size());
    return results.map(elements ->
        IntStream.range(0, events.size())
            .mapToObj(i -> ofSingle(events.get(i), "result", elements.get(i)))
            .toList());
  }

  /** Reads the response to a single event. Its status says which member has the result code. */
  public static Receipt ofSingle(ClaimedEvent event, String wordField, Json answer) {
    var fields = Fields.ofAnswer(answer);
    var result =
        fields.word(wordField, RelayWord.class).filter(word -> isAbout(event, word, fields));
    return new Receipt(event, result.orElse(RelayWord.DEFERRED));
  }

  /** Whether the response can only be about this event. */
  private static boolean isAbout(ClaimedEvent event, RelayWord word, Fields fields) {
    boolean echoesId = fields.eventId("event_id").filter(event.eventId()::equals).isPresent();
    return switch (word) {
      // Whoever could not read the event cannot say which it was.
      case INVALID_EVENT -> true;
      case ID_CONFLICT, SEQUENCE_CONFLICT, INBOX_FULL -> echoesId;
      case DUPLICATE, ACCEPTED ->
          echoesId && fields.digest("digest").filter(event.digest()::equals).isPresent();
      // Only a relay says these.
      case DEFERRED, RETURNED, SENT -> false;
    };
  }
}
