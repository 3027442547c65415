package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.FlowId;
import dev.inorder.system.handlers.Decisions;
import dev.inorder.system.handlers.Decisions.Miss;
import dev.inorder.system.handlers.Decisions.Range;
import dev.inorder.system.handlers.HandledTable;
import dev.inorder.system.handlers.Judge;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The operator actions of both random tests that change which events a handler gets. Each is noted
 * in the subscriptions' {@link Decisions}.
 */
final class Operator {
  private static final String TAKE =
      """
      WITH saved AS (INSERT INTO app.handled (subscription, source, flow_id, seq, body)
      SELECT ?, source, flow_id, seq, concat_ws(' ', event_id, kind, schema, payload) FROM inbox.take(?, 1000)
      RETURNING 1) SELECT inbox.done(count(*)) FROM saved\
      """;

  private final Stage stage;

  /** By the inbox's name. A void also counts for later subscriptions. */
  private final Map<String, List<Range>> voided = new HashMap<>();

  Operator(Stage stage) {
    this.stage = stage;
  }

  /** A subscription from the beginning starts after retention has deleted events. */
  void subscribeLate(Inbox inbox) throws Exception {
    var late = new Subscriber(stage, inbox, stage.unique("late_"), Subscriber.WILDCARD);
    var path = "/subscriptions/" + late.name();
    var database = inbox.tables().database().orElseThrow();
    var first = inbox.committed().call().getFirst().flowId();
    stage.await(inbox + " deletes events").until(() -> inbox.projection(first).has("base"));
    stage.put(inbox.consumer().get(), path, "{\"from\":\"beginning\"}");
    stage
        .await(late + " gets events")
        .until(() -> {
          database.read(TAKE, late.name(), late.name());
          return !database.read(HandledTable.SELECT, late.name(), inbox.source()).isEmpty();
        });
    startedLate(late, "deleted_at_consumer", "erased");
    late.decisions().waive(voidedAt(inbox));
    stage.atRest(() -> takeUntilAccounted(late));
    late.acknowledge();
    stage.delete(inbox.consumer().get(), path, Stage.FORCED);
  }

  /**
   * The first database loses a subscription as in an unnoticed rollback, and the source keeps its
   * queue. It is then created again from now. Applications are stopped.
   */
  void loseSubscription(Inbox inbox) throws Exception {
    var lost = new Subscriber(stage, inbox, stage.unique("lost_"), Subscriber.WILDCARD);
    var path = "/subscriptions/" + lost.name();
    var kind = stage.catalog.newestKind();
    lost.decisions().waive(Range.upTo(inbox.committed().call()));
    stage.put(inbox.consumer().get(), path, "{\"from\":\"now\"}");
    var flow = book(inbox, "orphaned:", kind);
    var database = inbox.tables().database().orElseThrow();
    stage
        .await(lost + " handles " + flow)
        .until(() -> {
          database.read(TAKE, lost.name(), lost.name());
          return inbox.tables().cursor(lost.name(), flow) == 1;
        });
    inbox.origin().book(flow, kind);
    database.run(
        """
        DO $$ DECLARE lost bigint; BEGIN
          DELETE FROM inbox.subscription WHERE name = '%s' RETURNING id INTO STRICT lost;
          DELETE FROM inbox.deleted_subscription WHERE id = lost;
        END $$\
        """
            .formatted(lost.name()));
    inbox.origin().book(flow, kind);
    stage.awaitReached(inbox, Map.of(flow, 3L));
    stage.put(inbox.consumer().get(), path, "{\"from\":\"now\"}");
    lost.decisions().risk(inbox.committed().call(), "kind_absent", "deleted_at_consumer", "erased");
    takeUntilAccounted(lost);
    lost.acknowledge();
    stage.delete(inbox.consumer().get(), path, Stage.FORCED);
  }

  /** Stands in for the worker of a subscription that has none. */
  void takeUntilAccounted(Subscriber subscriber) {
    var database = subscriber.inbox().tables().database().orElseThrow();
    stage.awaitNone(
        "accounting for " + subscriber,
        () -> {
          database.read(TAKE, subscriber.name(), subscriber.name());
          return subscriber.faults();
        },
        Judge::isLoss);
  }

  /** The flows that are erased by now are unwanted, and the other events so far may be missed. */
  static void startedLate(Subscriber late, String... causes) throws Exception {
    var events = late.inbox().committed().call();
    late.decisions()
        .waive(Range.upTo(events.stream().filter(Subscriber.WILDCARD.negate()).toList()));
    late.decisions().risk(events, causes);
  }

  /** Replays all stored events beside live handlers. One flow is kept, so that it must repeat. */
  void replay(Subscriber subscriber) throws Exception {
    var inbox = subscriber.inbox();
    var consumer = inbox.consumer().get();
    var hold = Hold.atConsumer(stage, consumer);
    var flow = book(inbox, "replayed:", stage.catalog.newestKind());
    inbox.origin().book(flow, stage.catalog.newestKind());
    subscriber.awaitHandled(flow, 2);
    stage.applications().forEach(Application::burst);
    stage.post(consumer, subscriber.path("replay"), Stage.SIGNED_AND_FORCED);
    awaitQueued(subscriber);
    subscriber.decisions().replay(inbox.committed().call(), new Range(flow.value(), 1, 2));
    hold.release();
  }

  /**
   * Cancels a replay while the subscription is paused and idle. The oracle is told nothing, so no
   * event may be repeated or lost.
   */
  void cancelReplay(Subscriber subscriber) {
    var consumer = subscriber.inbox().consumer();
    var path = "/subscriptions/" + subscriber.name();
    awaitCancelled(subscriber, Stage.signed("\"dry_run\":true"));
    stage.applications().forEach(Application::burst);
    stage.post(consumer.get(), path + "/pause", Stage.SIGNATURE);
    stage
        .await("the subscription is idle")
        .until(() -> consumer.get().get(path), reply -> reply.body().path("idle").asBoolean());
    stage.post(consumer.get(), subscriber.path("replay"), Stage.SIGNED_AND_FORCED);
    awaitCancelled(subscriber, Stage.SIGNATURE);
    stage.post(consumer.get(), path + "/resume", Stage.SIGNATURE);
  }

  /**
   * Retries all failing flows beside live handlers, until it has met one. It changes no outcome.
   */
  void retryAll(List<Subscriber> subscribers) {
    stage
        .await("a failing flow is retried")
        .until(() -> {
          stage.applications().forEach(Application::burst);
          return subscribers.stream()
                  .map(each ->
                      each.inbox().consumer().get().post(each.path("retry"), Stage.SIGNATURE))
                  .mapToLong(reply -> reply.body().path("done").asLong())
                  .sum()
              > 0;
        });
  }

  private void awaitCancelled(Subscriber subscriber, String request) {
    stage
        .await("no replayed event is queued")
        .until(
            () -> subscriber.inbox().consumer().get().post(subscriber.path("cancel"), request),
            reply -> reply.body().path("result").asText().equals("unchanged"));
  }

  /** Replays the misses that are stored, and acknowledges the others. Applications are stopped. */
  void replayMissed(Subscriber subscriber) throws SQLException {
    subscriber.awaitAccounted();
    subscriber.decisions().replayMissed(stored(subscriber));
    stage.post(
        subscriber.inbox().consumer().get(),
        subscriber.path("replay"),
        Stage.signed("\"missed\":true"));
    awaitQueued(subscriber);
    assertThat(stored(subscriber))
        .as("misses after their replay")
        .allMatch(
            miss -> subscriber.inbox().atProducer(new FlowId(miss.range().flow())).has("erasure"));
    subscriber.acknowledge();
  }

  /** Returns when the producer has deleted the start of a new flow, and all of an erased one. */
  void outlastRetention(Inbox inbox) throws SQLException {
    var kind = stage.catalog.newestKind();
    var flow = book(inbox, "expired:", kind);
    var erased = book(inbox, "erased:", kind);
    inbox.origin().erase(Catalog.TYPE, erased);
    stage
        .await("the producer deletes events")
        .until(() -> inbox.atProducer(flow).has("base") && inbox.atProducer(erased).has("base"));
    inbox.origin().book(flow, kind);
  }

  /**
   * After the restore of a backup that is older than the retention, a flow with deleted events must
   * block until its base is voided. Only an erased flow may be missed.
   */
  void recoverFromOldBackup(List<Inbox> inboxes) throws Exception {
    stage.atRest(() -> {
      for (var inbox : inboxes) {
        for (var subscriber : stage.subscribersOf(inbox)) {
          subscriber.decisions().risk(inbox.committed().call(), "erased");
          subscriber.awaitAccounted();
        }
        stage.awaitNone(inbox + " catches up", () -> voidBases(inbox), ignored -> true);
      }
    });
  }

  /**
   * The producer goes back to a dump, resumes as it is, and reuses a seq that its consumers have
   * deleted. Their histories then differ permanently, so this ends a test.
   */
  void reuseSeq(List<Inbox> inboxes, String kind) throws Exception {
    var any = inboxes.getFirst();
    var flow = book(any, "reused:", kind);
    var copy = any.origin().emptyCopy();
    any.origin().dumpInto(copy, "--schema=outbox|inbox*|app");
    any.origin().book(flow, kind);
    book(any, "newest:", kind);
    for (var inbox : inboxes) {
      stage
          .await(inbox + " deletes " + flow)
          .until(() -> inbox.projection(flow).at("/base/seq").asLong() == 2);
    }
    var lost = new ArrayList<>(any.origin().events());
    any.origin().replaceWith(copy);
    lost.removeAll(Set.copyOf(any.origin().events()));
    var producer = any.producer().get();
    stage
        .await("the producer notices the restore")
        .until(() -> producer.get("/epoch").body().has("restored"));
    assertThat(Stage.errorsOf("resume", "--as-it-is", "--producer=" + producer.url())).isEmpty();
    any.origin().book(flow, kind);
    for (var inbox : inboxes) {
      for (var subscriber : stage.subscribersOf(inbox)) {
        subscriber.decisions().giveUp(lost);
        subscriber.awaitAccounted();
      }
    }
    var progress = any.atProducer(flow);
    assertThat(progress.findValues("applied"))
        .as("%s", progress)
        .isNotEmpty()
        .allMatch(seq -> seq.asLong() < 2);
  }

  /** Begins a flow. */
  FlowId book(Inbox inbox, String prefix, String kind) throws SQLException {
    var flow = new FlowId(stage.unique(prefix));
    inbox.origin().book(flow, kind);
    return flow;
  }

  /** The misses whose events are kept for a replay, unless they are erased. */
  private static List<Miss> stored(Subscriber subscriber) throws SQLException {
    return subscriber.misses().stream().filter(miss -> miss.cause().equals("kind_absent")).toList();
  }

  private void awaitQueued(Subscriber subscriber) {
    stage
        .await("the replay is queued")
        .until(
            () -> subscriber.inbox().consumer().get().get("/subscriptions/" + subscriber.name()),
            reply -> reply.status() == 200 && !reply.body().has("to_replay"));
  }

  /** Returns the flows that were behind. */
  private List<String> voidBases(Inbox inbox) throws Exception {
    List<String> behind = new ArrayList<>();
    for (var flow : inbox.behind(inbox.toApply().call()).keySet()) {
      var projection = inbox.projection(flow);
      behind.add(flow + " is not reached: " + projection);
      if (projection.at("/blocked/reason").asText().equals("history_gone")) {
        voidBase(inbox, flow, projection.path("blocked"));
      }
    }
    return behind;
  }

  private void voidBase(Inbox inbox, FlowId flow, JsonNode blocked) {
    var path = "/inbox/" + blocked.path("event_id").asText();
    long last = inbox.get(path + "?").requiredAt("/event/seq").asLong();
    var range = new Range(flow.value(), blocked.path("seq").asLong(), last);
    voidedAt(inbox).add(range);
    stage.subscribersOf(inbox).forEach(each -> each.decisions().waive(List.of(range)));
    var reply =
        inbox.consumer().get().post(path + "/void?source=" + inbox.source(), Stage.SIGNATURE);
    System.out.printf("random: void of %s at %s: %s%n", range, inbox, reply.summary());
  }

  private List<Range> voidedAt(Inbox inbox) {
    return voided.computeIfAbsent(inbox.name(), ignored -> new ArrayList<>());
  }
}
