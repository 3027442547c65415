package dev.inorder.producer.relay;

import dev.inorder.event.SourceId;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.continuity.RestoreDetector;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Receives the consumer's progress from relays.
 *
 * @param source what this producer is called by the consumer
 * @param changes told of what changed, once it is on disk
 */
public record ProgressRoutes(
    ProgressStore ledger,
    RestoreDetector recovery,
    SourceId source,
    InstantSource clock,
    Consumer<ProgressStore.StoredProgress> changes) {
  private static final int CHANGES_BYTES = 2 * 1024 * 1024;

  public List<Route> routes(PairingRoutes pairing) {
    return List.of(
        Route.get(Role.READ, "/progress", ignored -> position()),
        pairing.fenced(Route.post(Role.RELAY, "/progress", Set.of("after"), this::keep)));
  }

  private Response position() {
    var position = ledger.position();
    var body =
        ProducerJson.object()
            .put("position", position.text())
            .put("source", source.value())
            .put("awaited", position.isRefilling() || !recovery.isCompared())
            .put("bookmark", ledger.bookmark());
    return Response.json(200, body);
  }

  private Response keep(Request request) {
    var after = request.query().getOrDefault("after", "");
    var told = ChangesJson.read(request.json(CHANGES_BYTES), source);
    recovery.compare(told.latest());
    var kept = ledger.keep(after, told, clock.instant());
    changes.accept(kept);
    var body = ProducerJson.object().put("position", kept.position().text());
    return Response.json(200, kept.position().isRefilling() ? body.put("awaited", true) : body);
  }
}
