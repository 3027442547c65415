package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.RunningConsumer;
import dev.inorder.fixtures.Engine;
import dev.inorder.kit.http.server.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What a subscription gets and misses when its kinds change. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class KindChangeTest extends KindFixture {
  KindChangeTest(Engine engine) {
    super(engine);
  }

  @Test
  void returningKindIsMissedInEachSourceUntilReplayedOrAcknowledged() {
    var sources = List.of("?source=" + SOURCE, "?source=" + OTHER_SOURCE);
    Stream.of(SOURCE, OTHER_SOURCE).forEach(id -> consumer.put("/sources/" + id, "{}"));
    kinds("log.a", "log.b");
    kinds("log.a");
    sources.forEach(source ->
        applyTo(
            source,
            event("A", 1, "log.b", "{}"),
            event("A", 2, "log.c", "{}"),
            event("A", 3, "log.a", "{}")));
    awaitHandled("s");
    assertThat(status("s").path("missed").asInt(-1)).isZero();

    kinds("log.*");

    awaitStatus("s", "/missed", 2);
    eventually(() ->
        assertThat(
                consumer
                    .get("/retention" + sources.getLast() + "&retention=1s")
                    .body()
                    .at("/held/0/name")
                    .asText())
            .isEqualTo("s"));
    var missed = consumer.get("/missed").body();
    assertThat(missed.findValuesAsText("source")).containsExactly(SOURCE, OTHER_SOURCE);
    assertThat(missed.findValuesAsText("cause")).containsOnly("kind_absent");
    assertThat(missed.findValuesAsText("last_seq")).containsExactly("1", "1");
    assertThat(
            act("s/replay" + sources.getFirst(), ",'missed':true")
                .path("after_later_events")
                .asInt())
        .isEqualTo(1);
    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A3", "A3", "A1");
    assertThat(act("s/acknowledge", ",'events':2").path("code").asText())
        .isEqualTo("missed_changed");
    assertThat(act("s/acknowledge", ",'dry_run':true").path("events").asInt()).isEqualTo(1);
    assertThat(act("s/acknowledge", ",'events':1").path("result").asText())
        .isEqualTo("acknowledged");

    kinds("log.a");
    kinds("log.*");
    applyTo(sources.getLast(), event("A", 4, "log.b", "{}"));
    awaitHandled("s");
    assertThat(consumer.get("/missed").body().path("items")).isEmpty();
    assertThat(consumer.tables().rows("SELECT entry FROM audit WHERE entry LIKE '%tester%'"))
        .hasSize(2);
  }

  @Test
  void eventsThatWereDeletedWhileTheirKindWasAbsentAreMissed() {
    settings.put("CONSUMER_RETENTION", "1s");
    restart();
    kinds("log.*");
    kinds("order.*");
    apply(logged("A", 1), logged("A", 2));
    apply(event("Z", 1, "order.placed", "{}"));
    eventually(() ->
        assertThat(consumer.get("/projection/A").body().at("/base/seq").asInt()).isEqualTo(2));

    kinds("log.*");

    awaitStatus("s", "/missed", 2);
    var plan = act("s/replay", ",'missed':true");
    assertThat(plan.path("result").asText()).isEqualTo("unchanged");
    assertThat(plan.path("not_stored").asInt()).isEqualTo(2);
    consumer.deleteAnyway("/subscriptions/s");
    eventually(() ->
        assertThat(
                consumer
                    .tables()
                    .rows("SELECT 1 FROM subscription_miss UNION SELECT 1 FROM subscription_kind"))
            .isEmpty());
  }

  @Test
  void loneInstanceNarrowsAtOnceButReplicasKeepEachOthersKinds() throws IOException {
    declare("log.a, log.b");
    restart();
    consumer.close();
    settings.put("CONSUMER_PORT", "" + receiver.port());
    assertThatThrownBy(() -> start(InstantSource.system()))
        .isInstanceOf(HttpServer.CannotListen.class);
    settings.remove("CONSUMER_PORT");
    declare("log.a");
    start(InstantSource.system());
    assertThat(status("s").path("kinds")).hasSize(1);

    if (engine == Engine.POSTGRES) {
      declare("log.a, log.b");
      try (var newer = RunningConsumer.with(settings, InstantSource.system())) {
        declare("log.a");
        restart();
        apply(event("A", 1, "log.b", "{}"));
      }
      RunningConsumer.with(settings, InstantSource.system()).close();
      apply(event("A", 2, "log.b", "{}"));
      eventually(() -> assertThat(receiver.steps()).contains("A1", "A2"));

      // A time that is a year ahead is set to now, and keeps the kind until it has aged.
      consumer.tables().change("UPDATE replica_kinds SET seen_at = seen_at + 31536000000");
      var ahead =
          "SELECT 1 FROM replica_kinds WHERE seen_at > "
              + (System.currentTimeMillis() + 86_400_000);
      eventually(() -> assertThat(consumer.tables().rows(ahead)).isEmpty());
      assertThat(status("s").path("kinds")).hasSize(2);

      consumer.tables().change("UPDATE replica_kinds SET seen_at = 0 WHERE kinds LIKE '%log.b'");
      eventually(() -> assertThat(status("s").path("kinds")).hasSize(1));
    }
  }

  @Test
  void whatIsAddedAfterARestoreMissesTheEventsSinceTheBackup() {
    var second = addSecondSource();
    apply(logged("A", 1));
    applyTo(second, logged("B", 1));
    consumer.close();
    var sources = List.of(consumer.tables(), consumer.tables().beside(OTHER_SOURCE));
    sources.forEach(this::markRestored);
    start(InstantSource.system());
    apply(logged("A", 2), event("A", 3, "log.b", "{}"));
    applyTo(second, logged("B", 2), event("B", 3, "log.c", "{}"), event("B", 4, "log.d", "{}"));

    subscribe("listen", "\"from\":\"now\"," + receiver.webhook(",\"temporary\":true"));
    kinds("log.noted");
    awaitStatus("s", "/missed", 2);
    kinds("log.noted", "log.b");
    awaitStatus("s", "/missed", 3);
    act("s/replay", ",'missed':true");
    awaitHandled("s");
    assertThat(receiver.steps()).containsExactlyInAnyOrder("A2", "A3", "B2");

    sources.forEach(tables -> tables.change("UPDATE restored_type SET at = at - 8 * 86400000"));
    consumer
        .tables()
        .change("UPDATE subscription SET created_at = created_at - 8 * 86400000 WHERE name = 's'");
    restart();
    kinds("log.noted", "log.b", "log.c");
    awaitStatus("s", "/missed", 1);
    act("s/acknowledge", "");
    kinds("log.*");
    subscribe("late", "\"from\":\"now\"," + receiver.webhook(""));
    Stream.of("s", "late", "listen").forEach(this::awaitHandled);
    assertThat(consumer.get("/missed").body().path("items")).isEmpty();
  }

  @Test
  void relayRevealsARollbackThatLostOnlyKindsEvenAfterOneHasReturned() {
    var second = addSecondSource();
    var tables = consumer.tables().beside(OTHER_SOURCE);
    kinds("log.a");
    applyTo(second, event("A", 1, "log.b", "{}"), event("A", 2, "log.a", "{}"));
    awaitHandled("s");
    // This row stands for a change that adds two kinds, and its deletion for the rollback.
    tables.change(
        "INSERT INTO kind_change SELECT max(at) + 1 FROM (SELECT at FROM effect UNION SELECT at FROM kind_change) AS earlier");
    var bookmark = progress(second, "none").replaceAll("(?s).*\"bookmark\":\"([^\"]+).*", "$1");
    restart();
    assertThat(progress(second, bookmark)).contains("next").doesNotContain("bookmark");
    assertThat(progress("", bookmark)).as("another database").contains("bookmark");
    assertThat(consumer.tables().rows("SELECT type FROM restored_type")).isEmpty();

    tables.change("DELETE FROM kind_change WHERE at = (SELECT max(at) FROM kind_change)");
    restart();
    applyTo(second, event("A", 3, "log.b", "{}"), event("A", 4, "log.c", "{}"));
    awaitHandled("s");
    kinds("log.a", "log.b");
    subscribe("lost", "\"from\":\"now\"," + receiver.webhook(""));
    awaitHandled("lost");
    applyTo(second, event("A", 5, "log.b", "{}"));
    awaitHandled("s");
    assertThat(status("s").path("missed").asInt(-1)).isZero();

    assertThat(progress(second, bookmark)).contains("bookmark");
    awaitStatus("lost", "/missed", 2);
    act("lost/acknowledge", "");
    awaitStatus("s", "/missed", 1);
    kinds("log.*");
    awaitStatus("s", "/missed", 2);
    assertThat(consumer.get("/missed").body().findValuesAsText("last_seq"))
        .containsExactly("3", "4");
  }

  private String progress(String source, String bookmark) {
    return consumer
        .send(consumer.request("/progress" + source).header("Inorder-Bookmark", bookmark).build())
        .body();
  }

  private void declare(String kinds) throws IOException {
    var file =
        Files.writeString(
            folder.resolve("subscriptions.yaml"),
            "s: {kinds: [%s], %s}".formatted(kinds, receiver.webhook("")));
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
  }
}
