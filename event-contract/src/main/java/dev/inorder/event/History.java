package dev.inorder.event;

import java.util.Optional;

/**
 * All steps of a flow so far in one digest: that of the history before the last step, followed by
 * its body. Two sides whose histories are equal after the same number of steps have the same steps.
 *
 * @param text the digest; empty before the first step
 */
public record History(String text) {
  /** Before the first step. */
  public static final History START = new History("");

  /** Of a flow that began before histories were kept. */
  public static final History UNKNOWN = new History("unknown");

  /** The history that a digest stands for; unknown without one. */
  public static History of(Optional<String> digest) {
    return digest.map(History::new).orElse(UNKNOWN);
  }

  /**
   * The same with one more step. A base brings its own history, and an erasure starts a new one,
   * because the old one would confirm a guessed payload.
   */
  public History then(Event event) {
    if (event.kind().isErasure()) {
      return new History(event.digest().value());
    }
    return Base.of(event)
        .map(Base::history)
        .orElseGet(() -> isKnown() ? new History(Digest.of(text + event.body()).value()) : this);
  }

  /** The digest, where there is one. */
  public Optional<String> digest() {
    return Optional.of(text).filter(_ -> isKnown());
  }

  /** Whether both are known, and differ. */
  public boolean contradicts(History other) {
    return isKnown() && other.isKnown() && !equals(other);
  }

  private boolean isKnown() {
    return !equals(UNKNOWN);
  }
}
