package dev.inorder.relay.transport.http;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.RelayWord;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Inbox;
import dev.inorder.relay.delivery.ReceiptRule;
import dev.inorder.relay.transport.http.HttpOutbox.Fence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The consumer's inbox over HTTP. */
public final class HttpInbox implements Inbox, AutoCloseable {
  private final ServiceClient consumer;
  private final Optional<Supplier<SealingSecret>> secret;
  private final Fence fence;

  public HttpInbox(Contact consumer, Fence fence) {
    this.fence = fence;
    this.consumer = new ServiceClient(consumer);
    this.secret = consumer.secret();
  }

  @Override
  public List<Receipt> deliver(List<ClaimedEvent> events, Duration longest) {
    long begin = System.nanoTime();
    var reply = postBatch(events, longest);
    if (reply.isTooLarge() && events.size() > 1) {
      List<Receipt> receipts = new ArrayList<>();
      int middle = events.size() / 2;
      for (var half : List.of(events.subList(0, middle), events.subList(middle, events.size()))) {
        var left = longest.minusNanos(System.nanoTime() - begin);
        if (!left.isPositive()) {
          throw reply.failed("and no time is left to split the batch");
        }
        receipts.addAll(deliver(half, left));
      }
      return receipts;
    }
    return ReceiptRule.ofBatch(events, reply.requireOk("the consumer").json())
        .orElseThrow(() -> reply.failed("the response does not match the events sent"));
  }

  @Override
  public Receipt deliver(ClaimedEvent event, Duration longest) {
    var reply = post(event, longest);
    if (reply.exceedsServiceLimit()) {
      return new Receipt(event, RelayWord.INVALID_EVENT);
    }
    return switch (reply.status()) {
      case 200, 202 -> ReceiptRule.ofSingle(event, "result", reply.json());
      case 400 -> refusal(event, reply, Set.of(RelayWord.INVALID_EVENT));
      case 409 ->
          refusal(
              event,
              reply,
              Set.of(RelayWord.ID_CONFLICT, RelayWord.SEQUENCE_CONFLICT, RelayWord.DEFERRED));
      case 429 -> refusal(event, reply, Set.of(RelayWord.INBOX_FULL));
      default -> throw reply.failed("from the consumer");
    };
  }

  /** Ends the delivery that is under way, if any, and every later one. */
  @Override
  public void close() {
    consumer.close();
  }

  private Reply postBatch(List<ClaimedEvent> events, Duration longest) {
    var query = query(events.getFirst(), Stream.empty());
    var body = batch(events);
    return consumer.post(address("inbox/batch", query), body, seal(query, body), longest);
  }

  private Reply post(ClaimedEvent event, Duration longest) {
    var query =
        query(
            event,
            Stream.of(
                parameter(ClaimedEvent.COMMITTED_AT, event.committedAt()),
                parameter(ClaimedEvent.CONFLICTS_BEFORE, event.conflictsBefore())));
    Map<String, String> headers = new HashMap<>(seal(query, event.body()));
    event.trace().ifPresent(trace -> headers.put(TraceParent.NAME, trace.value()));
    return consumer.post(address("inbox", query), event.body(), headers, longest);
  }

  private Map<String, String> seal(String query, String body) {
    return secret
        .map(known -> Seal.of(query, body, Instant.now(), known.get()).headers())
        .orElse(Map.of());
  }

  /** All events of a claim are from one outbox. */
  private String query(ClaimedEvent event, Stream<Optional<String>> more) {
    var source = event.origin().source().map(id -> "source=" + id);
    var mark = event.origin().mark().map(last -> "mark=" + last.encoded());
    var meant = fence.consumer().map(id -> "consumer=" + id);
    return Stream.concat(Stream.of(source, mark, meant), more)
        .flatMap(Optional::stream)
        .collect(joining("&"));
  }

  private static Optional<String> parameter(String name, Optional<Instant> time) {
    return time.map(at -> name + "=" + Timestamp.of(at).replace(":", "%3A"));
  }

  private static String address(String path, String query) {
    return query.isEmpty() ? path : path + "?" + query;
  }

  /** Proxies use the same statuses. Only a result code that fits the status is a verdict. */
  private static Receipt refusal(ClaimedEvent event, Reply reply, Set<RelayWord> fitting) {
    return reply
        .body()
        .map(answer -> ReceiptRule.ofSingle(event, "code", answer))
        .filter(receipt -> fitting.contains(receipt.result()))
        .orElseThrow(() -> reply.failed("from the consumer"));
  }

  /** The bodies go out as they came: nothing is read or written again on the way. */
  private static String batch(List<ClaimedEvent> events) {
    var end =
        "]"
            + beside(events, "traceparents", event -> event.trace().map(TraceParent::value))
            + beside(
                events, ClaimedEvent.COMMITTED_AT, event -> event.committedAt().map(Timestamp::of))
            + beside(
                events,
                ClaimedEvent.CONFLICTS_BEFORE,
                event -> event.conflictsBefore().map(Timestamp::of))
            + "}";
    return events.stream().map(ClaimedEvent::body).collect(joining(",", "{\"events\":[", end));
  }

  /** A member with a value for each event, in their order, unless none has one. */
  private static String beside(
      List<ClaimedEvent> events, String name, Function<ClaimedEvent, Optional<String>> value) {
    var values = events.stream().map(value).toList();
    if (values.stream().allMatch(Optional::isEmpty)) {
      return "";
    }
    return values.stream()
        .map(each -> each.map(text -> "\"" + text + "\"").orElse("null"))
        .collect(joining(",", ",\"" + name + "\":[", "]"));
  }
}
