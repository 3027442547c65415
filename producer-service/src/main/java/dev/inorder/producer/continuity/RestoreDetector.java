package dev.inorder.producer.continuity;

import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Knows whether the producer was restored to an older state. New events would then reuse seqs that
 * consumers already have, so the producer commits nothing until an operator opens a new epoch.
 */
public final class RestoreDetector {
  private final EpochStore epochs;
  private final Object lock = new Object();
  private final InstantSource clock;
  private final Consumer<Epoch> listener;
  private volatile Epoch epoch;
  private volatile boolean isCompared;
  private volatile List<Epoch> history = List.of();

  /** The latest epoch that a consumer has named. A restore may have lost it here. */
  private long latestEpoch;

  /**
   * Reads the current epoch.
   *
   * @param listener told of an epoch that is found to be restored, and of a new one
   */
  public RestoreDetector(EpochStore epochs, InstantSource clock, Consumer<Epoch> listener) {
    this.epochs = epochs;
    this.clock = clock;
    this.listener = listener;
    this.epoch = epochs.present(clock.instant());
    if (isRestored()) {
      listener.accept(epoch);
    }
    epochs.onReconnect(clock, this::reconnected);
  }

  /** This method takes no lock, because the lock's holder may be waiting for this reconnect. */
  private void reconnected(Epoch found) {
    isCompared = false;
    update(found);
  }

  private void update(Epoch found) {
    if (!found.equals(epoch)) {
      if (found.awaitsConfirmation()) {
        isCompared = false;
      }
      epoch = found;
      listener.accept(found);
    }
  }

  public Epoch epoch() {
    return epoch;
  }

  public boolean isRestored() {
    return epoch.restored().isPresent();
  }

  /** Whether a relay has brought the consumer's high-water mark since the server last changed. */
  public boolean isCompared() {
    return isCompared;
  }

  /** Rereads the epoch, which another replica may have changed. */
  public void refresh() {
    synchronized (lock) {
      update(epochs.latest());
    }
  }

  /**
   * Rereads a restored epoch first. If another replica has resumed, its new events would otherwise
   * pass for recovered ones, which a consumer may drop.
   */
  public Epoch latest() {
    if (isRestored()) {
      refresh();
    }
    return epoch;
  }

  /** Returns what works out the high-water mark and the conflict times for a relay's events. */
  public EpochRule ruleForRelay() {
    long current = latest().number();
    var known = history.contains(epoch) ? history : epochs.all();
    history = known;
    return new EpochRule(current, known);
  }

  /** Waits until the commit time of a recovered event tells it from the epoch's new events. */
  public void awaitRecommits() {
    long millis =
        epoch
            .restored()
            .map(found -> found.recommitsAfter().toEpochMilli() + 1 - clock.millis())
            .orElse(0L);
    try {
      Thread.sleep(Math.clamp(millis, 0, Epoch.LAST_WRITES.toMillis() + 1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the producer is stopping", e);
    }
  }

  /** Records a restore if the outbox lacks the event of the consumer's high-water mark. */
  public void compare(Optional<Mark> latest) {
    synchronized (lock) {
      latestEpoch = latest.map(Mark::epoch).orElse(latestEpoch);
      if (!isKnownToHaveLost() && latest.filter(this::isLost).isPresent()) {
        // The mark may be from a new epoch that another replica has opened.
        refresh();
        latest.filter(mark -> !isKnownToHaveLost() && isLost(mark)).ifPresent(this::restored);
      }
      isCompared = true;
    }
  }

  /** Continues after pg_upgrade or a failover once every reader has shown that nothing was lost. */
  public void confirmBy(ReaderCopyStore readers) {
    var current = epoch;
    if (current.awaitsConfirmation() && readers.isNoneAhead(current)) {
      synchronized (lock) {
        update(epochs.confirm(clock.instant()));
      }
    }
  }

  /** Records a restore, because the feed lacks the events of a cursor that it has issued. */
  void lost(FeedCursor cursor, String reader) {
    synchronized (lock) {
      refresh();
      latestEpoch = Math.max(latestEpoch, cursor.epoch());
      if (cursor.epoch() >= epoch.number() && !isKnownToHaveLost()) {
        restored("reader " + reader + " has read events that are no longer in the feed");
      }
    }
  }

  /**
   * Opens a new epoch, so that the producer commits again. The epoch's number is the time, because
   * a counter could repeat after several restores.
   *
   * @return empty if the producer was not restored
   */
  public Optional<Epoch> resume(Signature by) {
    synchronized (lock) {
      if (!isRestored()) {
        return Optional.empty();
      }
      long next =
          Math.max(Math.max(epoch.number(), latestEpoch) + 1, clock.instant().getEpochSecond());
      update(epochs.open(next, by, clock.instant()));
      return Optional.of(epoch);
    }
  }

  private void restored(Mark lost) {
    restored(
        "the consumer received event %s from this producer, but it is not in the outbox"
            .formatted(lost.event()));
  }

  private void restored(String why) {
    update(epochs.restored(epoch, why, clock.instant()));
  }

  private boolean isKnownToHaveLost() {
    return isRestored() && !epoch.awaitsConfirmation();
  }

  private boolean isLost(Mark mark) {
    return mark.epoch() > epoch.number() || (mark.epoch() == epoch.number() && !epochs.holds(mark));
  }
}
