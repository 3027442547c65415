package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.PatientClient;
import dev.inorder.system.Processes;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import dev.inorder.system.command.RecordedSession;
import dev.inorder.system.experiment.CrashPoint;
import dev.inorder.system.experiment.OutsideRule;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current build on the data and requests of release 0.1; see src/test/released/README.md. */
@Processes({})
@Tag("proof")
class UpgradeIT extends StackTest {
  private static final List<Service> SERVICES = List.of(Service.PRODUCER, Service.CONSUMER);
  private static final List<String> UNFINISHED = List.of("open", "gap", "quarantined", "unsent");

  private static final String RELEASED_COUNTS =
      """
      {"flows":7,"committed":16,"accepted":10,"quarantined":1,"received":11,"pending":2,"blocked":1,"applied":8}
      """;
  private static final String FINAL_COUNTS =
      """
      {"flows":7,"committed":21,"accepted":21,"quarantined":0,"received":21,"pending":0,"blocked":0,"applied":21}
      """;

  /** Halts after the last script and before the commit. */
  private static final OutsideRule KILL_IN_MIGRATION =
      new OutsideRule(
          """
          RULE spill uncommitted pages to the WAL, as a large migration does
          CLASS dev.inorder.storage.sqlite.DatabaseFile
          METHOD runScripts
          AT ENTRY
          IF true
          DO $1.runScript("PRAGMA cache_size = 1")
          ENDRULE
          RULE kill on SQLite
          CLASS dev.inorder.storage.sqlite.DatabaseFile
          METHOD runScripts
          AT EXIT
          IF $2 > 0
          DO killJVM(%1$d)
          ENDRULE
          RULE kill on PostgreSQL
          CLASS dev.inorder.storage.postgres.Setup
          METHOD migrate
          AT EXIT
          IF true
          DO killJVM(%1$d)
          ENDRULE
          """
              .formatted(CrashPoint.CODE));

  @Test
  void recordedRequestsGetTheReleasedResponses() throws IOException {
    start(
        Map.of(
            "PRODUCER_BACKLOG_LIMIT",
            "4",
            "PRODUCER_LEASE_MS",
            "600000",
            "CONSUMER_APPLY",
            "manual",
            "CONSUMER_INBOX_LIMIT",
            "2"));
    replay("empty");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void releasedDatabasesOpenWholeAndEveryFlowFinishes(Engine engine) throws Exception {
    var data = ReleasedData.installed(engine, folder);
    upgrade(data, engine);
    finishFlows(data);
    advanceSecondSource();
    advanceTypedFlows();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  @Processes({Service.PRODUCER, Service.CONSUMER})
  void killDuringMigrationLosesNothing(Engine engine) throws Exception {
    var data = ReleasedData.installed(engine, folder);
    var settings = new HashMap<>(data.settings());
    settings.putAll(KILL_IN_MIGRATION.settings(folder));
    settings.put("LOG_LEVEL", "OFF");
    start(settings);
    for (var service : SERVICES) {
      assertThat(stack.process(service).ended())
          .succeedsWithin(Duration.ofMinutes(1))
          .isEqualTo(CrashPoint.CODE);
      if (engine == Engine.SQLITE) {
        assertThat(folder.resolve(service.word() + ".db-wal")).isNotEmptyFile();
      }
    }
    upgrade(data, engine);
    assertThat(List.copyOf(log))
        .as("the killed migration was rolled back and ran again")
        .filteredOn(line -> line.matches("producer .*migrating the database.*"))
        .hasSize(2);
  }

  @Test
  @Processes({Service.PRODUCER, Service.CONSUMER})
  void launcherWaitsForAMigrationBeyondItsStartTimeout() throws Exception {
    var data = ReleasedData.installed(Engine.SQLITE, folder);
    var slow =
        new OutsideRule(
            """
            RULE slow migration
            CLASS dev.inorder.storage.sqlite.DatabaseFile
            METHOD runScripts
            IF $2 > 0 && flag("delayed")
            DO delay(31000)
            ENDRULE
            """);
    start(slow.settings(folder));
    finishFlows(data);
  }

  @Test
  void releasedBackupIsRestoredAndEveryFlowFinishes() throws IOException {
    var backup = folder.resolve("backup");
    ReleasedData.copy(ReleasedData.FIRST_RELEASE.resolve("backup"), backup);
    var data = ReleasedData.in(folder);
    runCommand("restore", "producer", backup.toString(), "--producer-db=" + data.producer());
    runCommand("restore", "consumer", backup.toString(), "--consumer-db=" + data.consumer());
    resumeAndFinish(data);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void releasedDumpIsRestoredAndEveryFlowFinishes() throws Exception {
    resumeAndFinish(ReleasedData.loadDumps());
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void releasedFilesMoveToPostgresAndEveryFlowFinishes() throws Exception {
    var files = ReleasedData.installed(Engine.SQLITE, folder);
    var moved = new ReleasedData(PostgresServer.newPlace(), PostgresServer.newPlace());
    assertThat(startMigrate(files.producer(), moved.producer()).waitFor()).isZero();
    assertThat(startMigrate(files.consumer(), moved.consumer()).waitFor()).isZero();
    moved.check(RELEASED_COUNTS);
    start(moved.settings());
    finishFlows(moved);
    advanceSecondSource();
  }

  private void upgrade(ReleasedData data, Engine engine) throws IOException {
    data.check(RELEASED_COUNTS);
    start(data.settings());
    replay(engine.name().toLowerCase(Locale.ROOT));
    data.check(RELEASED_COUNTS);
  }

  private void resumeAndFinish(ReleasedData data) throws IOException {
    data.check(RELEASED_COUNTS);
    start(data.settings());
    assertThat(resume()).contains("The producer resumed in epoch ");
    finishFlows(data);
  }

  private void finishFlows(ReleasedData data) {
    stack.start(Service.RELAY);
    assertThat(consumer().put("/schemas/2", "{\"supported\":true}").status()).isEqualTo(200);
    var operator = "{\"actor\":\"anna\",\"reason\":\"upgraded\"}";
    assertThat(producer().post("/outbox/quarantined1/redeliver", operator).status()).isIn(200, 202);
    for (var flow : UNFINISHED) {
      Step.of(flow, AMOUNT).forEach(step -> assertThat(advance(step).status()).isIn(200, 201));
    }
    await()
        .untilAsserted(() ->
            assertThat(producer().get("/flows").body().path("items"))
                .hasSize(7)
                .allSatisfy(flow -> {
                  assertThat(flow.at("/ledgers/accepted").asInt()).isEqualTo(3);
                  assertThat(flow.at("/ledgers/applied").asInt()).isEqualTo(3);
                  assertThat(flow.at("/processing/progress").asText()).isEqualTo("idle");
                }));
    await().untilAsserted(() -> data.check(FINAL_COUNTS));
  }

  private void advanceSecondSource() {
    var source = "?source=" + ReleasedData.SECOND_SOURCE;
    var next = Step.of("open", 5).get(1);
    assertThat(consumer().post("/inbox" + source, next.event()).status()).isEqualTo(202);
    await()
        .until(
            () -> consumer().get("/projection/open" + source).body().path("last_seq").asInt() == 2);
  }

  private void advanceTypedFlows() {
    SampleFlow.registerTypes(producer(), consumer());
    var flows = SampleFlow.range(0, SampleFlow.Script.values().length);
    flows.forEach(new PatientClient(this::producer)::advance);
    flows.forEach(flow -> await().untilAsserted(() -> flow.assertApplied(consumer())));
  }

  private void start(Map<String, String> settings) {
    SERVICES.forEach(service -> stack.start(service, settings));
  }

  private void replay(String session) throws IOException {
    for (var service : SERVICES) {
      var file =
          ReleasedData.FIRST_RELEASE.resolve("http/%s-%s.jsonl".formatted(service.word(), session));
      RecordedSession.replay(file, stack.client(service).url());
    }
  }
}
