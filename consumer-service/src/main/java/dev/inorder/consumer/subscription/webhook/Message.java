package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.event.Digest;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import java.util.Optional;

/**
 * The content of a webhook request.
 *
 * @param id the same for every attempt, also after the consumer was rebuilt
 */
@SuppressWarnings("ArrayRecordComponent") // Messages are sent, never compared.
record Message(String id, byte[] body) {
  private static final int ID_DIGITS = 40;

  static Message of(Optional<SourceId> source, QueuedEvent queued) {
    var event = queued.event().orElseThrow();
    // A name may be given to another producer later, so the ID is made from the producer's.
    var origin = quoted(source.map(SourceId::value).or(queued::sourceName));
    var hash = Digest.of(origin + event.body()).value();
    var context = queued.context();
    var body =
        "{\"source\":"
            + quoted(queued.sourceName().or(() -> source.map(SourceId::value)))
            + ",\"event\":"
            + event.body()
            + ",\"state\":"
            + TextNode.valueOf(queued.state())
            + ",\"previous_seq\":"
            + queued.previousSeq()
            + member("committed_at", context.committedAt().map(Timestamp::of))
            + member(TraceParent.NAME, context.trace().map(TraceParent::value))
            + ",\"attempt\":"
            + (queued.attempts() + 1)
            + "}";
    return new Message("msg_" + hash.substring(hash.length() - ID_DIGITS), body.getBytes(UTF_8));
  }

  private static String quoted(Optional<String> text) {
    return text.map(
            value -> '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value)) + '"')
        .orElse("null");
  }

  private static String member(String name, Optional<String> value) {
    return value.isPresent() ? ",\"" + name + "\":" + quoted(value) : "";
  }
}
