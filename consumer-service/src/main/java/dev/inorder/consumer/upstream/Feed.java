package dev.inorder.consumer.upstream;

import dev.inorder.consumer.continuity.ReaderDatabase;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.types.FlowType;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** A producer's feed, as its reader sees it. */
public interface Feed extends AutoCloseable {
  /**
   * Fetches one page.
   *
   * @return empty if the request was too large, and {@link #capacity} is now lower
   * @throws dev.inorder.peer.PeerFailed with the cause and the remedy
   */
  Optional<Page> fetch(Fetch request, Replica from) throws InterruptedException;

  /** What a request may carry in addition to this. */
  Spare capacity(Fetch bare, Replica from);

  /**
   * The process that fetches.
   *
   * @param otherTypes the types that only other replicas list, where {@code *} means all
   * @param storedTypes the types that the inbox has flows of, if the producer may not know of its
   *     dropped types; otherwise empty
   */
  record Replica(ReaderDatabase database, List<String> otherTypes, List<String> storedTypes) {}

  /** A number of bytes, and how many of them each element of a request takes. */
  record Spare(
      int bytes,
      ToIntFunction<OperatorAction> ofAction,
      ToIntFunction<ParkedFlow> ofParked,
      ToIntFunction<FlowId> ofSettled,
      ToIntFunction<BehindFlow> ofBehind) {}

  /** Ends a fetch that is waiting. */
  @Override
  void close();

  /**
   * A request for events.
   *
   * @param flows if there are any, these are fetched by seq and the cursor stays
   * @param definitions the digests of the definitions that were received
   */
  record Fetch(
      InboxSnapshot state,
      Report report,
      List<ParkedFlow> flows,
      Collection<String> definitions,
      Duration longestWait) {
    Fetch waiting(Duration longest) {
      return new Fetch(state, report, flows, definitions, longest);
    }

    /** Whether a request could be smaller, and still fetch events. */
    boolean canShrink() {
      return !report.behind.isEmpty()
          || report.part.isPresent()
          || flows.size() > 1
          || !state.actions().isEmpty();
    }
  }

  /** The flows that are behind, and whether the list has them all. */
  record Report(
      List<BehindFlow> behind, boolean isComplete, long stalledFlows, Optional<ReportRange> part) {}

  /**
   * One part of a report that is too large for a fetch. It lists every flow that is behind in a
   * range of IDs.
   *
   * @param receipt of the last part that the producer recorded
   * @param hasAllNew whether it also lists every flow that is behind and has had an event since
   *     then
   * @param settled flows outside the range that are not behind
   */
  record ReportRange(
      Optional<FlowId> after,
      Optional<FlowId> through,
      Optional<String> receipt,
      boolean hasAllNew,
      List<FlowId> settled) {}

  /**
   * Says that the producer has recorded one part of a large report.
   *
   * @param isCurrent whether the progress that it knows has reached the cursor
   * @param needsNewRound whether it lacks an earlier part, so that the report must start again
   */
  record Receipt(String text, boolean isCurrent, boolean needsNewRound) {}

  /**
   * What a fetch returned.
   *
   * @param isReread whether it begins before the cursor that was given
   * @param hasForgotten whether the producer may lack operator actions that it was told of
   * @param ends of a fetch by seq, the last seq up to the cursor of each flow that was looked at
   * @param bookmark a text that the producer has stored for this reader
   * @param coversStoredTypes whether the producer now sends the erasures of all types that the
   *     request has named as stored
   */
  record Page(
      SourceId source,
      String cursor,
      long lag,
      boolean isReread,
      boolean hasForgotten,
      List<Definition> definitions,
      List<Entry> entries,
      Map<FlowId, Long> ends,
      Optional<Receipt> receipt,
      String bookmark,
      boolean coversStoredTypes) {}

  /** A flow type as the producer stores it. */
  record Definition(String type, String digest, String json) {}

  /**
   * An event with what travels beside it.
   *
   * @param event empty if the producer's row is damaged
   * @param history the producer's history of the flow after it
   * @param conflictsBefore a deleted event at the same seq that was committed before this time is a
   *     different event, and not a duplicate
   * @param isOnlyIfStored whether it matters only to an inbox that has other events of the flow
   */
  record Entry(
      FlowId flow,
      long seq,
      Optional<Event> event,
      Optional<Signature> voided,
      History history,
      EventContext context,
      Optional<Instant> conflictsBefore,
      boolean isOnlyIfStored) {
    boolean isBase() {
      return event.flatMap(Base::of).isPresent();
    }

    /**
     * The reader has not fetched the events before an erasure of a dropped type. A base in their
     * place lets it apply the erasure, which would otherwise wait behind a gap.
     */
    Stream<Entry> withBase() {
      var base =
          event
              .filter(erasure -> erasure.kind().isErasure() && seq > 1)
              .map(erasure ->
                  new Base(
                      flow,
                      erasure.kind().type(),
                      seq - 1,
                      FlowType.START,
                      History.UNKNOWN,
                      /* isErased= */ true))
              .map(each ->
                  new Entry(
                      flow,
                      seq - 1,
                      Optional.of(each.event()),
                      Optional.empty(),
                      History.UNKNOWN,
                      EventContext.UNKNOWN,
                      Optional.empty(),
                      /* isOnlyIfStored= */ true));
      return Stream.concat(base.stream(), Stream.of(this));
    }
  }
}
