package dev.inorder.producer.continuity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import java.time.InstantSource;
import java.util.List;

/** Shows the producer's source ID and epoch, and lets an operator resume after a restore. */
public record EpochRoutes(
    RestoreDetector recovery, SourceId source, InstantSource clock, Runnable resumed) {
  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/epoch", ignored -> answer(recovery.latest())),
        Route.post(Role.OPERATE, "/epoch", this::resume));
  }

  private Response resume(Request request) throws InterruptedException {
    var by = HttpInterventions.signature(request);
    if (recovery.isRestored()) {
      // The new epoch must begin in a later second than the last recovered event, or consumers
      // would take that event for a new one. The further half second allows for a slow clock.
      Thread.sleep(1_500 - clock.millis() % 1_000);
    }
    var epoch = recovery.resume(by).orElseThrow(EpochRoutes::notRestored);
    resumed.run();
    return answer(epoch);
  }

  private Response answer(Epoch epoch) {
    var body = ProducerJson.object().put("source", source.value()).put("epoch", epoch.number());
    body.put("since", Timestamp.of(epoch.since()));
    epoch.restored().ifPresent(restored -> body.set("restored", restored(restored)));
    return Response.json(200, body);
  }

  public static ObjectNode restored(Epoch.Restored restored) {
    return ProducerJson.object()
        .put("since", Timestamp.of(restored.since()))
        .put("why", restored.why());
  }

  private static RequestRejected notRestored() {
    var detail = "there is nothing to resume, so the current epoch continues; nothing was written";
    return new RequestRejected(
        new Problem(409, "not_restored", "The producer was not restored", detail));
  }
}
