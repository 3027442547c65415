package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.Output;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the events that one consumer has and a restored producer lacks, and recommits them. */
final class InboxReplay {
  private final Server producer;
  private final Holder holder;
  private final ResumePlan.Share share;
  private final Recommit recommit;

  private boolean isInboxRead;

  /** Whether the last pass found something to recommit, which the next one must confirm. */
  private boolean wasAhead;

  /**
   * A consumer that may have events which the producer lost.
   *
   * @param reader its name, unless it is the relay's consumer
   */
  record Holder(Server consumer, String source, Optional<String> reader, Permission permission) {
    String title() {
      return reader.map("reader "::concat).orElse("the consumer");
    }

    /** By flow, the seq up to which a reader's events may be its own and not the producer's. */
    Map<String, Long> acknowledged() {
      Map<String, Long> seqs = new HashMap<>();
      if (reader.isPresent()) {
        for (var act : consumer.items(new Query("/acts").with("source", source))) {
          if (act.path("act").asText().equals("acknowledge")) {
            seqs.merge(act.path("flow_id").asText(), act.path("seq").asLong(), Math::max);
          }
        }
      }
      return seqs;
    }

    JsonNode projection(String flow) {
      return consumer.get(Query.of("/projection/", flow).with("source", source));
    }

    /** In order of arrival, without the archive. */
    Query inbox() {
      return new Query("/inbox").with("source", source);
    }

    /** In seq order, with the archive. */
    Query inbox(String flow, long afterSeq) {
      var all = inbox().with("flow_id", flow);
      return afterSeq == 0 ? all : all.with("after_seq", afterSeq);
    }
  }

  InboxReplay(Server producer, ResumePlan.Share share, Output output) {
    this.producer = producer;
    this.holder = share.holder();
    this.share = share;
    this.recommit = new Recommit(producer, share, output);
  }

  Holder holder() {
    return holder;
  }

  long committed() {
    return recommit.events();
  }

  /**
   * Recommits from all of them. An inbox is in order of arrival, and another may have the events
   * that it has deleted, so an event that was refused gets another pass. A reader that has
   * acknowledged conflicts goes last, because the others may have the original events. Bases are
   * committed only after a pass in which nobody had a further event.
   *
   * @throws CommandFailed if events remain that the producer refuses
   */
  static void run(List<InboxReplay> replays) {
    var open =
        replays.stream()
            .sorted(Comparator.comparing(each -> each.recommit.hasAcknowledged()))
            .toList();
    long before;
    do {
      before = progress(replays);
      var bases = new BaseOffers();
      open.forEach(each -> each.pass(bases));
      if (progress(replays) == before) {
        open.forEach(each -> each.commitBases(bases));
      }
      open = open.stream().filter(each -> each.wasAhead || each.recommit.hasRefusals()).toList();
    } while (!open.isEmpty() && progress(replays) > before);
    for (var replay : open) {
      if (replay.recommit.hasRefusals()) {
        throw replay.recommit.refusal(total(replays));
      }
    }
  }

  static long total(List<InboxReplay> replays) {
    return replays.stream().mapToLong(InboxReplay::committed).sum();
  }

  static long flowsFromBase(List<InboxReplay> replays) {
    return replays.stream()
        .flatMap(each -> each.recommit.flowsFromBase().stream())
        .distinct()
        .count();
  }

  private static long progress(List<InboxReplay> replays) {
    return total(replays) + replays.stream().mapToLong(each -> each.recommit.bases()).sum();
  }

  /**
   * A typed flow can have any number of events that overtook others, so one with refusals is first
   * read in seq order. The inbox as a whole has what is not applied yet, and shows conflicts. Only
   * the flows that are ahead after it cost a request each.
   */
  private void pass(BaseOffers bases) {
    boolean needsInbox = !isInboxRead || recommit.hasRefusals();
    isInboxRead = true;
    wasAhead = false;
    recommit.refusedAfterSeq().forEach((flow, seq) -> replay(holder.inbox(flow, seq), bases));
    recommit.flush();
    recommit.forgetRefusals();
    if (needsInbox) {
      replay(holder.inbox(), bases);
      recommit.flush();
    }
    FlowsAhead.forEach(
        producer,
        holder,
        (projection, flow) -> catchUp(projection, flow.path("seq").asLong(), bases));
    recommit.flush();
  }

  /** An applied base event is offered by {@link #catchUp}, if the producer needs it. */
  private void replay(Query events, BaseOffers bases) {
    for (var item : holder.consumer.items(events)) {
      var event = item.path("event");
      if (!share.admits(event)) {
        continue;
      }
      if (!Recommit.isBase(event)) {
        recommit.add(item);
      } else if (!item.path("state").asText().equals("applied")
          && seq(event) > recommit.committedSeq(event.path("flow_id").asText())) {
        isInboxRead = false;
        wasAhead = true;
        bases.add(this, event);
      }
    }
  }

  /** Recommits the events that follow the producer's last one, up to a base or a hole. */
  private void catchUp(JsonNode projection, long committed, BaseOffers bases) {
    wasAhead = true;
    if (offerBase(projection, committed, bases)) {
      return;
    }
    var flow = projection.path("flow_id").asText();
    long reached = committed;
    for (var item : holder.consumer.items(holder.inbox(flow, committed))) {
      var event = item.path("event");
      if (!share.admits(event)) {
        return;
      }
      if (Recommit.isBase(event)) {
        bases.add(this, event);
        return;
      }
      reached += seq(event) == reached + 1 ? 1 : 0;
      recommit.add(item);
    }
    if (reached < projection.path("last_seq").asLong()) {
      // The consumer has deleted events since it listed the flow.
      offerBase(holder.projection(flow), reached, bases);
    }
  }

  private boolean offerBase(JsonNode projection, long committed, BaseOffers bases) {
    var event = projection.at("/base/event");
    if (seq(event) <= committed) {
      return false;
    }
    if (share.admits(event)) {
      bases.add(this, event);
    }
    return true;
  }

  private void commitBases(BaseOffers bases) {
    bases
        .of(this)
        .forEach(event -> recommit.add(ExactJson.MAPPER.createObjectNode().set("event", event)));
    recommit.flush();
  }

  private static long seq(JsonNode event) {
    return event.path("seq").asLong();
  }

  /**
   * The base events that could take a restored producer past events that it has lost and a consumer
   * has deleted. A flow's lowest base wins, because its holder may have the events after it.
   */
  static final class BaseOffers {
    /** Later flows are offered again in the next pass. */
    private static final int FLOWS = 20_000;

    private final NavigableMap<String, Offer> lowest = new TreeMap<>();

    /** A base event, and the replay that found it. */
    record Offer(InboxReplay from, long seq, JsonNode event) {}

    void add(InboxReplay from, JsonNode event) {
      lowest.merge(
          event.path("flow_id").asText(),
          new Offer(from, event.path("seq").asLong(), event),
          (first, second) -> second.seq < first.seq ? second : first);
      if (lowest.size() > FLOWS) {
        lowest.pollLastEntry();
      }
    }

    /** The events that won for one replay. */
    List<JsonNode> of(InboxReplay replay) {
      return lowest.values().stream()
          .filter(offer -> offer.from.equals(replay))
          .map(Offer::event)
          .toList();
    }
  }
}
