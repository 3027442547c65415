package dev.inorder.producer.recovery;

import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** The epochs, as one store keeps them. Each method is one whole transaction. */
public interface Epochs {

  /**
   * The present epoch, to be asked for once at the start. It is the first one in a new store, and
   * restored where the store was put back from a copy.
   */
  Epoch present(Instant now);

  /** The present epoch by now: another process may have opened it, or found it restored. */
  Epoch latest();

  /** Whether the outbox has the event of a mark at its place. */
  boolean holds(Mark mark);

  /**
   * Notes that the outbox has lost events that it gave out, if the present epoch is still that one.
   *
   * @return the present epoch
   */
  Epoch restored(Epoch present, String why, Instant now);

  /** Begins an epoch that is later than the present one. */
  Epoch open(long number, Signature by, Instant now);

  /** Continues an epoch that {@linkplain Epoch#awaitsConfirmation awaits confirmation}. */
  Epoch confirm(Instant now);

  /** Reports the present epoch whenever the server has changed, before anything else is written. */
  void onReconnect(InstantSource clock, Consumer<Epoch> listener);
}
