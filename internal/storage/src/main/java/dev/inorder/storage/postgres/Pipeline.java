package dev.inorder.storage.postgres;

import dev.inorder.storage.Call;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Statements;
import dev.inorder.storage.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Queues deferred statements and sends them with the next one whose result is needed. */
final class Pipeline implements Transaction {
  private final Statements statements;
  private final List<Call> queued = new ArrayList<>();
  private int roundTrips;
  private boolean reusesPlans;

  Pipeline(Statements statements) {
    this.statements = statements;
  }

  void add(Call call) {
    queued.add(call);
  }

  void flush() {
    if (!queued.isEmpty()) {
      var calls = List.copyOf(queued);
      queued.clear();
      roundTrips++;
      statements.send(calls);
    }
  }

  @Override
  public Dialect dialect() {
    return Dialect.POSTGRES;
  }

  @Override
  public void reusePlans() {
    if (!reusesPlans) {
      reusesPlans = true;
      Transaction.super.reusePlans();
    }
  }

  @Override
  public void defer(String sql, Object... arguments) {
    add(Call.of(sql, arguments));
  }

  @Override
  public <T> Optional<T> find(String sql, Row.Reader<T> reader, Object... arguments) {
    return list(sql, reader, arguments).stream().findFirst();
  }

  @Override
  public <T> List<T> list(String sql, Row.Reader<T> reader, Object... arguments) {
    return listLater(sql, reader, arguments).get();
  }

  @Override
  public <T> Supplier<List<T>> listLater(String sql, Row.Reader<T> reader, Object... arguments) {
    List<T> rows = new ArrayList<>();
    add(Call.query(sql, row -> rows.add(reader.read(row)), arguments));
    int queuedAt = roundTrips;
    return () -> {
      if (roundTrips == queuedAt) {
        flush();
      }
      return rows;
    };
  }

  @Override
  public int change(String sql, Object... arguments) {
    var changed = new AtomicInteger();
    add(new Call(sql, List.of(arguments), ignored -> {}, changed::set));
    flush();
    return changed.get();
  }

  @Override
  public int[] changeEach(String sql, List<? extends List<?>> arguments) {
    flush();
    return statements.changeEach(sql, arguments);
  }
}
