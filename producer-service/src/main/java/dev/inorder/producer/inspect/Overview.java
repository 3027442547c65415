package dev.inorder.producer.inspect;

import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Word;
import dev.inorder.producer.model.FlowSituation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The producer at a glance, as one store sees it. Each method is one whole transaction. */
public interface Overview {
  /** What could be many is counted no further than this. */
  int COUNTED_UP_TO = 10_000;

  /**
   * The totals and some flows, all of one moment, and in a few milliseconds however many there are.
   */
  Seen look(Selection selection);

  /** The totals alone. */
  Totals totals();

  /**
   * Which flows are shown.
   *
   * @param beginning only flows whose ids begin so; all where empty
   * @param limit how many at most
   * @param type only flows of this type; all where empty
   */
  record Selection(Show show, String beginning, int limit, Optional<String> type) {}

  /** The sets of flows that can be asked for. */
  enum Show implements Word {
    /** Those that need somebody's attention, then the most recently committed. */
    ALL,

    /**
     * Those that do not go on by themselves: quarantined, blocked, in a gap or unhandled, longest
     * first; then those of which the consumer has applied more than is committed.
     */
    ATTENTION,

    /** Those with events that are not accepted; longest first. */
    TO_SEND,

    /** Those with accepted events that are not applied, out of what stands still or is recent. */
    TO_APPLY,
    GAP,
    BLOCKED,
    QUARANTINED,
    /** Those with an applied event that a subscription is not handling. */
    UNHANDLED
  }

  /**
   * What was seen.
   *
   * @param hasMore whether there are more such flows than are shown
   */
  record Seen(Totals totals, List<FlowSituation> flows, boolean hasMore) {}

  /**
   * Events and flows, counted. All but {@code committed} are counted up to {@link #COUNTED_UP_TO}.
   *
   * @param oldest when the first of the events was committed that are not archived
   * @param oldestToSend when the first of the events to send was committed
   * @param quarantined flows that a refused event holds back, by the reason of the first such event
   */
  record Totals(
      long committed,
      Optional<Instant> oldest,
      long toSend,
      Optional<Instant> oldestToSend,
      Map<ReceiveWord, Long> quarantined,
      long gapFlows,
      long blockedFlows,
      long divergedFlows,
      long unhandledFlows) {

    public long quarantinedFlows() {
      return quarantined.values().stream().mapToLong(Long::longValue).sum();
    }
  }
}
