package dev.inorder.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.Version;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Inorder from an archive, which a subclass unpacks. */
@Tag("proof")
@SuppressWarnings("NullAway.Init") // A subclass calls use before the tests.
abstract class PackageContract {
  private static UnpackedPackage installed;
  private static List<Path> installedFiles;

  @TempDir Path folder;
  private final Map<String, String> settings =
      new HashMap<>(Map.of("PRODUCER_PORT", "0", "CONSUMER_PORT", "0", "RELAY_PORT", "0"));

  static void use(UnpackedPackage unpacked) throws IOException {
    installed = unpacked;
    installedFiles = listPackage();
  }

  /** Permissions do not stop root from writing. */
  @AfterEach
  void packageIsUnchanged() throws IOException {
    installed.close();
    assertThat(listPackage()).isEqualTo(installedFiles);
  }

  @Test
  void upDeliversAnExampleFlowAndOperatorCommandsWork() throws Exception {
    var up = start("up");
    settings.put("PRODUCER_URL", up.awaitUrl("producer"));
    settings.put("CONSUMER_URL", up.awaitUrl("consumer"));
    up.awaitUrl("relay");

    run("advance", "o-1", "order.placed", "--data={\"total\":19.90}", "--wait=applied");

    assertThat(run("projection", "o-1", "--json")).contains("placed", "19.90");
    assertThat(run("types")).contains("order", "agent_run");
    run("backup", "copy");
    installed.close();
    run("restore", "consumer", "copy");
    assertThat(run("check")).contains("No inconsistencies");
    if (PostgresServer.isInstalled()) {
      assertThat(run("migrate", "--from=data/producer.db", "--to=" + PostgresServer.newPlace()))
          .contains("outbox: 1");
    }
  }

  @Test
  void eachServiceRunsAlone() throws Exception {
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      var url = start(service.word()).awaitUrl("");
      settings.put(service + "_URL", url);
      settings.put("RELAY_" + service + "_URL", url);
    }
    var relay = start("relay");
    relay.awaitUrl("");

    assertThat(run("advance", "A", "reserved", "--amount=3", "--wait=applied"))
        .contains("it is applied");
    relay.process().destroy();
    relay.awaitExit(0);
  }

  @Test
  void nodeRunsFromItsFileAndCommandsBesideItFindIt() throws Exception {
    settings.clear();
    assertThat(start("node").awaitExit(2)).contains("no inorder.yaml");
    Files.writeString(
        folder.resolve("inorder.yaml"),
        """
        name: orders
        flows: ${FLOWS}
        ports: { producer: %d, consumer: %d, console: 0 }
        upstreams: { orders: { from: beginning } }
        """
            .formatted(FreePort.find(), FreePort.find()));
    assertThat(start("node", "--check").awaitExit(2)).contains("inorder.yaml:2: flows needs");
    settings.put("FLOWS", installed.home().resolve("flows").toString());
    settings.put("LOG_LEVEL", "INF");
    assertThat(start("node", "--check").awaitExit(2)).contains("LOG_LEVEL is \"INF\"");
    settings.remove("LOG_LEVEL");
    assertThat(run("node", "--check")).contains("is valid");
    assertThat(run("node", "--help")).contains("Usage: inorder node");

    var node = start("node");
    node.awaitUrl("");
    settings.clear();

    run("advance", "o-1", "order.placed", "--data={\"total\":1}");
    assertThat(run("outbox")).contains("order.placed");
    assertThat(run("schema")).contains("inbox_orders");
    node.process().destroy();
    assertThat(node.awaitExit(0)).contains("node orders is ready");
  }

  @Test
  void commandsThatInitPrintsHandleAnEvent() throws Exception {
    settings.clear();
    assertThat(run("init", "--port=" + FreePort.findBlock(4)))
        .contains("\n    inorder listen --from beginning\n");
    start("node").awaitOutput("is ready");
    var listen = start("listen", "--from", "beginning");

    run("advance", "demo_order:1", "demo_order.placed", "--data", "{\"total\":12.5}");

    listen.awaitOutput("demo_order:1  1  demo_order.placed");
  }

  @Test
  void textOutsideAsciiSurvivesWithoutALocale() throws Exception {
    assertThat(start("größe").awaitExit(2)).contains("unknown command 'größe'");
  }

  @Test
  void demoRuns() throws Exception {
    assertThat(run("demo")).contains("exactly once and in order");
  }

  @Test
  void helpAndHintsNameTheInstalledCommand() throws Exception {
    assertThat(run("up", "--help")).contains("manual inorder up");
    assertThat(run("producer", "--help")).contains("Run the producer alone");
    assertThat(start("consumer", "now").awaitExit(2))
        .contains("unexpected argument 'now'; see inorder consumer --help");
  }

  @Test
  void versionNamesTheCommitThatWasPackaged() throws Exception {
    assertThat(run("--version").strip())
        .matches("inorder \\Q" + Version.CURRENT + "\\E \\(commit " + commitPattern() + "\\)");
  }

  String commitPattern() {
    return "[0-9a-f]{12,}";
  }

  @Test
  void developmentCommandsPointToTheCheckout() throws Exception {
    assertThat(start("bench").awaitExit(2)).contains("bench is not in the package");
  }

  @Test
  void packageHasLicencesAndExactlyTheLibrariesThatItsJarsNeed() throws IOException {
    var needed = new HashSet<Path>();
    for (var name :
        List.of("launcher", "producer-service", "consumer-service", "relay-worker", "node")) {
      var jar = installed.home().resolve(name + ".jar");
      needed.add(jar);
      classPath(jar).forEach(library -> needed.add(jar.resolveSibling(library)));
    }

    assertThat(installedFiles)
        .contains(installed.home().resolve("LICENSE"), installed.home().resolve("THIRD-PARTY.md"))
        .filteredOn(file -> !file.startsWith(installed.home().resolve("runtime")))
        .filteredOn(file -> file.toString().endsWith(".jar"))
        .containsExactlyInAnyOrderElementsOf(needed);
  }

  @Test
  void relayNeedsNoDatabaseLibrary() throws IOException {
    assertThat(classPath(installed.home().resolve("relay-worker.jar")))
        .isNotEmpty()
        .noneMatch(library -> library.matches("lib/(sqlite|postgresql|Hikari|storage).*"));
  }

  @Test
  void nodeNeedsNoRelay() throws IOException {
    assertThat(classPath(installed.home().resolve("node.jar")))
        .isNotEmpty()
        .noneMatch(library -> library.matches("lib/relay-worker.*"));
  }

  private static List<String> classPath(Path file) throws IOException {
    try (var jar = new JarFile(file.toFile())) {
      return List.of(jar.getManifest().getMainAttributes().getValue("Class-Path").split(" "));
    }
  }

  private static List<Path> listPackage() throws IOException {
    try (var files = Files.walk(installed.home())) {
      return files.sorted().toList();
    }
  }

  private UnpackedPackage.Run start(String... arguments) throws IOException {
    return installed.start(folder, settings, arguments);
  }

  private String run(String... arguments) throws Exception {
    return start(arguments).awaitExit(0);
  }
}
