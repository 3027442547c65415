package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Kind;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import dev.inorder.launcher.recovery.LostEvents.Lost;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides which lost events to take from which consumer, before anything is committed. */
final class ResumePlan {
  private final List<Share> shares;

  /** By flow, the earliest disagreement. Nothing of the flow is committed from there on. */
  private final Map<String, Disagreement> disagreements = new TreeMap<>();

  /** An event, and who has it. */
  record Claim(Share share, Lost event) {}

  /** Two events that cannot both have been committed. */
  record Disagreement(long fromSeq, Claim one, Claim other) {}

  ResumePlan(Server producer, List<Holder> holders) {
    shares = holders.stream().map(holder -> new Share(producer, holder)).toList();
    if (shares.size() > 1) {
      compare();
    }
  }

  List<Share> shares() {
    return shares;
  }

  /** A disagreement about an event ID concerns two flows, and is listed once. */
  Collection<Disagreement> disagreements() {
    return disagreements.values().stream().distinct().toList();
  }

  /** One consumer's part. */
  final class Share {
    private final Holder holder;
    private final LostEvents lost;
    private final Map<String, Long> acknowledged;

    /** By flow, the first seq that is not permitted. Later events cannot do without it. */
    private final Map<String, Long> forbiddenFrom = new HashMap<>();

    private Share(Server producer, Holder holder) {
      this.holder = holder;
      this.lost = LostEvents.find(producer, holder);
      this.acknowledged = holder.acknowledged();
      lost.all().stream()
          .filter(event -> !lost.isPermitted(event))
          .forEach(event -> forbiddenFrom.merge(event.flow(), event.seq(), Math::min));
    }

    Holder holder() {
      return holder;
    }

    /** As {@link Holder#acknowledged}. */
    Map<String, Long> acknowledged() {
      return acknowledged;
    }

    /**
     * Whether an event may be sent to the producer, even if the consumer did not list it before.
     */
    boolean admits(JsonNode event) {
      var flow = event.path("flow_id").asText();
      long seq = event.path("seq").asLong();
      return holder.permission().permits(event)
          && !isForbidden(flow, seq)
          && !isDisputed(flow, seq);
    }

    List<Lost> toCommit() {
      return permitted().stream().filter(event -> !isDisputed(event.flow(), event.seq())).toList();
    }

    /** The events that are not permitted, unless another consumer may supply the very same. */
    List<Lost> leftOut() {
      return lost.all().stream()
          .filter(event -> shares.stream().noneMatch(share -> share.supplies(event)))
          .toList();
    }

    private List<Lost> permitted() {
      return lost.all().stream().filter(this::supplies).toList();
    }

    private boolean supplies(Lost event) {
      return lost.has(event) && !isForbidden(event.flow(), event.seq());
    }

    private boolean isForbidden(String flow, long seq) {
      return seq >= forbiddenFrom.getOrDefault(flow, Long.MAX_VALUE);
    }

    /** A damaged event says nothing, and an acknowledged one is known to be the reader's own. */
    private List<Claim> claims() {
      return permitted().stream()
          .filter(event -> event.kind().isPresent())
          .filter(event -> event.seq() > acknowledged.getOrDefault(event.flow(), 0L))
          .map(event -> new Claim(this, event))
          .toList();
    }
  }

  private boolean isDisputed(String flow, long seq) {
    var found = disagreements.get(flow);
    return found != null && seq >= found.fromSeq;
  }

  private void compare() {
    Map<String, Claim> byFlow = new HashMap<>();
    Map<Map.Entry<String, Long>, Claim> bySeq = new HashMap<>();
    Map<String, Claim> byId = new HashMap<>();
    var claims = shares.stream().flatMap(share -> share.claims().stream()).toList();
    for (var claim : claims) {
      var event = claim.event;
      rival(byFlow, event.flow(), claim)
          .filter(first -> !type(first).equals(type(claim)))
          .ifPresent(first -> note(new Disagreement(1, first, claim)));
      if (!event.isBase()) {
        rival(bySeq, Map.entry(event.flow(), event.seq()), claim)
            .or(() ->
                rival(byId, event.id(), claim).filter(first -> !claim.share.lost.has(first.event)))
            .filter(first -> !first.share.lost.has(event))
            .ifPresent(first ->
                note(new Disagreement(Math.min(first.event.seq(), event.seq()), first, claim)));
      }
    }
  }

  /** Registers a claim, and returns another consumer's earlier one with the same key. */
  private static <K> Optional<Claim> rival(Map<K, Claim> claims, K key, Claim claim) {
    return Optional.ofNullable(claims.putIfAbsent(key, claim))
        .filter(first -> !first.share.equals(claim.share));
  }

  private static Optional<String> type(Claim claim) {
    return claim.event.kind().flatMap(Kind::type);
  }

  private void note(Disagreement found) {
    for (var claim : List.of(found.one, found.other)) {
      disagreements.merge(
          claim.event.flow(), found, (old, next) -> next.fromSeq < old.fromSeq ? next : old);
    }
  }
}
