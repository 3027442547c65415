package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.util.Map;

/**
 * What an exit leaves behind and what becomes of it.
 *
 * @param code the exit code of the program that ended
 * @param before what was on both disks after that, before anything was started again
 * @param again the word that the same advance was answered with, asked once more
 * @param after what was on both disks in the end
 */
public record CrashTrial(int code, Disk before, String again, Disk after) implements Finding {

  /** Drives the first step of flow A into an exit, looks, and starts again what ended. */
  public static CrashTrial run(CrashPoint exit, Trial trial) {
    var step = Step.of("A", Trial.AMOUNT).getFirst();
    start(Service.PRODUCER, exit, trial);
    start(Service.CONSUMER, exit, trial);
    // On PostgreSQL a relay could claim the event between its commit and the halt.
    boolean startsRelayLate = exit.operation() == CrashPoint.Operation.ADVANCE;
    if (!startsRelayLate) {
      start(Service.RELAY, exit, trial);
    }
    Trial.withoutAnswer(() -> trial.advance(step));
    if (exit.operation() == CrashPoint.Operation.APPLY) {
      trial.awaitAccepted(1);
      Trial.withoutAnswer(() -> trial.consumer().post("/projection/A/apply", "{}"));
    }
    var victim = trial.stack().process(exit.victim());
    Trial.await("crash point " + exit, () -> !victim.isAlive());
    int code = victim.ended().join();
    var before = trial.disk();
    trial.start(exit.victim(), Map.of());
    if (startsRelayLate) {
      start(Service.RELAY, exit, trial);
    }
    var again = trial.advance(step);
    trial.restartApplying();
    trial.awaitEffects(1);
    return new CrashTrial(code, before, again, trial.disk());
  }

  @Override
  public String line() {
    return "exit %d, then %s, effects %d".formatted(code, again, after.effect().size());
  }

  private static void start(Service service, CrashPoint exit, Trial trial) {
    trial.start(service, exit.settings(service, trial.folder()));
  }
}
