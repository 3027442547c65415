package dev.inorder.system.packaging;

import static dev.inorder.system.StackTest.AMOUNT;
import static dev.inorder.system.StackTest.await;
import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.check.Fault;
import dev.inorder.check.LedgerCheck;
import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.storage.service.Storage.LocalFile;
import dev.inorder.system.PatientClient;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code docker compose up} from this folder, and what happens to it then. */
@ExtendWith(NeedsEngine.class)
@Tag("proof")
@ResourceLock(StackTest.NETWORK_INTERFACES)
class ComposeIT {
  private static final ComposeStack STACK = new ComposeStack();

  @BeforeAll
  static void buildAndStart() {
    STACK.start();
  }

  @AfterAll
  static void removeEverything() {
    STACK.close();
  }

  @Test
  void threeStepsAreCommittedAcceptedAndApplied() {
    Step.of("A", AMOUNT).forEach(this::advance);
    awaitAndCheckWhole("A");
  }

  @Test
  void typeFromTheFlowsFolderReachesTheProjection() {
    placeOrder(client(Service.PRODUCER), client(Service.CONSUMER));
  }

  private static void placeOrder(Client producer, Client consumer) {
    var placed =
        "{\"event_id\":\"eu/42 placed\",\"kind\":\"order.placed\",\"payload\":{\"total\":19.99}}";
    await()
        .untilAsserted(() ->
            assertThat(producer.post("/flows/eu%2F42/advance", placed).status()).isIn(200, 201));
    await()
        .untilAsserted(() ->
            assertThat(
                    joined(
                        consumer.get("/projection/eu%2F42").body(),
                        "/type",
                        "/state",
                        "/data/total"))
                .isEqualTo("order placed 19.99"));
  }

  @Test
  void aConsumerThatIsKilledInTheMiddleHoldsUpNobodyAndMissesNothing() {
    var steps = Step.of("B", AMOUNT);
    advance(steps.get(0));
    await().until(() -> lastSeq("B") == 1);

    STACK.kill(Service.CONSUMER);
    advance(steps.get(1));
    advance(steps.get(2));
    assertThat(STACK.inspect(Service.CONSUMER).getState().getRunning()).isFalse();
    assertThat(ledgers("B")).isEqualTo("3 1");
    await().until(() -> client(Service.RELAY).get("/health/ready").status() == 503);

    assertThat(STACK.compose("start", "consumer-service").exitCode()).isZero();
    awaitAndCheckWhole("B");
    await().until(() -> client(Service.RELAY).get("/health/ready").status() == 200);
  }

  @ParameterizedTest
  @EnumSource(Service.class)
  void aProgramThatDiesByItselfIsStartedAgain(Service victim) {
    var before = STACK.inspect(victim);
    var flows = IntStream.range(0, 20).mapToObj(flow -> victim.word() + flow).toList();
    var middle = Step.of(flows.get(10), AMOUNT).get(1);
    for (var flow : flows) {
      for (var step : Step.of(flow, AMOUNT)) {
        if (step.equals(middle)) {
          STACK.crash(victim);
        }
        await().untilAsserted(() -> advanceAgain(step));
      }
    }
    flows.forEach(ComposeIT::awaitAndCheckWhole);
    var after = STACK.inspect(victim);
    assertThat(after.getId()).isEqualTo(before.getId());
    assertThat(after.getRestartCount()).isEqualTo(before.getRestartCount() + 1);
  }

  @ParameterizedTest
  @EnumSource(Service.class)
  void eachProgramRunsWithoutRights(Service service) {
    assertThat(inside(service, "echo \"$(</proc/1/status)\""))
        .contains(
            "Uid: 10001 10001 10001 10001",
            "Gid: 10001 10001 10001 10001",
            "CapEff: 0000000000000000",
            "CapBnd: 0000000000000000",
            "NoNewPrivs: 1");
    assertThat(inside(service, ": >/opt/inorder/x; : >/x"))
        .hasSize(2)
        .allMatch(line -> line.contains("Read-only file system"));
    assertThat(inside(service, "echo \"$(</proc/mounts)\""))
        .filteredOn(line -> line.contains(" /tmp "))
        .singleElement()
        .asString()
        .contains("noexec");
    assertThat(STACK.published(service)).startsWith("127.0.0.1:");
  }

  @ParameterizedTest
  @EnumSource(Service.class)
  void noProgramUnpacksOrWritesAnythingTemporary(Service service) {
    await().until(() -> client(service).get("/health/ready").status() == 200);
    assertThat(inside(service, "shopt -s dotglob nullglob; echo /tmp/*")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Service.class)
  void noToolIsThereButTheShellOfTheHealthCheck(Service service) {
    assertThat(inside(service, "shopt -s nullglob; printf '%s\n' /usr/bin/* /usr/sbin/*"))
        .allMatch(tool -> tool.matches("/usr/bin/(r?bash|bashbug|clear_console)"));
  }

  /** As scanners look for it, and for whoever has an image and no more. */
  @ParameterizedTest
  @EnumSource(Service.class)
  void eachImageSaysWhatItIsAndWhichLibrariesAreInIt(Service service) throws IOException {
    var contents = String.join("", inside(service, "echo \"$(</opt/inorder/sbom.json)\""));
    var sbom = new ObjectMapper().readTree(contents);
    assertThat(STACK.inspect(service).getConfig().getLabels())
        .containsEntry(
            "org.opencontainers.image.version", sbom.at("/metadata/component/version").asText())
        .containsEntry("org.opencontainers.image.licenses", "Apache-2.0")
        .containsKeys(
            "org.opencontainers.image.title",
            "org.opencontainers.image.description",
            "org.opencontainers.image.revision");
    var listed =
        StreamSupport.stream(sbom.path("components").spliterator(), false)
            .map(library -> joined(library, "/name", "/version").replace(' ', '-') + ".jar")
            .toList();
    assertThat(inside(service, "cd /opt/inorder/lib; printf '%s\n' *.jar"))
        .isNotEmpty()
        .isSubsetOf(listed);
  }

  @Test
  void moreRelaysShareTheWorkBehindOneAddress() {
    assertThat(up("--scale", "relay-worker=3")).isZero();
    assertThat(STACK.containers("relay-worker"))
        .hasSize(3)
        .allMatch(relay -> relay.getStatus().endsWith("(healthy)"));
    Step.of("E", AMOUNT).forEach(this::advance);
    awaitAndCheckWhole("E");
    assertThat(client(Service.RELAY).get("/health/ready").status()).isEqualTo(200);

    assertThat(up()).isZero();
    assertThat(STACK.containers("relay-worker")).hasSize(1);
  }

  @Test
  void ofTwoProgramsOfEachKindOnPostgresOneIsEnough() {
    var profile = STACK.compose("--profile", "postgres", "up", "--detach", "--wait");
    assertThat(profile.exitCode()).isZero();
    var names = List.of("producers", "consumers", "relays");
    names.forEach(name -> assertThat(STACK.containers(name)).hasSize(2));
    var steps = Step.of("F", AMOUNT);
    var producers = new Client(URI.create("http://" + STACK.published("producers-port")));
    var consumers = new Client(URI.create("http://" + STACK.published("consumers-port")));
    placeOrder(producers, consumers);
    steps.forEach(step -> {
      await()
          .untilAsserted(() ->
              assertThat(producers.post(step.advancePath(), step.advance()).status())
                  .isIn(200, 201));
      if (step.equals(steps.getFirst())) {
        names.forEach(name -> STACK.kill(STACK.containers(name).getFirst()));
      }
    });
    await()
        .until(
            () -> consumers.get("/projection/F").body().path("last_seq").asInt() == steps.size());
  }

  /** Callers go on asking all the while. */
  @Test
  void aStopUnderLoadLosesNothingThatWasAnswered(@TempDir Path copies) {
    var producer = new AtomicReference<>(client(Service.PRODUCER));
    var callers = new PatientClient(producer::get);
    var flows = new AtomicInteger();
    var isDone = new AtomicBoolean();
    try (var threads = Executors.newFixedThreadPool(4)) {
      Runnable caller = () -> advanceUntil(isDone, flows, callers);
      var asked = IntStream.range(0, 4).mapToObj(ignored -> runAsync(caller, threads)).toList();
      try {
        await().until(() -> callers.told().size() > 100);
        stopCleanly();
        assertThat(faults(copies, callers.told())).isEmpty();

        assertThat(STACK.compose("down").exitCode()).isZero();
        assertThat(up()).isZero();
        producer.set(client(Service.PRODUCER));
      } finally {
        isDone.set(true);
      }
      asked.forEach(CompletableFuture::join);
    }
    IntStream.range(0, flows.get()).forEach(flow -> awaitAndCheckWhole("D" + flow + "-"));
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void manualsBackupAndRestoreLeaveServicesThatStart(@TempDir Path folder) throws IOException {
    var backup = manualsScript("./inorder backup");
    var volume = backup.lines().findFirst().orElseThrow() + "\n";
    var restore = manualsScript("./inorder restore");
    var steps = Step.of("G", AMOUNT);
    advance(steps.get(0));
    shell(folder, backup);
    advance(steps.get(1));
    await().until(() -> lastSeq("G") == 2);

    var withoutStop = restore.lines().filter(line -> line.startsWith("./inorder")).findFirst();
    assertThat(STACK.shell(folder, volume + withoutStop.orElseThrow()).output())
        .contains("is in use by another process");
    shell(folder, volume + restore);
    await().until(() -> client(Service.PRODUCER).get("/epoch").body().has("restored"));
    shell(
        folder,
        "./inorder resume --producer http://%s --consumer http://%s"
            .formatted(STACK.published(Service.PRODUCER), STACK.published(Service.CONSUMER)));

    var loseVolume =
        """
        docker compose rm --stop --force consumer-service
        docker volume rm "inorder_consumer-data"
        docker compose create consumer-service
        """;
    shell(folder, volume + loseVolume + restore.replace("producer", "consumer"));
    assertThat(up()).isZero();
    advance(steps.get(2));
    awaitAndCheckWhole("G");
  }

  private static String manualsScript(String command) throws IOException {
    return Pattern.compile("(?s)```sh\n(.*?)```")
        .matcher(Files.readString(StackTest.HOME.resolve("docs/operate/backup.md")))
        .results()
        .map(block -> block.group(1))
        .filter(script -> script.contains(command))
        .findFirst()
        .orElseThrow();
  }

  private static void shell(Path folder, String script) {
    var run = STACK.shell(folder, script);
    assertThat(run.exitCode()).as(run.output()).isZero();
  }

  private static void advanceUntil(
      AtomicBoolean isDone, AtomicInteger flows, PatientClient client) {
    while (!isDone.get()) {
      client.advance("D" + flows.getAndIncrement() + "-");
    }
  }

  private static void stopCleanly() {
    assertThat(STACK.compose("stop").exitCode()).isZero();
    for (var service : Service.values()) {
      var state = STACK.inspect(service).getState();
      assertThat(state.getExitCodeLong()).as(service.word()).isZero();
    }
  }

  /** What is not in order in the databases of containers that are stopped. */
  private static List<Fault> faults(Path copies, List<Answered> told) {
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      var file = service.word() + ".db";
      var from = service.module() + ":/var/lib/inorder/" + file;
      assertThat(STACK.compose("cp", from, copies.resolve(file).toString()).exitCode()).isZero();
    }
    return LedgerCheck.of(
            new LocalFile(copies.resolve("producer.db")),
            new LocalFile(copies.resolve("consumer.db")),
            told)
        .faults();
  }

  /** Brings everything up and waits until it is ready, as its user would. */
  private static int up(String... options) {
    var command = Stream.concat(Stream.of("up", "--detach", "--wait"), Arrays.stream(options));
    return STACK.compose(command.toArray(String[]::new)).exitCode();
  }

  private void advance(Step step) {
    assertThat(client(Service.PRODUCER).post(step.advancePath(), step.advance()).status())
        .isEqualTo(201);
  }

  /** Asks for a step that an earlier try, whose answer was lost, may have committed. */
  private void advanceAgain(Step step) {
    assertThat(client(Service.PRODUCER).post(step.advancePath(), step.advance()).status())
        .isIn(200, 201);
  }

  private static void awaitAndCheckWhole(String flow) {
    await().until(() -> lastSeq(flow) == 3);
    await().until(() -> ledgers(flow).equals("3 3"));
    assertThat(client(Service.CONSUMER).get("/projection/" + flow).body().toString())
        .isEqualTo(
            """
            {"flow_id":"%s","state":"released","last_seq":3,"held":0,"progress":"idle"}\
            """
                .formatted(flow));
    assertThat(items("/effects?flow_id=" + flow, "/event_id", "/seq", "/kind", "/held"))
        .containsExactly(
            flow + "1 1 reserved " + AMOUNT,
            flow + "2 2 confirmed " + AMOUNT,
            flow + "3 3 released 0");
    assertThat(items("/inbox?flow_id=" + flow, "/event/event_id", "/event/seq", "/state"))
        .containsExactlyInAnyOrder(
            flow + "1 1 applied", flow + "2 2 applied", flow + "3 3 applied");
  }

  private static int lastSeq(String flow) {
    return client(Service.CONSUMER).get("/projection/" + flow).body().path("last_seq").asInt();
  }

  private static String ledgers(String flow) {
    var ledgers = client(Service.PRODUCER).get("/flows/" + flow).body().path("ledgers");
    return ledgers.path("committed").asText() + " " + ledgers.path("accepted").asText();
  }

  /** The items of one of the consumer's lists, with some of their members joined by blanks. */
  private static List<String> items(String path, String... members) {
    var items = client(Service.CONSUMER).get(path).body().path("items");
    return StreamSupport.stream(items.spliterator(), false)
        .map(item -> joined(item, members))
        .toList();
  }

  private static String joined(JsonNode item, String... members) {
    return Arrays.stream(members)
        .map(member -> item.at(member).asText())
        .collect(Collectors.joining(" "));
  }

  private static Client client(Service service) {
    return STACK.client(service);
  }

  /** What a script in a container writes, line by line, with single blanks. */
  private static List<String> inside(Service service, String script) {
    return STACK
        .compose("exec", "-T", service.module(), "bash", "-c", script)
        .output()
        .lines()
        .map(line -> line.replaceAll("\\s+", " "))
        .toList();
  }
}
