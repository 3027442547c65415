package dev.inorder.consumer.upstream;

import dev.inorder.consumer.inbox.EventContext;
import dev.inorder.consumer.upstream.parking.Parked;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A producer's feed, as its reader sees it. */
public interface Feed extends AutoCloseable {
  /**
   * Fetches one page.
   *
   * @throws dev.inorder.peer.PeerFailed with the cause and the remedy
   */
  Page fetch(Fetch request) throws InterruptedException;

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
      UpstreamInbox.State state,
      List<Parked> flows,
      Collection<String> definitions,
      Duration longestWait) {}

  /**
   * What a fetch returned.
   *
   * @param isRewound whether it begins before the cursor that was given
   * @param hasForgotten whether the producer may lack operator actions that it was told of
   * @param ends of a fetch by seq, the last seq up to the cursor of each flow that was looked at
   */
  record Page(
      SourceId source,
      String cursor,
      long lag,
      boolean isRewound,
      boolean hasForgotten,
      List<Definition> definitions,
      List<Entry> entries,
      Map<FlowId, Long> ends) {}

  /** A flow type as the producer stores it. */
  record Definition(String type, String digest, String json) {}

  /**
   * An event with what travels beside it.
   *
   * @param event empty if the producer's row is damaged
   * @param history the producer's history of the flow after it
   */
  record Entry(
      FlowId flow,
      long seq,
      Optional<Event> event,
      Optional<Signature> voided,
      History history,
      EventContext context) {}
}
