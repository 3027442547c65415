package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.util.List;

/**
 * Where flows stand at moments of a scenario.
 *
 * @param moments what was on both disks, moment by moment
 */
public record Standing(List<Moment> moments) implements Finding {

  /**
   * A moment.
   *
   * @param disk what was on both disks then
   * @param bodies the events as the inbox had them, byte for byte
   */
  public record Moment(String when, Disk disk, List<String> bodies) {}

  /** Three steps are delivered to a consumer that does not apply. */
  public static Standing acceptedIsNotApplied(Trial trial) {
    trial.startServices();
    Step.of("A", Trial.AMOUNT).forEach(trial::advance);
    trial.stack().start(Service.RELAY);
    trial.awaitAccepted(3);
    return new Standing(List.of(moment("accepted", trial)));
  }

  /** Steps 2 and 3 come in a schema that the consumer decodes only later. */
  public static Standing blockedUntilItsSchemaIsSupported(Trial trial) {
    trial.startServices();
    var steps = Step.of("A", Trial.AMOUNT);
    trial.advance(steps.getFirst());
    for (var step : steps.subList(1, 3)) {
      var newer = step.advance().replace("\"schema\":1", "\"schema\":2").replace("amount", "units");
      trial.producer().post(step.advancePath(), newer);
    }
    trial.stack().start(Service.RELAY);
    trial.awaitAccepted(3);
    trial.restartApplying();
    Trial.await(
        "blocked", () -> trial.consumerTables().count("inbox WHERE state = 'blocked'") == 1);
    var blocked = moment("schema 2 is not supported", trial);
    trial.consumer().put("/schemas/2", "{\"supported\":true}");
    trial.awaitEffects(3);
    return new Standing(List.of(blocked, moment("schema 2 is supported", trial)));
  }

  @Override
  public String line() {
    var last = moments.getLast().disk();
    return "inbox %s, effects %d".formatted(last.inbox(), last.effect().size());
  }

  private static Moment moment(String when, Trial trial) {
    var bodies = trial.consumerTables().rows("SELECT body FROM inbox ORDER BY flow_id, seq");
    return new Moment(when, trial.disk(), bodies);
  }
}
