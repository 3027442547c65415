package dev.inorder.producer.epoch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Problem.Refused;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Route.Role;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.model.Epoch;
import java.time.InstantSource;
import java.util.List;

/** Shows the producer's source ID and epoch, and lets an operator resume after a restore. */
public record EpochRoutes(
    RestoreDetector recovery, SourceId source, InstantSource clock, Runnable resumed) {
  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/epoch", ignored -> answer(recovery.epochForRelay())),
        Route.post(Role.OPERATE, "/epoch", this::goOn));
  }

  private Response goOn(Request request) throws InterruptedException {
    var by = HttpInterventions.signature(request);
    if (recovery.isRestored()) {
      // The epoch's number is a whole second, by which consumers tell recommitted events from new
      // ones.
      // The further half second allows for a database server whose clock is behind.
      Thread.sleep(1_500 - clock.millis() % 1_000);
    }
    var epoch = recovery.goOn(by).orElseThrow(EpochRoutes::notRestored);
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

  private static Refused notRestored() {
    var detail = "there is nothing to resume, so the current epoch continues; nothing was written";
    return new Refused(new Problem(409, "not_restored", "The producer was not restored", detail));
  }
}
