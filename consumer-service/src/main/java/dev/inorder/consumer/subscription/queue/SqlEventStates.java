package dev.inorder.consumer.subscription.queue;

import static java.util.Comparator.naturalOrder;

import dev.inorder.consumer.subscription.definition.EventStates;
import dev.inorder.consumer.subscription.definition.EventStates.State;
import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import dev.inorder.storage.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the state of each of a flow's latest events in one subscription. Handling leaves no row per
 * event, so an event is handled if it was wanted and has no other record.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
final class SqlEventStates {
  private static final int EXAMINED = 100;

  private static final String APPLIED = "SELECT last_seq FROM projection WHERE flow_id = ?";
  private static final String EFFECTS =
      "SELECT seq, kind, position, voided_to, CASE WHEN %s THEN 1 ELSE 0 END AS is_handed_on FROM effect WHERE flow_id = ? AND seq >= ?"
          .formatted(SubscriptionFeedTable.IS_HANDED_ON);

  private static final String RECORDS =
      """
      SELECT first_seq, last_seq, state FROM (
        SELECT seq AS first_seq, seq AS last_seq, CASE WHEN retry_at IS NULL THEN 'waiting' ELSE 'failing' END AS state
        FROM subscription_event WHERE subscription = ?1 AND flow_id = ?4
        UNION ALL SELECT first_seq, last_seq, 'missed' FROM subscription_miss WHERE subscription = ?1 AND flow_id = ?4
        UNION ALL SELECT first_seq, last_seq, 'acknowledged' FROM subscription_acknowledged
        WHERE subscription = ?1 AND flow_id = ?4 AND is_replayed = 0
        UNION ALL SELECT seq, seq, 'skipped' FROM %s AND flow_id = ?4
      ) AS records WHERE \
      """
          .formatted(SkipTable.OPEN);

  private static final String RECORDS_FROM = RECORDS + "last_seq >= ?5";
  private static final String ANY_RECORD_BEFORE = RECORDS + "first_seq < ?5 LIMIT 1";

  private final Snapshot view;
  private final Subscription subscription;
  private final long start;
  private final long read;
  private final KindHistory history;

  private record Effect(String kind, long position, boolean isVoided, boolean isHandedOn) {}

  /** Takes the position after which the subscription begins. */
  SqlEventStates(Snapshot view, Subscription subscription, long start) {
    this.view = view;
    this.subscription = subscription;
    this.start = start;
    this.read = SubscriptionFeedTable.position(view, subscription.id(), start);
    this.history = KindHistoryTable.find(view, subscription.id());
  }

  /** Covers every applied event, given the last one that was handled. */
  List<EventStates> of(FlowId flow, long handled) {
    long last = view.find(APPLIED, row -> row.integer(1), flow.value()).orElse(0L);
    long first = Math.max(1, last - EXAMINED + 1);
    var arguments = new SkipTable(subscription).arguments(flow.value(), first);
    var records =
        view.list(
            RECORDS_FROM,
            row ->
                new EventStates(
                    row.integer(1),
                    row.integer(2),
                    Word.parse(State.class, row.text(3)).orElseThrow()),
            arguments);
    Map<Long, Effect> effects =
        view.map(
            EFFECTS,
            row -> row.integer("seq"),
            row ->
                new Effect(
                    row.text("kind"),
                    row.integer("position"),
                    row.optionalText("voided_to").isPresent(),
                    row.flag("is_handed_on")),
            flow.value(),
            first);
    List<EventStates> ranges = new ArrayList<>();
    if (first > 1) {
      var oldest = effects.get(first);
      boolean isUnread = oldest != null && oldest.position > read;
      var state =
          isUnread || view.exists(ANY_RECORD_BEFORE, arguments) ? State.UNKNOWN : State.PASSED;
      ranges.add(new EventStates(1, first - 1, state));
    }
    for (long seq = first; seq <= last; seq++) {
      var unrecorded =
          Optional.ofNullable(effects.get(seq)).map(this::stateOf).orElse(State.PASSED);
      var state = recorded(records, seq).orElse(seq == handled ? State.HANDLED : unrecorded);
      boolean continues = !ranges.isEmpty() && ranges.getLast().state() == state;
      ranges.add(new EventStates(continues ? ranges.removeLast().firstSeq() : seq, seq, state));
    }
    return ranges;
  }

  private static Optional<State> recorded(List<EventStates> records, long seq) {
    return records.stream()
        .filter(each -> each.has(seq))
        .map(EventStates::state)
        .min(naturalOrder());
  }

  private State stateOf(Effect effect) {
    if (!effect.isHandedOn) {
      return effect.isVoided ? State.VOIDED : State.UNWANTED;
    }
    boolean isWantedNow = subscription.definition().matches(effect.kind);
    boolean wasWanted =
        history.ever().isEmpty()
            ? isWantedNow
            : KindPatterns.covers(history.at(effect.position), effect.kind);
    if (effect.position > read) {
      return isWantedNow || wasWanted ? State.WAITING : State.UNWANTED;
    }
    return wasWanted && effect.position > start ? State.HANDLED : State.UNWANTED;
  }
}
