package dev.inorder.system.experiment;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * What becomes of B behind A, whose first event the consumer refuses: under its id it has another.
 *
 * @param tries what the tries to deliver came to
 * @param disk what is on both disks after them
 */
public record Delivery(List<String> tries, Disk disk) implements Finding {
  private static final int FOREIGN_AMOUNT = 99;

  /** By a relay that always takes the first event that is not accepted: B is never reached. */
  public static Delivery bySimpleRelay(Trial trial) {
    prepare(trial);
    List<String> tries = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      tries.add(deliverFirst(trial));
    }
    return new Delivery(tries, trial.disk());
  }

  /** By the real relay: A is set aside, and B is delivered. */
  public static Delivery byRelay(Trial trial) {
    prepare(trial);
    trial.stack().start(Service.RELAY);
    trial.awaitAccepted(1);
    Trial.await("quarantined", () -> trial.producerTables().count("quarantine") == 1);
    var quarantined = trial.producerTables().rows("SELECT event_id, reason FROM quarantine");
    return new Delivery(quarantined, trial.disk());
  }

  @Override
  public String line() {
    return tries + ", outbox " + disk.outbox();
  }

  private static void prepare(Trial trial) {
    trial.startServices();
    trial.advance(Step.of("A", Trial.AMOUNT).getFirst());
    trial.advance(Step.of("B", Trial.AMOUNT).getFirst());
    trial.receive(Step.of("A", FOREIGN_AMOUNT).getFirst());
  }

  private static String deliverFirst(Trial trial) {
    var waiting = trial.producer().get("/outbox?accepted=false&limit=1").body().path("items");
    JsonNode event = waiting.path(0).path("event");
    var answer = trial.consumer().post("/inbox", event.toString()).summary();
    return event.path("event_id").asText() + " " + answer;
  }
}
