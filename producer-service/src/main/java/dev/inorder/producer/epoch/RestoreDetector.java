package dev.inorder.producer.epoch;

import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.kit.service.Mutex;
import dev.inorder.producer.model.Epoch;
import dev.inorder.producer.model.OutboxEntry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects that the producer was restored to an older state. New events would then reuse seqs that
 * consumers already have, so the producer commits nothing until an operator opens a new epoch.
 */
public final class RestoreDetector {
  private final EpochStore epochs;
  private final Mutex lock = new Mutex();
  private final InstantSource clock;
  private final Consumer<Epoch> news;
  private volatile Epoch epoch;
  private volatile boolean compared;
  private volatile List<Epoch> history = List.of();

  /** The latest that the consumer has heard of. */
  private long latestEpoch;

  /**
   * Reads the current epoch.
   *
   * @param news told of an epoch that is found to be restored, and of a new one
   */
  public RestoreDetector(EpochStore epochs, InstantSource clock, Consumer<Epoch> news) {
    this.epochs = epochs;
    this.clock = clock;
    this.news = news;
    this.epoch = epochs.present(clock.instant());
    if (isRestored()) {
      news.accept(epoch);
    }
    epochs.onReconnect(clock, this::reconnected);
  }

  /** This method takes no lock, because its holder may be waiting for this reconnect. */
  private void reconnected(Epoch found) {
    compared = false;
    takeUp(found);
  }

  private void takeUp(Epoch found) {
    if (!found.equals(epoch)) {
      epoch = found;
      news.accept(found);
    }
  }

  public Epoch epoch() {
    return epoch;
  }

  /**
   * See {@link Epoch#conflictsAtRelayBefore}. The result is empty if it follows from the epoch's
   * number that the relay is told, because a consumer of release 0.3 refuses the member. The epochs
   * are read again only once the current one has changed.
   */
  public Optional<Instant> conflictsBefore(OutboxEntry event, long toldEpoch) {
    var known = history.contains(epoch) ? history : epochs.all();
    history = known;
    return event
        .times()
        .committedAt()
        .flatMap(at -> {
          var time = Optional.of(Epoch.conflictsAtRelayBefore(known, at));
          return time.equals(Mark.conflictsBefore(toldEpoch, at)) ? Optional.empty() : time;
        });
  }

  /** Waits until a recommitted event can no longer be taken for a new one. */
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

  /**
   * Returns the epoch. A restored epoch is read again, because another replica may have resumed,
   * and its new events must not pass for recommitted ones.
   */
  public Epoch epochForRelay() {
    if (isRestored()) {
      lookAgain();
    }
    return epoch;
  }

  public boolean isRestored() {
    return epoch.restored().isPresent();
  }

  /**
   * Whether the consumer was asked since the start or the last reconnect what it has of this
   * outbox.
   */
  public boolean isCompared() {
    return compared && !epoch.awaitsConfirmation();
  }

  /** Rereads the epoch, which another replica may have changed. */
  public void lookAgain() {
    try (var held = lock.hold()) {
      takeUp(epochs.latest());
    }
  }

  /** Compares with the latest mark that the consumer has of this outbox, if it has one. */
  public void compare(Optional<Mark> latest) {
    try (var held = lock.hold()) {

      latestEpoch = latest.map(Mark::epoch).orElse(latestEpoch);
      if (epoch.awaitsConfirmation()) {
        takeUp(
            latest
                .filter(this::isBeyond)
                .map(mark -> epochs.restored(epoch, why(mark), clock.instant()))
                .orElseGet(() -> epochs.confirm(clock.instant())));
      } else if (!isRestored() && latest.filter(this::isBeyond).isPresent()) {
        // Another process may have gone on in a new epoch, which the mark is from.
        lookAgain();
        if (!isRestored() && isBeyond(latest.get())) {
          epoch = epochs.restored(epoch, why(latest.get()), clock.instant());
          news.accept(epoch);
        }
      }
      compared = true;
    }
  }

  /**
   * Notes that a reader has a cursor that this database issued in some epoch, and whose event is
   * not here.
   */
  public void lost(long inEpoch, String reader) {
    try (var held = lock.hold()) {
      lookAgain();
      latestEpoch = Math.max(latestEpoch, inEpoch);
      if (inEpoch >= epoch.number() && (!isRestored() || epoch.awaitsConfirmation())) {
        takeUp(
            epochs.restored(
                epoch,
                reader + " has read events that are no longer in the feed",
                clock.instant()));
      }
    }
  }

  /**
   * Opens a new epoch, so that the producer commits again. The epoch's number is the time, because
   * a counter could repeat after several restores.
   *
   * @return nothing where it was not restored
   */
  public Optional<Epoch> goOn(Signature by) {
    try (var held = lock.hold()) {
      if (!isRestored()) {
        return Optional.empty();
      }
      long next =
          Math.max(Math.max(epoch.number(), latestEpoch) + 1, clock.instant().getEpochSecond());
      epoch = epochs.open(next, by, clock.instant());
      news.accept(epoch);
      return Optional.of(epoch);
    }
  }

  private static String why(Mark mark) {
    return "the consumer received event %s from this producer, but it is not in the outbox"
        .formatted(mark.event());
  }

  private boolean isBeyond(Mark mark) {
    return mark.epoch() > epoch.number() || (mark.epoch() == epoch.number() && !epochs.holds(mark));
  }
}
