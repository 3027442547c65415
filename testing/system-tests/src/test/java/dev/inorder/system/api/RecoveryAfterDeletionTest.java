package dev.inorder.system.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.inbox.SqlInboxArchive;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Check, backup, restore and resume with a relay, after events were archived or deleted. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class RecoveryAfterDeletionTest extends CommandStack {
  private static final String PRODUCER = "PRODUCER_DB";
  private static final String CONSUMER = "CONSUMER_DB";
  private static final int FLOWS = 520;
  private static final String MARKER = "ann@personal.example";

  @BeforeEach
  void connect() {
    register(consumer, DOOR);
    send(consumer, "PUT /flow-types/log", "type: log", "Content-Type", "application/yaml");
    startRelay();
  }

  @Test
  void resumeRecommitsWhatTheConsumerHasArchived() throws Exception {
    advanceA(1, "reserved");
    backUp();
    advanceA(2, "confirmed");
    advanceA(3, "released");
    awaitJson(consumer, "/projection/A", "'last_seq':3");
    advance("L", "L1", "log.noted", "");
    awaitJson(consumer, "/projection/L", "'last_seq':1");
    stopAll();
    archiveAtConsumer("A");
    restore(PRODUCER);

    assertThat(run(producer, "resume").ok()).contains("3 events").doesNotContain("base");
    assertThat(check().ok()).contains("4 committed");
  }

  @Test
  void flowsContinueFromTheirBasesAfterAnyRestore() throws Exception {
    advance("D", "D1", "door.opened", ",\"payload\":{\"n\":1}");
    awaitJson(consumer, "/projection/D", "'last_seq':1");
    backUp();
    advance("D", "D2", "door.closed", "");
    advance("D", "D3", "door.opened", "");
    advanceA(1, "reserved");
    advanceA(2, "confirmed");
    deleteAllOf("D", 3, "A", 2);
    advance("D", "D4", "door.closed", ",\"payload\":{\"m\":2}");
    advanceA(3, "released");
    awaitApplied("D", 4, "A", 3);
    assertThat(check().ok()).contains("producer: 5 deleted", "consumer: 5 deleted");

    restore(PRODUCER);
    assertThat(check().exit(1)).contains("never committed: D: the consumer has applied 4");
    assertThat(run(producer, "resume").ok()).contains("3 events", "2 flows from a base");
    assertThat(check().ok()).contains("producer: 4 deleted");

    deleteAllOf("D", 4, "A", 3);
    restore(CONSUMER);
    awaitJson(consumer, "/projection/D", "history_gone");
    voidBase("A");
    voidBase("L");
    awaitJson(consumer, "/projection/A", "'last_seq':3");
    awaitJson(consumer, "/projection/L", "'last_seq':2");
    check().ok();
    voidBase("D");
    advance("D", "D5", "door.opened", "");
    advance("D", "D6", "door.closed", "");
    awaitApplied("D", 6, "A", 3);
    check().ok();

    stopAll();
    update(jdbcUrl(PRODUCER), "DELETE FROM outbox WHERE event_id = 'D5'");
    update(jdbcUrl(CONSUMER), "DELETE FROM effect WHERE event_id = 'D5'");
    assertThat(check().exit(1))
        .contains("illegal transition: D 6: seq 5 is missing", "applied out of order: D 6");
  }

  @Test
  void resumeRecoversSeveralPagesOfFlowsWhileTheConsumerDeletes() throws Exception {
    appendToFlows(1, 2);
    backUp();
    appendToFlows(2, 1);
    appendToFlows(3, 1);
    settings.put("CONSUMER_RETENTION", "1s");
    restore(PRODUCER);

    run(producer, "resume").ok();

    assertThat(json(producer, "/flows/F0").path("seq").asInt()).isEqualTo(3);
    assertThat(check().ok()).contains("producer: " + FLOWS + " flows");
  }

  @Test
  void erasedPayloadIsGoneAgainAfterRestoringEitherService() throws Exception {
    advance("D", "D1", "door.opened", ",\"payload\":{\"mail\":\"" + MARKER + "\"}");
    awaitJson(consumer, "/projection/D", MARKER);
    backUp();
    assertThat(List.of(stored(PRODUCER), stored(CONSUMER))).allMatch(all -> all.contains(MARKER));
    advance("D", "D2", "door.closed", ",\"payload\":{\"copy\":\"" + MARKER + "\"}");
    assertThat(act(producer, "/flows/D/erase", "")).startsWith("200");
    assertErased();

    restore(PRODUCER);
    assertThat(run(producer, "resume").ok()).contains("1 events", "1 flows from a base");
    assertErased();

    restore(CONSUMER);
    assertErased();
  }

  @Test
  void seqThatIsUsedAgainAfterItsEventWasDeletedIsQuarantined() throws Exception {
    backUp();
    advance("D", "lost", "door.opened", "");
    advanceA(1, "reserved");
    deleteAllOf("D", 1, "A", 1);
    restore(PRODUCER);
    run(producer, "resume --as-it-is").exit(0);
    // D's event is delivered only after a second restore, and A's in its own epoch.
    shutDown(running.getLast());
    advance("D", "new", "door.opened", "");
    stopAll();
    update(jdbcUrl(PRODUCER), "UPDATE epoch SET incarnation = 'earlier'");
    producer = keep(Served.producer(folder, 1000, settings));
    consumer = keep(Served.consumer(folder, 1000, settings));
    run(producer, "resume --as-it-is").exit(0);
    assertThat(json(producer, "/outbox/new").has("conflicts_before")).isTrue();
    startRelay();
    advance("A", "other", "reserved", ",\"expected_seq\":0,\"payload\":{\"amount\":6}");

    awaitJson(producer, "/flows/D", "sequence_conflict", "'applied':0");
    awaitJson(producer, "/flows/A", "sequence_conflict", "'applied':0");
    await().until(() -> act(producer, "/outbox/new/acknowledge", "").startsWith("200"));
    advance("D", "next", "door.closed", "");
    awaitJson(consumer, "/projection/D", "'last_seq':2");
  }

  @Test
  void acknowledgedErasureIsAppendedAgainUntilTheConsumerTakesIt() throws Exception {
    advance("L", "L1", "log.noted", "");
    awaitJson(consumer, "/projection/L", "'last_seq':1");
    for (int seq : List.of(2, 3, 7)) {
      postMarked("L", seq);
    }
    awaitJson(consumer, "/projection/L", "'last_seq':3");
    run(producer, "erase L --reason=r").ok();

    for (int seq : List.of(2, 3)) {
      var erasure =
          json(producer, "/outbox?flow_id=L&after_seq=" + (seq - 1))
              .at("/items/0/event/event_id")
              .asText();
      await()
          .until(
              () -> act(producer, "/outbox/" + erasure + "/acknowledge", ""),
              response -> response.contains("appended again at seq " + (seq + 1)));
    }

    awaitJson(producer, "/flows/L", "'erasure':'erased'");
    assertThat(stored(PRODUCER) + stored(CONSUMER)).doesNotContain(MARKER);
    check().exit(0);
  }

  @Test
  void eraseGoesToTheConsumerIfTheProducerLacksTheFlow() throws Exception {
    advance("L", "L1", "log.noted", "");
    awaitJson(consumer, "/projection/L", "'last_seq':1");
    postMarked("X", 1);
    awaitJson(consumer, "/projection/X", "'last_seq':1");

    assertThat(run(producer, "erase X --reason=r --wait").ok()).contains("erased at this consumer");

    assertThat(stored(CONSUMER)).doesNotContain(MARKER);
  }

  private void postMarked(String flow, int seq) {
    var event =
        "{'flow_id':'%s','event_id':'foreign%d','seq':%<d,'schema':1,'kind':'log.noted','payload':{'mail':'%s'}}"
            .formatted(flow, seq, MARKER);
    assertThat(postJson(consumer, "/inbox", event)).startsWith("202");
  }

  @Test
  void seqThatIsUsedAgainIsQuarantinedAlthoughTheRollbackIsUnnoticed() throws Exception {
    loseOldEvent();
    advance("D", "new", "door.opened", "");

    awaitJson(producer, "/flows/D", "sequence_conflict", "'applied':0");
    assertThat(json(producer, "/epoch").has("restored")).isFalse();
  }

  @Test
  void recommitOfADeletedEventIsADuplicateBeforeTheNextEpoch() throws Exception {
    loseOldEvent();
    stopAll();
    update(jdbcUrl(PRODUCER), "UPDATE epoch SET incarnation = 'earlier'");
    startAll();
    postJson(
        producer,
        "/flows/advance?recovered=true",
        "{'advances':[{'flow_id':'D','event_id':'lost','expected_seq':0,'kind':'door.opened'}]}");

    awaitJson(producer, "/flows/D", "'accepted':1");
    awaitText(consumer, "/metrics", "inorder_flows_doubtful 1");
  }

  @Test
  void seqThatIsUsedAgainWithinAMinuteIsDoubtfulButALateCopyIsNot() throws Exception {
    var committedAt = loseOldEvent();

    assertThat(deliver("lost", committedAt)).contains("duplicate");
    assertThat(get(consumer, "/metrics")).contains("inorder_flows_doubtful 0");

    assertThat(deliver("new", committedAt.plusSeconds(5))).contains("duplicate");
    stopAll();
    startAll();
    awaitText(consumer, "/metrics", "inorder_flows_doubtful 1");
  }

  @Test
  void deletedEventFromAYearAheadHidesNoReuseOfItsSeq() throws Exception {
    loseOldEvent(Instant.now().plus(Duration.ofDays(365)));

    assertThat(deliver("new", Instant.now().plusSeconds(3600))).contains("duplicate");
    awaitText(consumer, "/metrics", "inorder_flows_doubtful 1");
  }

  @Test
  void lateCopyIsNotDoubtfulAlthoughItsSuccessorWaitedForTheLock() throws Exception {
    var committedAt = loseOldEvent();
    assertThat(deliver("waited", 2, "closed", committedAt.minusSeconds(5))).startsWith("202");
    awaitJson(consumer, "/projection/D", "'last_seq':2");
    advance("L", "L3", "log.noted", "");
    awaitJson(consumer, "/projection/D", "'base':{'seq':2");

    assertThat(deliver("lost", committedAt)).contains("duplicate");

    assertThat(get(consumer, "/metrics")).contains("inorder_flows_doubtful 0");
  }

  private String deliver(String event, Instant committedAt) {
    return deliver(event, 1, "opened", committedAt);
  }

  private String deliver(String event, int seq, String kind, Instant committedAt) {
    return postJson(
        consumer,
        "/inbox?committed_at=" + Timestamp.of(committedAt),
        "{'flow_id':'D','event_id':'%s','seq':%d,'schema':1,'kind':'door.%s','payload':{}}"
            .formatted(event, seq, kind));
  }

  /**
   * Leaves the consumer with a deleted event that the producer knows nothing of, and returns its
   * commit time.
   */
  private Instant loseOldEvent() throws IOException {
    return loseOldEvent(Instant.now().minusSeconds(3600));
  }

  private Instant loseOldEvent(Instant committedAt) throws IOException {
    advance("L", "L1", "log.noted", "");
    awaitJson(consumer, "/projection/L", "'last_seq':1");
    assertThat(deliver("lost", committedAt)).startsWith("202");
    awaitJson(consumer, "/projection/D", "'last_seq':1");
    advance("L", "L2", "log.noted", "");
    restartWithRetention("1s");
    awaitJson(consumer, "/projection/D", "'base':{'seq':1");
    return committedAt;
  }

  /** Appends an event to every flow, or to every second one. */
  private void appendToFlows(int round, int stride) {
    var advances =
        IntStream.range(0, FLOWS)
            .filter(flow -> flow % stride == 0)
            .mapToObj(flow ->
                "{'flow_id':'F%d','event_id':'F%<d-%d','kind':'log.noted'}".formatted(flow, round));
    assertThat(
            postJson(
                producer, "/flows/advance", advances.collect(joining(",", "{'advances':[", "]}"))))
        .startsWith("200");
    await().until(() -> isApplied(check().text()));
  }

  private static boolean isApplied(String report) {
    return report.matches(".* (\\d+) committed.* \\1 applied.*");
  }

  private void advanceA(int seq, String kind) {
    var more = ",\"expected_seq\":%d,\"schema\":1,\"payload\":{\"amount\":5}".formatted(seq - 1);
    assertThat(advance("A", "A" + seq, kind, more)).startsWith("201");
  }

  private void assertErased() throws IOException {
    awaitJson(consumer, "/projection/D", "'erasure':'erased'");
    awaitJson(producer, "/flows/D", "'erasure':'erased'");
    assertThat(check().ok()).contains("producer: 2 deleted", "consumer: 2 deleted");
    assertThat(stored(PRODUCER) + stored(CONSUMER)).doesNotContain(MARKER);
  }

  /** Runs retention until both services have deleted two flows. The newest event always stays. */
  private void deleteAllOf(String flow, int seq, String other, int otherSeq) throws IOException {
    awaitApplied(flow, seq, other, otherSeq);
    advance("L", "L" + seq, "log.noted", "");
    restartWithRetention("1s");
    for (var base : List.of(flow + " " + seq, other + " " + otherSeq)) {
      var parts = base.split(" ", 2);
      awaitJson(producer, "/flows/" + parts[0], "'base':{'seq':" + parts[1]);
      awaitJson(consumer, "/projection/" + parts[0], "'base':{'seq':" + parts[1]);
    }
    restartWithRetention("off");
  }

  private void awaitApplied(String flow, int seq, String other, int otherSeq) throws IOException {
    awaitJson(consumer, "/projection/" + flow, "'last_seq':" + seq);
    awaitJson(consumer, "/projection/" + other, "'last_seq':" + otherSeq);
  }

  private void restartWithRetention(String period) {
    settings.put("PRODUCER_RETENTION", period);
    settings.put("CONSUMER_RETENTION", period);
    stopAll();
    startAll();
  }

  private void archiveAtConsumer(String flow) {
    var place = settings.getOrDefault(CONSUMER, "");
    var clock = InstantSource.system();
    try (var database =
        engine == Engine.SQLITE
            ? SqliteDatabase.open(Path.of(place), ConsumerSchema.SQLITE, clock, ignored -> {})
            : PostgresDatabase.open(place, ConsumerSchema.POSTGRES, clock, ignored -> {})) {
      int moved =
          database.write(tx -> SqlInboxArchive.ARCHIVE.rules().getFirst().move(tx, List.of(flow)));
      assertThat(moved).isPositive();
    }
  }

  private Run check() {
    return onDatabases("check");
  }

  private Run onDatabases(String line) {
    return run(
        "%s --producer-db=%s --consumer-db=%s"
            .formatted(line, settings.get(PRODUCER), settings.get(CONSUMER)));
  }

  private void backUp() {
    if (engine == Engine.SQLITE) {
      onDatabases("backup " + folder.resolve("backup")).ok();
      return;
    }
    for (var database : List.of(CONSUMER, PRODUCER)) {
      var schema = schema(database);
      client(database, "pg_dump", "--schema=" + schema, "--format=custom", "--file=" + schema);
    }
  }

  private void restore(String database) {
    stopAll();
    if (engine == Engine.SQLITE) {
      var service = database.equals(PRODUCER) ? "producer" : "consumer";
      onDatabases("restore " + service + " " + folder.resolve("backup")).ok();
    } else {
      client(
          database,
          "psql",
          "--no-psqlrc",
          "--command=DROP SCHEMA " + schema(database) + " CASCADE");
      client(database, "pg_restore", schema(database));
    }
    startAll();
    if (database.equals(PRODUCER)) {
      awaitText(producer, "/epoch", "restored");
    }
  }

  /** Its dump, or every byte of its file and its log. */
  private String stored(String database) throws IOException {
    if (engine == Engine.POSTGRES) {
      return client(database, "pg_dump", "--schema=" + schema(database));
    }
    // Closing a file would drop this process's locks on it.
    stopAll();
    var bytes = new StringBuilder();
    for (var file : List.of(folder.resolve(database), folder.resolve(database + "-wal"))) {
      bytes.append(Files.exists(file) ? Files.readString(file, ISO_8859_1) : "");
    }
    startAll();
    return bytes.toString();
  }

  private String schema(String database) {
    return settings.getOrDefault(database, "").replaceFirst(".*currentSchema=", "");
  }

  private void stopAll() {
    List.copyOf(running).reversed().forEach(this::shutDown);
  }

  private void startAll() {
    producer = keep(Served.producer(folder, 1000, settings));
    consumer = keep(Served.consumer(folder, 1000, settings));
    startRelay();
  }

  /** Runs one of PostgreSQL's programs on the database of a service. */
  private String client(String database, String program, String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.addFirst("--dbname=" + jdbcUrl(database).replaceAll("^jdbc:|&currentSchema=.*", ""));
    return PostgresServer.shared().client(program, all.toArray(String[]::new));
  }

  private void voidBase(String flow) throws Exception {
    awaitJson(consumer, "/projection/" + flow, "history_gone");
    var base = json(consumer, "/projection/" + flow).at("/blocked/event_id").asText();
    assertThat(act(consumer, "/inbox/" + base + "/void", "")).startsWith("200");
  }
}
