package dev.inorder.relay.transport.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.EventId;
import dev.inorder.event.EventReader;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.event.Mark;
import dev.inorder.event.RelayWord;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Outbox;
import dev.inorder.relay.delivery.Outbox.Claim;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The producer's outbox over HTTP. */
public final class HttpOutbox implements Outbox, AutoCloseable {
  public static final Duration LONGEST_REQUEST = Duration.ofSeconds(4);

  /** Characters of why the consumer failed, as many as the producer takes. */
  static final int LONGEST_FAILURE = 500;

  private static final String PRODUCER = "the producer";
  private static final Claim NOTHING_MORE = new Claim("none", Duration.ZERO, List.of(), false);
  private static final long LONGEST_LEASE_MS = Duration.ofDays(1).toMillis();

  private final ServiceClient claims;
  private final ServiceClient producer;
  private final Fence fence;

  public HttpOutbox(Contact producer, Fence fence) {
    this.fence = fence;
    this.claims = new ServiceClient(producer);
    this.producer = new ServiceClient(producer);
  }

  @Override
  public Claim claim(int most, Duration patience) {
    var body = object().put("max", most).put("wait_ms", patience.toMillis());
    try {
      var reply = claims.post("outbox/claims", body.toString(), patience.plus(LONGEST_REQUEST));
      return claim(reply.requireOk(PRODUCER));
    } catch (PeerFailed e) {
      if (claims.isClosed()) {
        return NOTHING_MORE;
      }
      throw e;
    }
  }

  @Override
  public ReportResult report(Report report) {
    var body = object();
    report.claim().ifPresent(claim -> body.put("claim", claim));
    // All events of a report are from one outbox.
    var origin = report.receipts().getFirst().event().origin();
    origin.source().ifPresent(source -> body.put("source", source.value()));
    report
        .failure()
        .ifPresent(
            why -> body.put("failure", why.substring(0, Math.min(why.length(), LONGEST_FAILURE))));
    var receipts = body.putArray("receipts");
    report.receipts().forEach(receipt -> receipts.add(receipt(receipt)));
    var reply = producer.post("outbox/receipts" + query(report), body.toString(), LONGEST_REQUEST);
    if (reply.isTooLarge() && receipts.size() > 1) {
      // Only the last part names the claim, because that ends the lease.
      var all = report.receipts();
      int middle = all.size() / 2;
      report(new Report(Optional.empty(), all.subList(0, middle), report.failure()));
      return report(new Report(report.claim(), all.subList(middle, all.size()), report.failure()));
    }
    return kept(reply.requireOk(PRODUCER), receipts.size());
  }

  /** Events that reached no consumer can be reported whichever one is paired. */
  private String query(Report report) {
    boolean isUndelivered =
        report.receipts().stream()
            .allMatch(
                each -> each.result() == RelayWord.RETURNED || each.result() == RelayWord.SENT);
    return isUndelivered ? "" : fence.consumer().map(id -> "?consumer=" + id).orElse("");
  }

  /**
   * A committed event by its id, whatever became of it.
   *
   * @return nothing where none is committed
   * @throws PeerFailed if the producer does not say, or what it says does not fit together
   */
  public Optional<ClaimedEvent> find(EventId id) {
    // The epoch is read first, because a later one would imply no conflict time for the event.
    var epochReply = producer.get("epoch", LONGEST_REQUEST);
    var reply = producer.get("outbox/" + id.encoded(), LONGEST_REQUEST);
    if (reply.status() == 404 && reply.text("code").equals(Optional.of("not_found"))) {
      return Optional.empty();
    }
    var fields = reply.requireOk(PRODUCER).fields();
    var voided = fields.value("voided_by").map(Fields::ofAnswer).flatMap(Signature::read);
    var reading = fields.value("event").map(EventReader::read);
    if (!(reading.orElse(null) instanceof EventReader.Reading.Read(var event))
        || !event.eventId().equals(id)
        || !fields.digest("digest").equals(Optional.of(event.digest()))) {
      throw reply.failed("the event does not match its digest");
    }
    var epoch = epochReply.requireOk(PRODUCER).fields();
    var origin =
        new Origin(epoch.spelled("source", SourceId.RULE, SourceId::parse), Optional.empty());
    var body = DeliveredEvent.write(event.body(), voided);
    var trace = fields.trace(TraceParent.NAME);
    var committedAt = time(fields, ClaimedEvent.COMMITTED_AT);
    // The delivery has no mark from which the consumer could derive this time.
    var implied =
        committedAt.flatMap(at ->
            epoch
                .whole(
                    "epoch",
                    "must be a second",
                    number -> number > 0 && number <= Instant.MAX.getEpochSecond())
                .flatMap(number -> Mark.conflictsBefore(number, at)));
    return Optional.of(
        new ClaimedEvent(
            id,
            event.flowId(),
            event.digest(),
            body,
            trace,
            committedAt,
            time(fields, ClaimedEvent.CONFLICTS_BEFORE).or(() -> implied),
            origin));
  }

  /**
   * Ends the wait for a claim, which comes back empty. What is being reported is reported to its
   * end.
   */
  @Override
  public void close() {
    claims.close();
  }

  private static ObjectNode receipt(Receipt receipt) {
    var event = receipt.event();
    var item = object().put("event_id", event.eventId().value());
    item.put("result", receipt.result().word());
    return receipt.result().isDelivered() ? item.put("digest", event.digest().value()) : item;
  }

  /** A page of something between is answered 200, too, and keeps nothing. */
  private static ReportResult kept(Reply reply, int most) {
    var fields = reply.fields();
    var kept =
        fields.whole(
            "kept",
            "must be the number of recorded results",
            number -> 0 <= number && number <= most);
    if (kept.isEmpty()) {
      throw reply.failed("the response does not match the report");
    }
    return fields.word("result", ReportResult.class).orElse(ReportResult.KEPT);
  }

  private static Claim claim(Reply reply) {
    var fields = reply.fields();
    var id = fields.spelled("claim", "must be a claim", Optional::of);
    var lease =
        fields.whole("lease_ms", "must be a duration", ms -> 0 < ms && ms <= LONGEST_LEASE_MS);
    var events = fields.elements("events", 0, Limits.BATCH_EVENTS);
    var goesOn = fields.flag("goes_on");
    var origin =
        new Origin(
            ifGiven(fields, "source", SourceId.RULE, SourceId::parse),
            ifGiven(fields, "mark", Mark.RULE, Mark::parse));
    if (!fields.faults().isEmpty()) {
      throw reply.failed("the response is not a valid claim");
    }
    return new Claim(
        id.orElseThrow(),
        Duration.ofMillis(lease.orElseThrow()),
        events.orElseThrow().stream().map(event -> claimed(event, origin)).toList(),
        goesOn.orElseThrow());
  }

  private static <T> Optional<T> ifGiven(
      Fields fields, String name, String rule, Function<String, Optional<T>> parse) {
    return fields.has(name) ? fields.spelled(name, rule, parse) : Optional.empty();
  }

  private static ClaimedEvent claimed(Json element, Origin origin) {
    var fields = Fields.ofAnswer(element);
    var id = fields.eventId("event_id");
    var flow = fields.flowId("flow_id");
    var digest = fields.digest("digest");
    var body = fields.spelled("body", "must be an event", Optional::of);
    if (!fields.faults().isEmpty()) {
      throw new PeerFailed("the claim contains an unreadable event: " + fields.faults());
    }
    return new ClaimedEvent(
        id.orElseThrow(),
        flow.orElseThrow(),
        digest.orElseThrow(),
        body.orElseThrow(),
        fields.trace(TraceParent.NAME),
        time(fields, ClaimedEvent.COMMITTED_AT),
        time(fields, ClaimedEvent.CONFLICTS_BEFORE),
        origin);
  }

  /** An event may have none, and an unreadable one is no reason to fail the claim. */
  private static Optional<Instant> time(Fields event, String name) {
    return ifGiven(event, name, "must be a time", Timestamp::parse);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** Names the consumer that a request is about, so that both services can refuse another one. */
  @FunctionalInterface
  public interface Fence {

    /**
     * The consumer's ID; nothing if a proxy hides the routes for pairing.
     *
     * @throws PeerFailed if the producer does not deliver to it, or that is not known yet
     */
    Optional<String> consumer();
  }
}
