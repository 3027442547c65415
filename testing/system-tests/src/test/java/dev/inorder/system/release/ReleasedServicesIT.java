package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import dev.inorder.system.command.RecordedSession;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The current build on the data and requests of releases; see src/test/released/README.md. */
@Processes({})
@Tag("proof")
class ReleasedServicesIT extends StackTest {

  private static final String RELEASED_COUNTS =
      """
      {"flows":7,"committed":12,"accepted":11,"received":11,"blocked":1,"applied":10}
      """;
  private static final String FINAL_COUNTS =
      """
      {"flows":7,"committed":13,"accepted":13,"received":13,"blocked":0,"applied":13}
      """;

  /** What each subscription has yet to handle, in the notation of {@link Handled}. */
  private static final String FOR_MAIL = "failing 2,failing 3,handled 2";

  private static final String FOR_STOCK = FOR_MAIL + ",waiting 1,waiting 2,2nd-failing 1";
  private static final String FOR_PAUSED =
      "archived 1,archived 2,archived 3,handled 1,failing 1,unsent 1," + FOR_STOCK;

  @AutoClose private final WebhookReceiver receiver = new WebhookReceiver();

  ReleasedServicesIT() throws IOException {}

  static Stream<Arguments> releasesAndEngines() {
    return Release.onEachEngine(List.of(Release.values()));
  }

  /** The upgrade from the oldest release runs the later ones' migrations too. */
  static List<Release> slowCases() {
    return TestSize.of(List.of(Release.values()), List.of(Release.V0_2));
  }

  @ParameterizedTest
  @MethodSource("releasesAndEngines")
  void databasesOpenWholeAndEveryWaitingEventIsHandledOnce(Release release, Engine engine)
      throws Exception {
    var data = redirect(release.installed(engine, folder));
    data.check(RELEASED_COUNTS);
    upgradeAndFinish(release, data, engine);
  }

  @ParameterizedTest
  @MethodSource("slowCases")
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void schemaScriptKeepsEveryWaitingEvent(Release release) throws Exception {
    var data = redirect(release.installed(Engine.POSTGRES, folder));
    ReleasedData.execute(
        data.producer(), runCommand("schema", "producer", release.from("producer")));
    ReleasedData.execute(
        data.consumer(), runCommand("schema", "consumer", release.from("consumer")));
    upgradeAndFinish(release, data, Engine.POSTGRES);
  }

  /** The backups of 0.2 lack additional sources. */
  @ParameterizedTest
  @EnumSource
  void backupIsRestoredAndEveryWaitingEventIsHandledOnce(Release release) throws Exception {
    var backup = folder.resolve("backup");
    release.copy("backup", backup);
    var data = ReleasedData.in(folder);
    runCommand("restore", "producer", backup.toString(), "--producer-db=" + data.producer());
    runCommand("restore", "consumer", backup.toString(), "--consumer-db=" + data.consumer());
    startRestored(release, redirect(data));
    finishFlows(data);
    awaitWebhooks(release == Release.V0_2 ? FOR_PAUSED.replace(",2nd-failing 1", "") : FOR_PAUSED);
  }

  @ParameterizedTest
  @MethodSource("slowCases")
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void dumpIsRestoredAndEveryWaitingEventIsHandledOnce(Release release) throws Exception {
    var data = redirect(release.loadDumps());
    startRestored(release, data);
    finishFlows(data);
    awaitWebhooks(FOR_PAUSED);
    takeAll(data);
  }

  @ParameterizedTest
  @MethodSource("slowCases")
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void filesMoveToPostgresAndEveryWaitingEventIsHandledOnce(Release release) throws Exception {
    var files = redirect(release.installed(Engine.SQLITE, folder));
    var moved = Release.in(ReleasedData.newDatabase());
    assertThat(startMigrate(files.producer(), moved.producer()).waitFor()).isZero();
    assertThat(startMigrate(files.consumer(), moved.consumer()).waitFor()).isZero();
    start(release, moved);
    finishFlows(moved);
    awaitWebhooks(FOR_PAUSED);
  }

  private void upgradeAndFinish(Release release, ReleasedData data, Engine engine)
      throws Exception {
    start(release, data);
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      RecordedSession.replay(
          release.recording("http/" + service, engine), stack.client(service).url());
    }
    data.check(RELEASED_COUNTS);
    finishFlows(data);
    awaitWebhooks(FOR_PAUSED);
    if (engine == Engine.POSTGRES) {
      takeAll(data);
    }
  }

  private void startRestored(Release release, ReleasedData data) throws IOException {
    data.check(RELEASED_COUNTS);
    start(release, data);
    assertThat(resume()).contains("The producer resumed in epoch ");
    assertThat(consumer().get("/subscriptions/mail").body().path("state").asText())
        .isEqualTo("paused");
    resumeSubscription("mail");
  }

  private void start(Release release, ReleasedData data) throws IOException {
    var declared = Files.readString(release.file("subscriptions.yaml"));
    var file = folder.resolve("subscriptions.yaml");
    Files.writeString(file, receiver.redirected(declared));
    var flows = release.file("flows").toString();
    var settings = new HashMap<>(data.settings());
    settings.putAll(Map.of("PRODUCER_FLOWS", flows, "CONSUMER_FLOWS", flows));
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    stack.start(Service.PRODUCER, settings);
    stack.start(Service.CONSUMER, settings);
  }

  private void finishFlows(ReleasedData data) {
    stack.start(Service.RELAY);
    receiver.repair(consumer(), "mail", "order:failing");
    assertThat(consumer().put("/flow-types/parcel", "type: parcel").status()).isEqualTo(201);
    var paid = "{\"event_id\":\"handled2\",\"kind\":\"order.paid\",\"payload\":{\"by\":\"cash\"}}";
    assertThat(producer().post("/flows/order:handled/advance", paid).status()).isEqualTo(201);
    await().untilAsserted(() -> data.check(FINAL_COUNTS));
    assertThat(consumer().get("/projection/order:handled").body().path("data"))
        .hasToString("{\"by\":\"cash\",\"total\":12.5}");
    await()
        .untilAsserted(() ->
            assertThat(producer().get("/metrics").body().asText())
                .contains("inorder_flows_diverged 0.0"));
  }

  private void awaitWebhooks(String forLedger) {
    resumeSubscription("ledger");
    receiver.awaitOnly(consumer(), "mail", FOR_MAIL);
    receiver.awaitOnly(consumer(), "ledger", forLedger);
  }

  private void takeAll(ReleasedData data) throws SQLException {
    assertThat(Handled.take(data.consumer(), "audit")).as("paused").isEmpty();
    resumeSubscription("audit");
    Handled.takeOnly(data.consumer(), "stock", FOR_STOCK);
    Handled.takeOnly(data.consumer(), "audit", FOR_PAUSED);
  }

  private void resumeSubscription(String name) {
    var response = consumer().post("/subscriptions/" + name + "/resume", WebhookReceiver.OPERATOR);
    assertThat(response.status()).isEqualTo(200);
  }

  private ReleasedData redirect(ReleasedData data) throws SQLException {
    receiver.redirect(data.consumer());
    return data;
  }
}
