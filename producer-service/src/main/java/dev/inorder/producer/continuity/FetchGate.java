package dev.inorder.producer.continuity;

import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides whether a reader's database and this one are still what each last saw of the other, and
 * records what a fetch reveals about them.
 *
 * @param clock the same at all replicas
 * @param compared run after a restored producer has noted whether a reader is ahead, that is, has
 *     events which the producer lost
 * @param sentBack told of each reader that has to reread because its cursor is not of this feed
 */
public record FetchGate(
    RestoreDetector detector,
    ReaderCopyStore copies,
    InstantSource clock,
    Runnable compared,
    Consumer<String> sentBack) {
  /**
   * Checks a fetch.
   *
   * @param named the row that has the reader's name, or the cached one from its last fetch
   */
  public FetchVerdict check(FetchCaller caller, ReaderPosition position, ReaderRow named) {
    if (!named.reader().consumer().equals(caller.consumer())) {
      return new FetchVerdict.AnotherConsumer(named.reader());
    }
    var own =
        isAdmitted(caller, named)
            ? Optional.of(named)
            : copies.admit(caller, position, clock.instant());
    if (own.isEmpty()) {
      return new FetchVerdict.TooManyCopies(CopyRule.LIMIT);
    }
    var row = own.get();
    if (position.status() == ReaderPosition.Status.LOST) {
      detector.lost(position.cursor().orElseThrow(), caller.name());
    }
    // A delayed fetch has an old cursor, so it cannot prove that the reader is not ahead.
    if (position.isAhead() || !caller.mayPredateRestore()) {
      detector
          .epoch()
          .restored()
          .ifPresent(restored -> {
            copies.compared(
                row,
                caller,
                new ReaderCopyStore.Comparison(restored.since(), position.isAhead()),
                clock.instant());
            compared.run();
          });
    }
    if (detector.isRestored()) {
      return new FetchVerdict.Restored();
    }
    if (position.isAhead()) {
      sentBack.accept(row.name());
    }
    return new FetchVerdict.Admitted(
        row,
        position.continuation(row.reader()),
        position.status() == ReaderPosition.Status.HELD,
        position.isAhead());
  }

  /**
   * Only a process's first fetch, which has no bookmark, updates the host in its row. Behind a
   * proxy whose address changes, every fetch would otherwise write.
   */
  private static boolean isAdmitted(FetchCaller caller, ReaderRow row) {
    return caller.instance().stream()
        .allMatch(caller.bookmark().isPresent() ? row::isOf : row::isUpToDate);
  }
}
