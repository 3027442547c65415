package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.release.Build.CURRENT;
import static dev.inorder.system.release.Build.PREVIOUS;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.RunningService;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades from the real previous release, rolls back and upgrades again, while clients append and
 * workers handle. The rolled-back release adds a source, whose tables are then older than the rest.
 */
@Tag("proof")
class RollbackIT {
  private static final String FLOWS = Release.latest().file("flows").toString();
  private static final String SECOND = Release.SECOND_SOURCE;

  @TempDir Path folder;
  private final List<AutoCloseable> running = new ArrayList<>();
  private final Map<Service, RunningService> services = new EnumMap<>(Service.class);
  private final String role = "service_" + UUID.randomUUID().toString().substring(0, 8);
  private Optional<LiveUpgradeLoad> sqlLoad = Optional.empty();

  /** The database's URL for its owner; empty on SQLite. */
  private String url = "";

  enum Setup {
    SQLITE,
    POSTGRES,
    /** The services may not run DDL, and each deployment first runs its own schema script. */
    SCRIPTS
  }

  static List<Setup> setups() {
    return PostgresServer.isInstalled() ? List.of(Setup.values()) : List.of(Setup.SQLITE);
  }

  @AfterEach
  void stop() throws Exception {
    services.values().forEach(RunningService::kill);
    for (var each : running.reversed()) {
      each.close();
    }
  }

  @ParameterizedTest
  @MethodSource("setups")
  void threeServicesLoseAndRepeatNothing(Setup setup) throws Exception {
    var load = own(new HttpLoad());
    var settings = serviceSettings(setup, load);
    var producer = client(requireNonNull(settings.get("PRODUCER_PORT")));
    var consumer = client(requireNonNull(settings.get("CONSUMER_PORT")));
    var upgrade = List.of(Service.CONSUMER, Service.PRODUCER, Service.RELAY);

    runScript(setup, PREVIOUS, "producer");
    runScript(setup, PREVIOUS, "consumer");
    replace(upgrade, PREVIOUS, settings);
    load.appendTo(producer, "order:a");
    load.appendTo(producer, "order:b");
    startSqlLoad(setup);
    awaitProgress(load);

    runUpgradeScripts(setup, CURRENT);
    replace(upgrade, CURRENT, settings);
    awaitProgress(load);

    runUpgradeScripts(setup, PREVIOUS);
    replace(upgrade.reversed(), PREVIOUS, settings);
    runScript(setup, PREVIOUS, "consumer", "--source=" + SECOND);
    assertThat(consumer.put("/sources/" + SECOND, "{}").status()).isLessThan(300);
    load.deliverTo(consumer, SECOND, "order:second");
    awaitProgress(load);

    runUpgradeScripts(setup, CURRENT);
    replace(upgrade, CURRENT, settings);
    awaitProgress(load);

    var flows = finish(load, consumer);
    var first = requireNonNull(settings.get("CONSUMER_DB"));
    var second = url.isEmpty() ? first + "." + SECOND : schema("inbox_" + SECOND.replace('-', '_'));
    assertAppliedOnce(flows, first, second);
    for (var build : Build.values()) {
      build.run(
          folder,
          "check",
          "--producer-db=" + settings.get("PRODUCER_DB"),
          "--consumer-db=" + first);
    }
  }

  @ParameterizedTest
  @MethodSource("setups")
  void nodeLosesAndRepeatsNothing(Setup setup) throws Exception {
    var load = own(new HttpLoad());
    var depot = node("depot");
    depot.configure("flows: " + FLOWS);
    depot.start(Map.of());
    var shop = node("shop");
    var keys =
        "flows: %s\n%s\nsubscriptions: {mail: %s%s}\nupstreams:\n  shop: {from: beginning}\n"
            .formatted(
                FLOWS,
                setup == Setup.SQLITE ? "" : "database: '%s'".formatted(createDatabase(setup)),
                load.subscription(),
                setup == Setup.SQLITE ? "" : ", stock: {from: beginning}");

    shop.configure(keys);
    deploy(setup, shop, PREVIOUS);
    load.appendTo(shop.producer(), "order:a");
    load.appendTo(shop.producer(), "order:b");
    startSqlLoad(setup);
    awaitProgress(load);

    shop.process().stop();
    deploy(setup, shop, CURRENT);
    awaitProgress(load);

    shop.process().kill();
    shop.configure(
        keys + "  depot: {url: '%s', from: beginning}".formatted(depot.producer().url()));
    deploy(setup, shop, PREVIOUS);
    load.appendTo(depot.producer(), "order:second");
    awaitProgress(load);

    shop.process().kill();
    deploy(setup, shop, CURRENT);
    awaitProgress(load);

    var flows = finish(load, shop.consumer());
    var file = shop.file().resolveSibling("data/shop/consumer.db.");
    assertAppliedOnce(
        flows,
        url.isEmpty() ? file + "shop" : schema("inbox_shop"),
        url.isEmpty() ? file + "depot" : schema("inbox_depot"));
  }

  private void deploy(Setup setup, NodeProcess node, Build build) throws Exception {
    runScript(setup, build, "--node=" + node.file());
    node.startFrom(build.home());
    node.awaitStart();
  }

  private Map<String, String> serviceSettings(Setup setup, HttpLoad load) throws Exception {
    var subscriptions = "mail: " + load.subscription() + "\n";
    var data = ReleasedData.in(folder);
    if (setup != Setup.SQLITE) {
      data = Release.in(createDatabase(setup));
      subscriptions += "stock: {from: beginning}\n";
    }
    var settings = new HashMap<>(data.settings());
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      var port = "" + FreePort.find();
      settings.put(service.prefix() + "PORT", port);
      settings.put(service.prefix() + "FLOWS", FLOWS);
      settings.put("RELAY_" + service.prefix() + "URL", client(port).url().toString());
    }
    settings.put("RELAY_PORT", "0");
    settings.put("PRODUCER_LEASE_MS", "2000");
    var file = Files.writeString(folder.resolve("subscriptions.yaml"), subscriptions);
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    return settings;
  }

  /** The rollback kills what it replaces, and an upgrade stops it. */
  private void replace(List<Service> order, Build build, Map<String, String> settings) {
    for (var service : order) {
      Optional.ofNullable(services.get(service))
          .ifPresent(build == PREVIOUS ? RunningService::kill : RunningService::stop);
      var label = "%s %s | ".formatted(build, service.word());
      var started =
          RunningService.start(
              service, build.in(folder).with(settings), line -> System.out.println(label + line));
      services.put(service, started);
      started.url();
    }
  }

  /** Returns the URL for the services. */
  private String createDatabase(Setup setup) throws SQLException {
    url = ReleasedData.newDatabase();
    if (setup != Setup.SCRIPTS) {
      return url;
    }
    ReleasedData.execute(url, "CREATE USER " + role);
    return url.replaceFirst("user=\\w+", "user=" + role);
  }

  private void runUpgradeScripts(Setup setup, Build build) throws Exception {
    for (var service : List.of("consumer", "producer")) {
      runScript(setup, build, service, Release.latest().from(service));
    }
  }

  private void runScript(Setup setup, Build build, String... options) throws Exception {
    if (setup == Setup.SCRIPTS) {
      var arguments = new ArrayList<>(List.of("schema", "--grant=" + role));
      arguments.addAll(List.of(options));
      ReleasedData.execute(url, build.run(folder, arguments.toArray(String[]::new)));
    }
  }

  private void startSqlLoad(Setup setup) throws SQLException {
    if (setup != Setup.SQLITE) {
      sqlLoad = Optional.of(own(new LiveUpgradeLoad(url, HttpLoad.BETWEEN_EVENTS)));
    }
  }

  private void awaitProgress(HttpLoad load) {
    load.awaitProgress();
    sqlLoad.ifPresent(LiveUpgradeLoad::awaitProgress);
  }

  private Map<String, List<Long>> finish(HttpLoad load, Client consumer) throws Exception {
    var flows = load.finish();
    if (sqlLoad.isPresent()) {
      for (var flow : flows.entrySet()) {
        await()
            .untilAsserted(() ->
                assertThat(seqs(url, "public.handled", flow.getKey())).isEqualTo(flow.getValue()));
      }
      sqlLoad.get().assertEachEventIsHandledOnceAndInOrder();
    }
    assertThat(consumer.get("/missed").body().path("items")).isEmpty();
    return flows;
  }

  /** Both sources must also have the current tables by now. */
  private static void assertAppliedOnce(Map<String, List<Long>> flows, String first, String second)
      throws SQLException {
    for (var flow : flows.entrySet()) {
      var place = flow.getKey().equals("order:second") ? second : first;
      boolean isFile = !place.startsWith("jdbc:");
      var database = isFile ? "jdbc:sqlite:" + place : place;
      assertThat(seqs(database, "effect", flow.getKey())).isEqualTo(flow.getValue());
      assertThat(Release.rows(database, "SELECT schema_version FROM identity"))
          .containsExactly(
              "" + (isFile ? ConsumerSchema.SQLITE : ConsumerSchema.POSTGRES).version());
    }
  }

  private static List<Long> seqs(String database, String table, String flow) throws SQLException {
    var query = "SELECT seq FROM %s WHERE flow_id = '%s' ORDER BY position".formatted(table, flow);
    return Release.rows(database, query).stream().map(Long::valueOf).toList();
  }

  private String schema(String name) {
    return url + "&currentSchema=" + name;
  }

  private NodeProcess node(String name) throws IOException {
    var in = CURRENT.in(Files.createDirectory(folder.resolve(name)));
    return own(new NodeProcess(name, in, line -> System.out.println(name + " | " + line)));
  }

  private static Client client(String port) {
    return new Client(URI.create("http://127.0.0.1:" + port));
  }

  private <T extends AutoCloseable> T own(T resource) {
    running.add(resource);
    return resource;
  }
}
