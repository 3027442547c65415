package dev.inorder.system.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.Tables;
import dev.inorder.system.experiment.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service whose disk fails under it: what it answers, and what is there afterwards. */
@Tag("proof")
@ExtendWith({NeedsMount.class, NeedsStrace.class})
class FailingDiskIT {
  private static final int AMOUNT = 3;
  private static final int BROKEN = 70;
  private static final int CANNOT_SERVE = 1;

  @TempDir Path folder;
  private final List<String> log = Collections.synchronizedList(new ArrayList<>());
  private SmallDisk disk;
  private Stack stack;

  @BeforeEach
  void mount() throws IOException {
    disk = SmallDisk.mount(folder);
    var surroundings = Surroundings.closed(StackTest.HOME, disk.root()).forAShortLife();
    stack = new Stack(surroundings, (ignored, line) -> log.add(line));
  }

  @AfterEach
  void unmount() throws IOException {
    try (var ignored = disk) {
      stack.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PRODUCER, FULL",
    "PRODUCER, NEARLY_FULL",
    "PRODUCER, LOCKED",
    "PRODUCER, FAILED_WRITE",
    "PRODUCER, FAILED_SYNC",
    "PRODUCER, READ_ONLY",
    "PRODUCER, MOVED",
    "PRODUCER, REPLACED",
    "CONSUMER, FULL",
    "CONSUMER, LOCKED",
    "CONSUMER, FAILED_WRITE",
    "CONSUMER, FAILED_SYNC",
    "CONSUMER, READ_ONLY",
    "CONSUMER, MOVED",
    "CONSUMER, REPLACED"
  })
  void whatWasAnsweredIsThereAfterTheFaultAndTheRestIsTakenThen(Service service, DiskFault fault)
      throws Exception {
    stack.start(service);
    List<String> taken = new ArrayList<>();
    assertThat(ask(service, "A")).matches("20[12] .*");

    try (var ignored = fault.begin(disk, stack.database(service), stack.process(service).pid())) {
      var refused = askUntilRefused(service, taken);
      if (fault.isSurvived()) {
        assertThat(refused).isEqualTo("503 storage_unavailable");
        Awaitility.await().during(Duration.ofMillis(500)).until(() -> !isReady(service));
      } else {
        // It may have noticed by itself before it was asked.
        assertThat(refused).isIn("503 commit_unknown", "503 storage_unavailable", "no answer");
        assertThat(exitCode(service)).isEqualTo(BROKEN);
        if (!fault.line().isEmpty()) {
          refusesToStart(service, fault.line());
        }
      }
    }

    if (!stack.process(service).isAlive()) {
      stack.start(service);
    }
    Trial.await("ready", () -> isReady(service));
    assertThat(events(service)).contains("A1").containsAll(taken);
    assertThat(ask(service, "A")).startsWith("200 ");
    assertThat(ask(service, "Z")).matches("20[12] .*");
  }

  @ParameterizedTest
  @EnumSource(names = {"PRODUCER", "CONSUMER"})
  void aStartOnAFullDiskIsRefusedInOneLine(Service service) throws Exception {
    stack.start(service);
    ask(service, "A");
    stack.kill(service);
    disk.fill();
    refusesToStart(service, "its disk is full");
    disk.free();
    stack.start(service);
    assertThat(ask(service, "A")).startsWith("200 ");
  }

  /** A step is about 14 writes to the log, and one sync. */
  @ParameterizedTest
  @ValueSource(ints = {2, 7, 14, 15, 40})
  void whicheverWriteFailsEachCommittedStepIsThereAndNoneIsInHalf(int write) throws Exception {
    stack.start(Service.PRODUCER);
    List<String> taken = new ArrayList<>();
    ask(Service.PRODUCER, "A");
    var log = Path.of(stack.database(Service.PRODUCER) + "-wal");
    try (var ignored =
        FailingCall.next("pwrite64", write, stack.process(Service.PRODUCER).pid(), log)) {
      askUntilRefused(Service.PRODUCER, taken);
    }
    assertThat(exitCode(Service.PRODUCER)).isEqualTo(BROKEN);

    stack.start(Service.PRODUCER);
    stack.client(Service.PRODUCER);
    var tables = new Tables(stack.database(Service.PRODUCER));
    assertThat(events(Service.PRODUCER)).containsAll(taken);
    assertThat(tables.rows("SELECT flow_id || seq FROM flow ORDER BY flow_id"))
        .isEqualTo(events(Service.PRODUCER));
  }

  @ParameterizedTest
  @CsvSource({"'', 0, file is not a database", "-wal, 100, is damaged or incomplete"})
  void aDamagedFileIsSaidInOneLineAndServedOnceItIsPutBack(String suffix, int at, String line)
      throws Exception {
    stack.start(Service.CONSUMER);
    ask(Service.CONSUMER, "A");
    stack.kill(Service.CONSUMER);
    var file = Path.of(stack.database(Service.CONSUMER) + suffix);
    var whole = Files.readAllBytes(file);
    var damaged = whole.clone();
    damaged[at]++;
    Files.write(file, damaged);
    refusesToStart(Service.CONSUMER, line);

    Files.write(file, whole);
    stack.start(Service.CONSUMER);
    assertThat(ask(Service.CONSUMER, "A")).isEqualTo("200 duplicate");
  }

  private void refusesToStart(Service service, String line) throws Exception {
    log.clear();
    stack.start(service);
    assertThat(exitCode(service)).isEqualTo(CANNOT_SERVE);
    assertThat(log).singleElement().asString().contains(line);
  }

  private int exitCode(Service service) throws Exception {
    return stack.process(service).ended().get(30, TimeUnit.SECONDS);
  }

  /** Asks for the first step of a flow, or brings its event. */
  private String ask(Service service, String flow) {
    var step = Step.of(flow, AMOUNT).getFirst();
    var client = stack.client(service);
    try {
      var reply =
          service == Service.PRODUCER
              ? client.post(step.advancePath(), step.advance())
              : client.post("/inbox", step.event());
      return reply.summary();
    } catch (UncheckedIOException e) {
      return "no answer";
    }
  }

  /** Asks for one flow after the other; those whose first step is taken are added to a list. */
  private String askUntilRefused(Service service, List<String> taken) {
    var flow = "B";
    var answer = ask(service, flow);
    while (answer.startsWith("20")) {
      taken.add(flow + "1");
      flow += "B";
      answer = ask(service, flow);
    }
    return answer;
  }

  private boolean isReady(Service service) {
    return stack.client(service).get("/health/ready").status() == 200;
  }

  private List<String> events(Service service) {
    var table = service == Service.PRODUCER ? "outbox" : "inbox";
    return new Tables(stack.database(service))
        .rows("SELECT event_id FROM " + table + " ORDER BY event_id");
  }
}
