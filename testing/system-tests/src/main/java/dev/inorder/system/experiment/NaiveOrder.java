package dev.inorder.system.experiment;

import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.time.InstantSource;
import java.util.List;

/**
 * What a consumer comes to that takes every event once and in the order of arrival.
 *
 * @param answers what became of each arrival
 * @param projection its state in the end
 */
public record NaiveOrder(List<String> answers, List<String> projection) implements Finding {
  private static final Schema SCHEMA =
      new Schema(0x4E414956, NaiveOrder.class, List.of("naive-consumer.sql"));

  /** Brings it the steps 3, 1, 2 and 3 once more. */
  public static NaiveOrder run(Trial trial) {
    var file = trial.folder().resolve("naive.db");
    var steps = Step.of("A", Trial.AMOUNT);
    var arriving = List.of(steps.get(2), steps.get(0), steps.get(1), steps.get(2));
    try (var database = SqliteDatabase.open(file, SCHEMA, InstantSource.system(), ignored -> {})) {
      var answers = arriving.stream().map(step -> database.write(tx -> receive(tx, step))).toList();
      return new NaiveOrder(
          answers, new Tables(file).rows("SELECT flow_id, last_seq, state, held FROM projection"));
    }
  }

  @Override
  public String line() {
    return answers + " ends as " + projection + ": wrong";
  }

  private static String receive(Transaction tx, Step step) {
    if (tx.change("INSERT OR IGNORE INTO seen (event_id) VALUES (?)", step.eventId()) == 0) {
      return "duplicate";
    }
    int held = step.kind().equals("released") ? 0 : step.amount();
    tx.change(
        "INSERT OR REPLACE INTO projection (flow_id, last_seq, state, held) VALUES (?, ?, ?, ?)",
        step.flow(),
        step.seq(),
        step.kind(),
        held);
    return "done";
  }
}
