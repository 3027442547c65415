package dev.inorder.consumer;

import dev.inorder.consumer.ReplicaPoller.SqlActivity.Marks;
import dev.inorder.consumer.apply.Applier.ApplyEvent;
import dev.inorder.consumer.apply.ApplyLoop;
import dev.inorder.consumer.progress.ChangeFeed;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners;
import dev.inorder.event.FlowId;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.service.Loop.IdleBackoff;
import dev.inorder.storage.Database;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Polls for what other replicas do to the same database. What they accepted and did not apply,
 * because they died, is applied here.
 */
final class ReplicaPoller implements AutoCloseable {
  /** A live replica has applied an event by then. */
  private static final Duration LEFT = Duration.ofSeconds(1);

  private static final int EVENTS_AT_ONCE = 10_000;

  /** All sources of this process share one idle polling rate, up to this many. */
  private static final int SOURCES_SHARING = 10;

  private final SqlActivity activity;
  private final ChangeFeed feed;
  private final Optional<ApplyLoop> applying;
  private final SubscriptionRunners runners;
  private final IdleBackoff polling =
      new IdleBackoff(Duration.ofMillis(100), Duration.ofMillis(500));
  private final Loop loop;

  /** Positions may have gone back after a failover or a restore. */
  private volatile boolean isRestarted = true;

  private Marks seen = new Marks(0, 0, 0, "");

  /** The inbox is checked up to one position, and will be checked up to the other. */
  private long checked;

  private long due;
  private long dueAt = System.nanoTime();

  ReplicaPoller(
      SqlActivity activity,
      ChangeFeed feed,
      Optional<ApplyLoop> applying,
      SubscriptionRunners runners,
      Consumer<ApplyEvent> events) {
    this.runners = runners;
    this.activity = activity;
    this.feed = feed;
    this.applying = applying;
    activity.database().onReconnect(ignored -> isRestarted = true);
    this.loop =
        Loop.start("other processes", this::poll, e -> events.accept(new ApplyEvent.LoopFailed(e)));
  }

  @Override
  public void close() {
    loop.close();
  }

  private Duration poll() {
    var marks = activity.marks();
    boolean isAnew = isRestarted;
    if (isAnew) {
      isRestarted = false;
      checked = marks.inbox();
      due = checked;
    }
    if (isAnew || !marks.equals(seen)) {
      polling.reset();
      feed.changed();
      runners.applied(List.of());
    }
    // The replica that made a decision may have died before it unblocked the flows.
    if (isAnew || !marks.decisions().equals(seen.decisions())) {
      applying.ifPresent(ApplyLoop::lookAgain);
      runners.changed();
    }
    seen = marks;
    applying.ifPresent(this::takeWhatIsLeft);
    boolean hasMore = checked < due && isDue();
    return hasMore
        ? Duration.ZERO
        : polling.interval(Math.clamp(runners.sourceCount(), 1, SOURCES_SHARING));
  }

  /** Checks one page, so that a stop need not wait for more. */
  private void takeWhatIsLeft(ApplyLoop apply) {
    if (!isDue()) {
      return;
    }
    if (checked < due) {
      long last = activity.endOfPage(checked, due);
      apply.received(activity.readyFlows(checked, last));
      checked = last;
    }
    if (checked >= due) {
      due = seen.inbox();
      dueAt = System.nanoTime() + LEFT.toNanos();
    }
  }

  private boolean isDue() {
    return System.nanoTime() - dueAt >= 0;
  }

  /** Notices cheaply what any process has written to the consumer's database on PostgreSQL. */
  public record SqlActivity(Database database) {
    private static final String MARKS =
        """
        SELECT (SELECT max(position) FROM inbox_log), (SELECT max(position) FROM effect),
          (SELECT max(position) FROM stall), (SELECT max(position) FROM audit),
          (SELECT sum(schema) FROM schema_support WHERE supported = 1)\
        """;

    private static final String END_OF_PAGE =
        "SELECT position FROM inbox_log WHERE position > (SELECT ?) ORDER BY position LIMIT 1 OFFSET "
            + (EVENTS_AT_ONCE - 1);

    private static final String READY =
        """
        SELECT id FROM (
          SELECT DISTINCT flow_id AS id FROM inbox_log
          WHERE position > (SELECT ?) AND position <= (SELECT ?)
        ) AS received WHERE (
          SELECT state FROM inbox_pending WHERE flow_id = id
          AND seq = coalesce((SELECT last_seq FROM projection WHERE flow_id = id), 0) + 1
        ) = 'pending'\
        """;

    /**
     * The highest positions, each of which is assigned in commit order.
     *
     * @param decisions changes with whatever may unblock a flow: definitions, schemas, voids and
     *     actions on subscriptions
     */
    public record Marks(long inbox, long effect, long stall, String decisions) {}

    public Marks marks() {
      return database
          .peek(
              MARKS,
              row ->
                  new Marks(
                      row.integer(1),
                      row.integer(2),
                      row.integer(3),
                      row.integer(4) + " " + row.integer(5)))
          .orElseThrow();
    }

    /**
     * Where the first page of a range of positions ends. A page is counted in rows, because a
     * sequence may skip any number of positions.
     */
    long endOfPage(long after, long last) {
      return last - after <= EVENTS_AT_ONCE
          ? last
          : Math.min(last, database.peek(END_OF_PAGE, row -> row.integer(1), after).orElse(last));
    }

    /**
     * Of the flows that received events in a range of positions, those whose next event is ready.
     */
    public List<FlowId> readyFlows(long after, long last) {
      return database.poll(
          view -> view.list(READY, row -> new FlowId(row.text(1)), after, last), ignored -> false);
    }
  }
}
