package dev.inorder.consumer;

import dev.inorder.consumer.SqlActivity.Positions;
import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.apply.ApplyLoop;
import dev.inorder.consumer.progress.ChangeFeed;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners;
import dev.inorder.kit.service.IdleBackoff;
import dev.inorder.kit.service.Loop;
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

  private Positions seen = new Positions(0, 0, 0, "");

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
    var positions = activity.positions();
    boolean isAnew = isRestarted;
    if (isAnew) {
      isRestarted = false;
      checked = positions.inbox();
      due = checked;
    }
    if (isAnew || !positions.equals(seen)) {
      polling.reset();
      feed.changed();
      runners.applied(List.of());
    }
    // The replica that made a decision may have died before it unblocked the flows.
    if (isAnew || !positions.decisions().equals(seen.decisions())) {
      applying.ifPresent(ApplyLoop::lookAgain);
      runners.changed();
    }
    seen = positions;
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
}
