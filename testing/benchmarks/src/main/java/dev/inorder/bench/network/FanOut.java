package dev.inorder.bench.network;

import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.harness.Target;
import dev.inorder.bench.harness.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Compares a producer that has eight readers with one that has one. The readers share the cores, so
 * only the appending backend's own work counts as the cost of {@code append}.
 */
final class FanOut {
  private static final int READERS = 8;
  private static final int RATE = 500;
  private static final int TURN_EVENTS = 1_500;
  private static final double LIMIT = 1.1;

  private static final String OF_APPEND =
      """
      SELECT sum(%s) FROM pg_stat_statements JOIN pg_database ON oid = dbid
      WHERE datname = '%s' AND query LIKE '%%outbox.append(%%'
      """;

  private static final String ROWS_WRITTEN =
      """
      SELECT relname, written FROM (
        SELECT relname, sum(n_tup_ins + n_tup_upd + n_tup_del) AS written FROM pg_stat_user_tables GROUP BY relname) AS tables
      WHERE written > 0 ORDER BY written DESC
      """;

  private final Network network;
  private final Member one;
  private final Member eight;
  private final List<Member> readers = new ArrayList<>();

  private FanOut(Network network) {
    this.network = network;
    this.one = network.add("one").start(List.of(), "");
    this.eight = network.add("eight").start(List.of(), "");
    List.of(one, eight).forEach(Member::ready);
    for (int i = 0; i < READERS; i++) {
      readers.add(
          network
              .add("reader" + i)
              .start(i == 0 ? List.of(one, eight) : List.of(eight), "")
              .ready());
    }
  }

  static List<Target> measure(Network network) {
    return new FanOut(network).compare();
  }

  private List<Target> compare() {
    var both = List.of(one, eight);
    both.forEach(this::turn);
    network.statistics().execute("SELECT pg_stat_statements_reset()");
    var cpu =
        new Rounds<>(both, network.scaled(7, 3), "CPU us per append", this::turn, network.out());
    network.out().println("  " + cpu.ratio(eight, one));
    both.forEach(producer -> readersOf(producer).forEach(reader -> reader.verify(producer)));
    return List.of(
        ratio(
            "buffers per append",
            producer -> ofAppend("shared_blks_hit + shared_blks_read", producer)),
        ratio("WAL bytes per append", producer -> ofAppend("wal_bytes", producer)),
        ratio("rows written per event", this::rowsPerEvent));
  }

  private Target ratio(String name, ToDoubleFunction<Member> figure) {
    double ofOne = figure.applyAsDouble(one);
    double ofEight = figure.applyAsDouble(eight);
    network
        .out()
        .printf(Locale.ROOT, "  %s: %.3f with 1 reader, %.3f with 8%n", name, ofOne, ofEight);
    return Target.atMost("append: %s, 8 readers over 1".formatted(name), ofEight / ofOne, LIMIT);
  }

  private List<Member> readersOf(Member producer) {
    return producer.equals(one) ? readers.subList(0, 1) : readers;
  }

  /** Returns the appending backend's CPU time per event, in microseconds. */
  private double turn(Member producer) {
    int events = network.scaled(TURN_EVENTS, RATE);
    long backend = producer.session().number("SELECT pg_backend_pid()");
    double before = Usage.of(backend).cpuSeconds();
    producer.append(RATE, events);
    double micros = (Usage.of(backend).cpuSeconds() - before) * 1e6 / events;
    readersOf(producer).forEach(reader -> reader.awaitApplied(producer));
    return micros;
  }

  private double ofAppend(String columns, Member producer) {
    var statistics = network.statistics();
    return statistics.number(OF_APPEND.formatted(columns, producer))
        / (double) statistics.number(OF_APPEND.formatted("calls", producer));
  }

  /** Since the database was created. A backend is only sure to have reported once it has exited. */
  private double rowsPerEvent(Member producer) {
    producer.close();
    Stand.await(
        () ->
            -network
                .statistics()
                .number(
                    "SELECT count(*) FROM pg_stat_activity WHERE datname = '%s'"
                        .formatted(producer)),
        0,
        100_000_000,
        () -> "the backends of " + producer + " have not exited");
    try (var session = new Session(producer.databaseUrl())) {
      var rows = session.numbers(ROWS_WRITTEN);
      network
          .out()
          .printf("  rows written at %s for %d events: %s%n", producer, producer.events(), rows);
      return rows.values().stream().mapToLong(count -> count).sum() / (double) producer.events();
    }
  }
}
