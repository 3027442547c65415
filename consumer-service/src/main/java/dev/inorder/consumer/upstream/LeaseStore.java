package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.SourceId;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Stores which replica fetches from an upstream, and how that goes. */
public record LeaseStore(Database database) {
  private static final String SQLITE_NOW = "CAST(unixepoch('subsec') * 1000 AS INTEGER)";
  private static final String POSTGRES_NOW =
      "CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)";

  /** No lease is this long, so one that ends later is from before a backward step of the clock. */
  private static final String FARTHEST = "%1$s + 20000";

  /** A lease may lapse for some seconds during a slow fetch or a takeover. */
  private static final Sql IS_FETCHED =
      Sql.on("lease_until BETWEEN %1$s - 10000 AND " + FARTHEST, SQLITE_NOW, POSTGRES_NOW);

  private static final String STATUS_WITH =
      """
      SELECT (SELECT source FROM source WHERE one = 1) AS source, from_now, contact_at, lag, error, error_since, %s AS parked,
        (SELECT count(*) FROM (SELECT 1 FROM stall WHERE reason > '' LIMIT %d) AS blocked) AS blocked, %%s AS is_fetched
      FROM upstream\
      """
          .formatted(ParkedTable.STALLED, InboxTotals.COUNTED_UP_TO);

  private static final Sql STATUS = Sql.on(STATUS_WITH, IS_FETCHED.sqlite(), IS_FETCHED.postgres());

  private static final Sql LEASE =
      Sql.on(
          """
          UPDATE upstream SET lease_owner = ?1, lease_until = %1$s + ?2, error = ?4, error_since = CAST(?5 AS bigint),
            contact_at = coalesce(CAST(?6 AS bigint), contact_at), lag = coalesce(CAST(?7 AS bigint), lag)
          WHERE lease_owner = ?1 OR lease_until <= %1$s OR ?3 = 1 OR lease_until > \
          """
              + FARTHEST,
          SQLITE_NOW,
          POSTGRES_NOW);

  private static final Sql IS_LEASED =
      Sql.on(
          "SELECT 1 FROM upstream WHERE lease_owner <> ? AND lease_until BETWEEN %1$s + 1 AND "
              + FARTHEST,
          SQLITE_NOW,
          POSTGRES_NOW);

  /**
   * Takes or renews the lease, and publishes how fetching goes. The lease only saves work.
   *
   * @return false if another replica holds it
   */
  public boolean lease(Lease lease, Contact contact) {
    return database.writeReadCommitted(tx ->
        tx.change(
                LEASE.in(tx),
                lease.owner(),
                lease.duration().toMillis(),
                lease.isForced(),
                contact.failure().map(Failure::message),
                contact.failure().map(failure -> failure.since().toEpochMilli()),
                contact.at().map(Instant::toEpochMilli),
                contact.at().map(ignored -> contact.lag()))
            == 1);
  }

  /** Whether another replica holds the lease. */
  public boolean isLeased(String owner) {
    return database.poll(view -> view.exists(IS_LEASED.in(view), owner), ignored -> false);
  }

  public Status status() {
    return database.poll(view -> view.one(STATUS.in(view), LeaseStore::status), ignored -> false);
  }

  private static Status status(Row row) {
    var failure =
        row.optionalText("error")
            .map(message -> new Failure(message, row.time("error_since").orElseThrow()));
    return new Status(
        row.optionalText("source").map(SourceId::new),
        readFrom(row),
        new Contact(row.time("contact_at"), row.integer("lag"), failure),
        row.integer("parked"),
        row.integer("blocked"),
        row.flag("is_fetched"));
  }

  static Optional<Definition.From> readFrom(Row row) {
    return row.optionalText("from_now")
        .map(flag -> flag.equals("1") ? Definition.From.NOW : Definition.From.BEGINNING);
  }

  /** A lease of no duration releases it. A forced one is taken from its holder. */
  public record Lease(String owner, Duration duration, boolean isForced) {}

  /**
   * When the producer last responded, how many events were left then, and what has failed since.
   */
  public record Contact(Optional<Instant> at, long lag, Optional<Failure> failure) {
    public static final Contact NONE = new Contact(Optional.empty(), 0, Optional.empty());
  }

  /** Why fetching fails. */
  public record Failure(String message, Instant since) {}

  /**
   * What every replica can show.
   *
   * @param isFetched whether a replica holds the lease, or did a moment ago
   */
  public record Status(
      Optional<SourceId> source,
      Optional<Definition.From> from,
      Contact contact,
      long parkedFlows,
      long blockedFlows,
      boolean isFetched) {
    Status withFailureIfNone(Failure failure) {
      var failing =
          new Contact(contact.at(), contact.lag(), Optional.of(contact.failure().orElse(failure)));
      return new Status(source, from, failing, parkedFlows, blockedFlows, isFetched);
    }
  }
}
