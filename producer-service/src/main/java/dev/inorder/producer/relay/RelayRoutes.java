package dev.inorder.producer.relay;

import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.Digest;
import dev.inorder.event.Fields;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.RelayWord;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.HttpEventBodies;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.Dispatch.ReportResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets relays claim events and report their receipts.
 *
 * @param source what this producer is called by the consumer
 * @param reports told of each report, once it is on disk
 */
public record RelayRoutes(
    Dispatch dispatch,
    Function<List<OutboxEntry>, Map<Digest, Signature>> voidedBy,
    RestoreDetector recovery,
    SourceId source,
    Consumer<ReportResult> reports) {
  private static final int LONGEST_WAIT_MS = 30_000;
  private static final int LONGEST_NAME = 100;

  /** Bytes of a report of as many receipts as there may be, with ids of any length. */
  private static final int REPORT_BYTES = 2 * 1024 * 1024;

  private static final int LONGEST_FAILURE = 500;

  /**
   * Sent for a damaged body, which might pass for another flow's event. The consumer refuses it.
   */
  private static final String DAMAGED = "{\"damaged\":true}";

  public List<Route> routes(PairingRoutes pairing) {
    return List.of(
        Route.post(Role.RELAY, "/outbox/claims", this::claim),
        pairing.fenced(Route.post(Role.RELAY, "/outbox/receipts", this::report)));
  }

  /** Makes a route reject relays, for a producer that has no relay. */
  public static Route switchedOff(Route route) {
    var off =
        ProblemCode.FORBIDDEN.problem(
            "this producer serves only readers, because it is a node or PRODUCER_RELAY is off");
    return route.role() == Role.RELAY
        ? route.onlyAfter(ignored -> {
          throw new RequestRejected(off);
        })
        : route;
  }

  private Response claim(Request request) throws InterruptedException {
    var fields = JsonRequests.fields(request, Set.of("max", "wait_ms"));
    var most = JsonRequests.whole(fields, "max", 1, Limits.BATCH_EVENTS);
    var wait = JsonRequests.whole(fields, "wait_ms", 0, LONGEST_WAIT_MS);
    JsonRequests.requireNone(fields.faults());
    return answer(
        dispatch.claim(
            Math.toIntExact(most.orElseThrow()),
            request.beginWait(Duration.ofMillis(wait.orElseThrow()), Role.RELAY, 0)));
  }

  private Response answer(Claim claim) {
    var body = ProducerJson.object().put("claim", claim.id());
    body.put("lease_ms", claim.lease().toMillis()).put("goes_on", claim.goesOn());
    body.put("source", source.value());
    var rule = recovery.ruleForRelay();
    rule.markOf(claim.entries(), claim.late()).ifPresent(mark -> body.put("mark", mark.toString()));
    var events = body.putArray("events");
    var voided = voidedBy.apply(claim.entries());
    for (var entry : claim.entries()) {
      var digest = entry.digest();
      var event =
          HttpEventBodies.ids(entry)
              .put("digest", digest.value())
              .put(
                  "body",
                  entry.isFramed()
                      ? DeliveredEvent.write(entry.body(), Optional.ofNullable(voided.get(digest)))
                      : DAMAGED);
      entry.trace().ifPresent(trace -> event.put(TraceParent.NAME, trace.value()));
      entry.times().committedAt().ifPresent(at -> event.put("committed_at", Timestamp.of(at)));
      rule.conflictsBefore(entry).ifPresent(at -> event.put("conflicts_before", Timestamp.of(at)));
      events.add(event);
    }
    return Response.json(200, body);
  }

  private Response report(Request request) {
    var fields =
        JsonRequests.fields(
            request, REPORT_BYTES, Set.of("claim", "source", "receipts", "failure"));
    var claim = text(fields, "claim", LONGEST_NAME);
    requireOwn(fields, source);
    // It may repeat what the consumer said, whatever that was, and PostgreSQL keeps no NUL.
    var failure =
        text(fields, "failure", LONGEST_FAILURE).map(said -> said.replace('\0', '\uFFFD'));
    var elements = fields.elements("receipts", 1, Limits.BATCH_EVENTS);
    var receipts = receipts(JsonRequests.require(fields, elements));
    var reported = dispatch.report(new Report(claim, receipts, failure));
    reports.accept(reported);
    var leftOut = reported.kept().leftOut();
    var body = ProducerJson.object().put("result", reported.isStale() ? "stale_lease" : "kept");
    var names = body.put("kept", receipts.size() - leftOut.size()).putArray("left_out");
    leftOut.forEach(receipt -> names.add(receipt.eventId().value()));
    return Response.json(200, body);
  }

  /** Another producer may have identical events, whose receipts would mark these as accepted. */
  public static void requireOwn(Fields fields, SourceId source) {
    if (fields.has("source")) {
      var rule =
          "must be %s, this producer's source ID; reports for other producers are rejected"
              .formatted(source);
      fields.spelled("source", rule, text -> SourceId.parse(text).filter(source::equals));
    }
  }

  private static Optional<String> text(Fields fields, String name, int most) {
    var rule = "must be a string of at most " + most + " characters";
    return JsonRequests.optionalText(fields, name, rule, text -> text.length() <= most);
  }

  private static List<Receipt> receipts(List<Json> elements) {
    List<Receipt> receipts = new ArrayList<>();
    for (int i = 0; i < elements.size(); i++) {
      receipts.add(receipt(elements.get(i), "/receipts/" + i));
    }
    return receipts;
  }

  private static Receipt receipt(Json element, String pointer) {
    var fields = Fields.of(element, Set.of("event_id", "result", "digest"));
    var id = fields.eventId("event_id");
    var word = fields.word("result", RelayWord.class);
    Optional<Digest> digest =
        word.filter(RelayWord::isDelivered).flatMap(ignored -> fields.digest("digest"));
    JsonRequests.requireNone(fields.faults().stream().map(fault -> fault.within(pointer)).toList());
    var event = id.orElseThrow();
    return switch (word.orElseThrow()) {
      case ACCEPTED, DUPLICATE -> new Receipt.Delivered(event, digest.orElseThrow());
      case ID_CONFLICT -> new Receipt.Quarantine(event, ReceiveWord.ID_CONFLICT);
      case SEQUENCE_CONFLICT -> new Receipt.Quarantine(event, ReceiveWord.SEQUENCE_CONFLICT);
      case INVALID_EVENT -> new Receipt.Quarantine(event, ReceiveWord.INVALID_EVENT);
      case INBOX_FULL, DEFERRED -> new Receipt.Deferred(event);
      case RETURNED -> new Receipt.Returned(event);
      case SENT -> new Receipt.Sent(event);
    };
  }
}
