package dev.inorder.producer.store;

import ch.qos.logback.core.filter.Filter;
import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.GroupCommit;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.Advance;
import dev.inorder.producer.AdvanceOutcome;
import dev.inorder.producer.FlowReport;
import dev.inorder.producer.Flows;
import dev.inorder.producer.Situation;
import dev.inorder.types.store.FlowTypeTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The flows in a shared database. The way to its server costs more than what is done there, so
 * steps that come at the same time are read, decided on and written together.
 */
public final class SharedFlows implements Flows {
  /** What one flow waits for, which another process may have, must not hold up the others. */
  private static final String DO_NOT_WAIT_LONG = "SET LOCAL lock_timeout = '100ms'";

  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;
  private final Flows reports;
  private final GroupCommit<Wish, List<AdvanceOutcome>> group =
      new GroupCommit<>(this::advanceTogether, this::advanceAlone);

  public SharedFlows(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    this.reports = new SqlFlows(database, clock);
  }

  private record Wish(List<Advance> requests, int room) {}

  /** A batch is a group by itself. */
  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    var wish = new Wish(requests, room);
    return requests.size() == 1 ? group.commit(wish) : advanceAlone(wish);
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return reports.find(flow);
  }

  @Override
  public Optional<Situation> situation(FlowId flow) {
    return reports.situation(flow);
  }

  @Override
  public List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit) {
    return reports.list(filter, after, limit);
  }

  private List<AdvanceOutcome> advanceAlone(Wish wish) {
    return database.write(tx -> advance(tx, List.of(wish))).getFirst();
  }

  private List<List<AdvanceOutcome>> advanceTogether(List<Wish> wishes) {
    return database.write(tx -> {
      tx.change(DO_NOT_WAIT_LONG);
      return advance(tx, wishes);
    });
  }

  private List<List<AdvanceOutcome>> advance(Transaction tx, List<Wish> wishes) {
    var requests = wishes.stream().flatMap(wish -> wish.requests().stream());
    var ledger = new CommittedLedger(tx, types.in(tx), requests.map(Advance::event).toList());
    var outcomes =
        wishes.stream()
            .map(wish -> SqlFlows.inTurn(wish.requests(), wish.room(), ledger::decide))
            .toList();
    ledger.write(tx, clock.instant());
    return outcomes;
  }
}
