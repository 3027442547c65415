package dev.inorder.relay.delivery;

import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.RelayWord;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a consumer's answer means for the events that it is about. An answer is believed only where
 * it echoes the id and, where it claims to have the event, the digest; of anything else nothing
 * follows but that the flow should wait and the event be sent again.
 */
public final class Verdict {
  private Verdict() {}

  /**
   * Reads the answer to a batch.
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

  /** Reads the answer to a single event; its word is where the status says it is. */
  public static Receipt ofSingle(ClaimedEvent event, String wordField, Json answer) {
    var fields = Fields.ofAnswer(answer);
    var result =
        fields.word(wordField, RelayWord.class).filter(word -> isAbout(event, word, fields));
    return new Receipt(event, result.orElse(RelayWord.DEFERRED));
  }

  /** Whether the answer can only be about this very event. */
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
