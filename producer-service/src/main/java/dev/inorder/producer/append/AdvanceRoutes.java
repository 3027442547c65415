package dev.inorder.producer.append;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Event;
import dev.inorder.event.Fields;
import dev.inorder.event.Ledger;
import dev.inorder.event.Limits;
import dev.inorder.flowtypes.HttpEventBodies;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.append.AdvanceRequests.ParsedAdvance;
import dev.inorder.producer.append.AdvanceRequests.Schemas;
import dev.inorder.producer.append.AdvanceResponses.ExampleJson;
import dev.inorder.producer.append.AdvanceResponses.Reached;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.watch.FlowWatches;
import dev.inorder.producer.watch.HttpWait;
import dev.inorder.types.FlowTypes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes that commit events, singly or in batches. */
public record AdvanceRoutes(
    FlowAdvancer advancer,
    FlowTypes types,
    FlowWatches watches,
    Supplier<List<Reader>> readers,
    InstantSource clock) {
  private static final Set<String> PARAMETERS =
      Set.of(HttpWait.WAIT, HttpWait.TIMEOUT_MS, HttpWait.READER, HttpAdvanceFields.EVENT_ID);

  /** Marks events that a consumer still has, and that a restored producer is to commit again. */
  private static final String RECOVERED = "recovered";

  public List<Route> routes() {
    return List.of(
        Route.post(Role.WRITE, "/flows/{flow_id}/advance", PARAMETERS, this::advance),
        Route.post(Role.WRITE, "/flows/advance", Set.of(RECOVERED), this::advanceMany)
            .orLines(this::advanceLines));
  }

  private Response advance(Request request) throws InterruptedException {
    var awaited = HttpWait.ledger(request.query());
    var longest = HttpWait.longest(request);
    var view = HttpWait.view(request, readers);
    var beside = HttpAdvanceFields.of(request, clock);
    var flow = HttpQueries.flowInPath(request);
    var reader = new AdvanceRequests(types, Schemas.ENFORCE);
    var advance =
        ExampleJson.forSingle(beside, clock)
            .read(request, Limits.TYPED_BODY_BYTES, body -> reader.read(flow, beside, body));
    var outcome = advancer.advance(List.of(advance)).getFirst();
    var event = outcome.onDisk();
    var reached =
        awaited.isPresent() && event.isPresent()
            ? Optional.of(
                await(
                    event.get(),
                    new FlowWatches.Awaited(awaited.get(), event.get().seq(), view),
                    request.beginWait(
                        longest, Role.WRITE, Math.toIntExact(advance.event().bytes()))))
            : Optional.<Reached>empty();
    return AdvanceResponses.single(advance, outcome, reached);
  }

  /** Waits until a committed event has come far enough or the time is over, and says how far. */
  private Reached await(Event event, FlowWatches.Awaited awaited, Duration longest)
      throws InterruptedException {
    try {
      var report = watches.await(event.flowId(), awaited, longest);
      return new Reached(
          report.reached(event.seq()),
          awaited.ledger(),
          ProducerJson.exception(report, event.seq()));
    } catch (RuntimeException e) {
      // The event is committed, so an error would make the client think that it failed.
      return new Reached(Ledger.COMMITTED, awaited.ledger(), ProducerJson.object());
    }
  }

  private Response advanceMany(Request request) {
    return Response.jsonArray("results", answer(readBatch(request), advancer(request)).iterator());
  }

  /** The parsed text can be collected once this returns. */
  private List<ParsedAdvance> readBatch(Request request) {
    var beside = HttpAdvanceFields.ofMany(request);
    return ExampleJson.forBatch(clock)
        .read(request, Limits.BATCH_BYTES, body -> readBatch(body, beside, reader(request)));
  }

  private static List<ParsedAdvance> readBatch(
      byte[] body, HttpAdvanceFields beside, AdvanceRequests reader) {
    var fields = Fields.of(JsonRequests.parse(body), Set.of("advances"));
    var elements = fields.elements("advances", 1, Limits.BATCH_EVENTS);

    return HttpEventBodies.readBatch(
        JsonRequests.require(fields, elements),
        element -> reader.read(element, beside),
        reading ->
            reading instanceof ParsedAdvance.Read(var advance) ? advance.event().bytes() : 0);
  }

  private Route.Lines advanceLines(Request request) {
    var beside = HttpAdvanceFields.ofMany(request);
    var advance = advancer(request);
    var reader = reader(request);
    return lines -> answer(lines.stream().map(line -> reader.read(line, beside)).toList(), advance);
  }

  private AdvanceRequests reader(Request request) {
    boolean isRecovered = advancer.isRestored() && request.query().containsKey(RECOVERED);
    return new AdvanceRequests(types, isRecovered ? Schemas.IGNORE : Schemas.ENFORCE);
  }

  /** Chooses between committing new events and recovered ones. */
  private Function<List<Advance>, List<AdvanceOutcome>> advancer(Request request) {
    return switch (request.query().get(RECOVERED)) {
      case null -> advancer::advance;
      case "true" -> advancer::recommit;
      default -> throw Request.invalid(RECOVERED, "must be true or omitted");
    };
  }

  /** Does those that are advances by one transaction, and answers all in their order. */
  private static Stream<ObjectNode> answer(
      List<ParsedAdvance> readings, Function<List<Advance>, List<AdvanceOutcome>> way) {
    List<Advance> advances = new ArrayList<>();
    for (var reading : readings) {
      if (reading instanceof ParsedAdvance.Read(var advance)) {
        advances.add(advance);
      }
    }
    var outcomes = way.apply(advances).iterator();
    return readings.stream()
        .map(reading ->
            switch (reading) {
              case ParsedAdvance.Read(var advance) ->
                  AdvanceResponses.oneOfMany(advance, outcomes.next());
              case ParsedAdvance.NotAnAdvance(var faults) -> AdvanceResponses.oneOfMany(faults);
            });
  }
}
