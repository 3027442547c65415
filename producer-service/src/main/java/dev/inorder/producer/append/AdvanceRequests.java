package dev.inorder.producer.append;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventFields;
import dev.inorder.event.EventReader;
import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.FlowId;
import dev.inorder.event.Json;
import dev.inorder.event.Kind;
import dev.inorder.event.Limits;
import dev.inorder.event.StrictJson;
import dev.inorder.flowtypes.HttpEventBodies;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.append.HttpAdvanceFields.Said;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.BuiltInFlow;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads advances (protocol.md, Producer). */
record AdvanceRequests(FlowTypes types, Schemas schemas) {
  private static final Set<String> FIELDS =
      Set.of("event_id", "expected_seq", "kind", "schema", "payload");
  private static final Set<String> FIELDS_OF_ONE_OF_MANY =
      Set.of("flow_id", "event_id", "expected_seq", "kind", "schema", "payload");
  private static final String COMMITTED_AT = "committed_at";
  private static final Set<String> FIELDS_OF_RECOVERED =
      Set.of("flow_id", "event_id", "expected_seq", "kind", "schema", "payload", COMMITTED_AT);
  private static final String EXPECTED_SEQ_RULE = "must be an integer from 0 to 9007199254740990";
  private static final int DEFAULT_SCHEMA = 1;

  /** What becomes of a typed payload that violates its JSON Schema. */
  enum Schemas {
    ENFORCE,
    /** For recovered events, which SQL may have appended without validation. */
    IGNORE
  }

  /** What one of many turned out to be. */
  sealed interface ParsedAdvance {
    record Read(Advance advance) implements ParsedAdvance {}

    /** Not an advance, and every reason why. */
    record NotAnAdvance(List<Fault> faults) implements ParsedAdvance {}
  }

  /**
   * Reads an advance of one flow.
   *
   * @param beside what the request says beside the body, which may then leave it out
   * @throws dev.inorder.kit.http.RequestRejected if the body is not an advance
   */
  Advance read(FlowId flow, HttpAdvanceFields beside, byte[] body) {
    var fields = Fields.of(JsonRequests.parse(HttpEventBodies.check(body, "kind")), FIELDS);
    beside
        .eventId()
        .filter(
            said -> !new EventFields(fields, "kind").checkId(said.where(), said.value().value()))
        .ifPresent(ignored -> JsonRequests.requireNone(fields.faults()));
    var advance = advance(Optional.of(flow), beside, fields);
    JsonRequests.requireNone(BuiltInFlow.faultsWithHint(fields));
    return advance.orElseThrow();
  }

  /** Reads the text of one of many advances. */
  ParsedAdvance read(byte[] line, HttpAdvanceFields beside) {
    return switch (StrictJson.read(HttpEventBodies.check(line, "kind"))) {
      case StrictJson.Reading.Read(var value) -> read(value, beside);
      case StrictJson.Reading.NotJson(var fault) -> new ParsedAdvance.NotAnAdvance(List.of(fault));
    };
  }

  /** Reads one of many advances, each of which names its flow. */
  ParsedAdvance read(Json value, HttpAdvanceFields beside) {
    var fields =
        Fields.of(value, schemas == Schemas.IGNORE ? FIELDS_OF_RECOVERED : FIELDS_OF_ONE_OF_MANY);
    return advance(fields.flowId("flow_id"), beside, fields)
        .<ParsedAdvance>map(ParsedAdvance.Read::new)
        .orElseGet(() -> new ParsedAdvance.NotAnAdvance(BuiltInFlow.faultsWithHint(fields)));
  }

  /** Empty where any of the fields is at fault. */
  private Optional<Advance> advance(
      Optional<FlowId> flow, HttpAdvanceFields beside, Fields fields) {
    var bounds = new EventFields(fields, "kind");
    flow.ifPresent(id -> bounds.checkId("flow_id", id.value()));
    var eventId = Said.orIn(fields, "event_id", beside.eventId(), bounds::eventId);
    var placement =
        BuiltInFlow.mayOmit(bounds, fields, "expected_seq") && beside.expectedSeq().isEmpty()
            ? Advance.Placement.END
            : Advance.Placement.EXPECTED;
    var expectedSeq =
        placement == Advance.Placement.END ? Optional.of(0L) : expectedSeq(fields, beside);
    var kind = fields.kind("kind");
    if (schemas == Schemas.ENFORCE && kind.filter(Kind::isReserved).isPresent()) {
      fields.fault(
          "kind",
          "is reserved for Inorder's own events; to erase a flow, use POST /flows/{flow_id}/erase");
      return Optional.empty();
    }
    var schema = fields.has("schema") ? fields.schema("schema") : Optional.of(DEFAULT_SCHEMA);
    var payload =
        BuiltInFlow.mayOmit(bounds, fields, "payload")
            ? Optional.of(Data.EMPTY)
            : bounds.data("payload");
    var valid =
        BuiltInFlow.kindToValidate(bounds, kind)
            .flatMap(known ->
                schema.flatMap(
                    version -> payload.flatMap(data -> validate(fields, known, version, data))));
    var committedAt =
        schemas == Schemas.IGNORE && fields.has(COMMITTED_AT)
            ? fields.spelled(COMMITTED_AT, "must be a time in RFC 3339", Timestamp::parse)
            : Optional.<Instant>empty();
    if (!fields.faults().isEmpty()) {
      return Optional.empty();
    }
    var reading =
        Event.of(
            eventId.orElseThrow(),
            flow.orElseThrow(),
            expectedSeq.orElseThrow() + 1,
            kind.orElseThrow(),
            schema.orElseThrow(),
            payload.orElseThrow());
    return switch (reading) {
      case EventReader.Reading.Read(var event) ->
          valid.map(checked ->
              new Advance(
                  event, placement, checked.type, checked.amount, beside.trace(), committedAt));
      case EventReader.Reading.NotAnEvent(var faults) -> {
        faults.forEach(fields::fault);
        yield Optional.empty();
      }
    };
  }

  private static Optional<Long> expectedSeq(Fields fields, HttpAdvanceFields beside) {
    return Said.orIn(
        fields,
        "expected_seq",
        beside.expectedSeq(),
        name ->
            fields.whole(name, EXPECTED_SEQ_RULE, seq -> 0 <= seq && seq < Limits.LARGEST_INTEGER));
  }

  private record Validated(FlowType type, long amount) {}

  /** Runs outside the transaction, on a cached definition. Only a current one may refuse. */
  private Optional<Validated> validate(Fields fields, Kind kind, int version, Data payload) {
    var cached = FlowType.named(kind.type(), types::findCached);
    if (cached.isEmpty()) {
      fields.fault(FlowType.unknown(kind));
      return Optional.empty();
    }
    var result = cached.get().validate(kind, version, payload);
    if (result instanceof FlowType.Validation.Valid(long amount)) {
      return Optional.of(new Validated(cached.get(), amount));
    }
    if (schemas == Schemas.IGNORE
        && !cached.get().needsValidPayload()
        && result instanceof FlowType.Validation.Invalid) {
      return Optional.of(new Validated(cached.get(), 0));
    }
    if (kind.type()
        .flatMap(types::find)
        .filter(now -> !now.digest().equals(cached.get().digest()))
        .isPresent()) {
      return validate(fields, kind, version, payload);
    }
    result.faults().forEach(fields::fault);
    return Optional.empty();
  }
}
