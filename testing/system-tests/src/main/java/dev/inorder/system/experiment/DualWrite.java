package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Service;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/**
 * What is left of a step whose flow and event are two commits, when the program ends between them.
 *
 * @param code the exit code of the program that wrote so
 * @param claimed how many events the relay is given
 * @param disk what is on both disks in the end
 */
public record DualWrite(int code, int claimed, Disk disk) implements Finding {
  /** The exit code of a program that ended between the two commits. */
  private static final int CODE = 81;

  /** The unsafe program: it commits a flow's first step, and ends before it writes the event. */
  public static void main(String[] arguments) {
    var database =
        SqliteDatabase.open(
            Path.of(arguments[0]), ProducerSchema.SQLITE, InstantSource.system(), ignored -> {});
    database.write(tx ->
        tx.change("INSERT INTO flow (flow_id, seq, state, amount) VALUES ('A', 1, 'reserved', 3)"));
    Runtime.getRuntime().halt(CODE);
  }

  /** Runs the unsafe program, and then the three real ones on what it left. */
  public static DualWrite run(Trial trial) {
    int code = runUnsafe(trial.stack().database(Service.PRODUCER));
    trial.startServices();
    trial.stack().start(Service.RELAY);
    trial.stack().client(Service.RELAY);
    var claim = trial.producer().post("/outbox/claims", "{\"max\":10,\"wait_ms\":0}");
    return new DualWrite(code, claim.body().path("events").size(), trial.disk());
  }

  @Override
  public String line() {
    return "exit %d, flows %d, outbox %d: the event is lost"
        .formatted(code, disk.flow().size(), disk.outbox().size());
  }

  private static int runUnsafe(Path file) {
    var process = OwnProcess.start(DualWrite.class, file.toString());
    return process.onExit().orTimeout(30, TimeUnit.SECONDS).join().exitValue();
  }
}
