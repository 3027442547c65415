package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Session;
import java.util.function.Consumer;

/**
 * What Inorder does in both databases for an event. The application's tables, statements and
 * transactions are left out; appending and taking in those transactions count.
 */
final class EventCosts {
  static final String UNCOUNTED = "SET pg_stat_statements.track = none";

  /** An idle backend reports its row counts after ten seconds. */
  private static final int REPORT_SECONDS = 11;

  private static final String ROWS =
      "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_user_tables WHERE schemaname <> 'public'";

  /** The handler's two statements and the caller's one. */
  private static final String OF_APPLICATION =
      "query ~ '^INSERT INTO (flow .flow_id, seq, state, amount|projection .flow_id, last_seq, state, held|effect .flow_id, seq, kind). VALUES'";

  /** PostgreSQL does not count these reliably once they are prepared. */
  private static final String OF_TRANSACTION = "query ~* '^(BEGIN|COMMIT|ROLLBACK)'";

  private static final String NEXT_XID =
      "SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint";

  private final Entrant entrant;
  private final Session server;
  private long rows;

  /** For use within a turn. */
  EventCosts(Entrant entrant) {
    this.entrant = entrant;
    this.server = entrant.cluster().session();
    server.execute("CREATE EXTENSION pg_stat_statements; " + UNCOUNTED);
    this.rows = reportedRows();
  }

  Figures perEvent(Consumer<Driver> load) {
    try (var consumer = new Session(entrant.databases().consumer())) {
      var effects =
          " FROM effect WHERE position > " + consumer.number("SELECT max(position) FROM effect");
      var totals = totals(load);
      long events = consumer.number("SELECT count(*)" + effects);
      long batches =
          consumer.number("SELECT count(DISTINCT " + Cluster.COMMITTED_MICROS + ")" + effects);
      if (sum("calls", OF_APPLICATION) != 3 * events) {
        throw new IllegalStateException(
            "found %d statements of the application for %d events, expected three each"
                .formatted(sum("calls", OF_APPLICATION), events));
      }
      totals
          .put("commits", totals.get("commits") - events - batches)
          .put("handler_commits", (double) batches);
      totals.values().replaceAll((ignored, total) -> total / events);
      return totals;
    }
  }

  private Figures totals(Consumer<Driver> load) {
    track("top");
    server.execute("SELECT pg_stat_statements_reset()");
    long xid = server.number(NEXT_XID);
    long wal = entrant.cluster().walBytes();
    load.accept(entrant.turns().driver());
    FixedRate.sleep(1); // The last receipts and progress updates follow the last effect.
    var totals =
        new Figures()
            .put(
                "wal_bytes",
                (double) (entrant.cluster().walBytes() - wal - sum("wal_bytes", OF_APPLICATION)))
            .put(
                "statements",
                (double) sum("calls", "NOT (%s OR %s)".formatted(OF_APPLICATION, OF_TRANSACTION)))
            .put("commits", (double) commitsSince(xid));
    track("none");
    long before = rows;
    rows = reportedRows();
    return totals.put("row_writes", (double) (rows - before));
  }

  /** Of the transactions that wrote. A subtransaction has its parent's timestamp. */
  private long commitsSince(long xid) {
    return server.number(
        "SELECT count(DISTINCT pg_xact_commit_timestamp(id::text::xid)) FROM generate_series(%d, (%s) - 1) AS id"
            .formatted(xid, NEXT_XID));
  }

  private long sum(String column, String condition) {
    return server.number(
        "SELECT sum(%s) FROM pg_stat_statements WHERE %s".formatted(column, condition));
  }

  private void track(String level) {
    server.execute("ALTER SYSTEM SET pg_stat_statements.track = " + level);
    server.execute("SELECT pg_reload_conf()");
    FixedRate.sleep(0.5); // The backends are signalled asynchronously.
  }

  private long reportedRows() {
    FixedRate.sleep(REPORT_SECONDS);
    long sum = 0;
    for (var url : entrant.databases().all()) {
      try (var session = new Session(url)) {
        sum += session.number(ROWS);
      }
    }
    return sum;
  }
}
