package dev.inorder.system.command;

import static dev.inorder.system.CommandRun.execute;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.CommandRun;
import dev.inorder.system.StackTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that ask running programs, on all three of them. Each test has flows of its own. */
@Tag("proof")
class CommandsIT {
  private static final int DONE = 0;
  private static final int REFUSED = 1;
  private static final int WRONG_USE = 2;
  private static final int UNAVAILABLE = 3;
  private static final int NOT_YET = 4;

  @AutoClose private static Stack stack;

  @BeforeAll
  static void start(@TempDir Path folder) {
    var surroundings = Surroundings.closed(StackTest.HOME, folder).forAShortLife();
    stack = new Stack(surroundings, (service, line) -> {}).startAll();
  }

  @Test
  void advancesFindTheirPlaceAndTheirAmountAndSayHowFarTheyCame() {
    var first = run("advance", "A", "reserved", "--amount", "3", "--wait", "applied");
    assertThat(first.output())
        .matches("committed: seq 1 of A, reserved, event [0-9a-f-]{36}; it is applied\n");
    assertThat(first.exitCode()).isEqualTo(DONE);

    var second = run("advance", "A", "confirmed", "--event-id", "A2");
    assertThat(second.output()).isEqualTo("committed: seq 2 of A, confirmed, event A2\n");
    var third = run("advance", "A", "released");
    assertThat(third.output()).startsWith("committed: seq 3 of A, released");
  }

  @Test
  void aStepThatIsRepeatedWithItsEventIdIsFoundHoweverFarTheFlowIs() {
    run("advance", "B", "reserved", "--amount", "3", "--event-id", "B1");
    run("advance", "B", "confirmed");
    var again = run("advance", "B", "reserved", "--event-id", "B1", "--wait", "applied");
    assertThat(again.output())
        .isEqualTo("existing: seq 1 of B, reserved, event B1; it is applied\n");
    assertThat(again.exitCode()).isEqualTo(DONE);
  }

  @Test
  void aStepThatIsNotAppliedInTimeIsCommittedAllTheSameAndTheExitCodeSaysSo() {
    var run =
        run(
            "advance",
            "C",
            "reserved",
            "--amount",
            "3",
            "--schema",
            "2",
            "--event-id",
            "C1",
            "--wait",
            "applied",
            "--timeout",
            "1");
    assertThat(run.output())
        .startsWith("committed: seq 1 of C")
        .containsPattern("but was not applied within 1 s\nWaiting on the \\w+ at seq 1");
    assertThat(run.exitCode()).isEqualTo(NOT_YET);

    StackTest.await()
        .untilAsserted(() ->
            assertThat(run("explain", "C").output())
                .contains("Waiting on the operator at seq 1", "PUT /schemas/2 with"));
    assertThat(run("inbox", "--state", "blocked").output())
        .containsPattern("C +1 +reserved +C1 +blocked +unsupported_schema");
    assertThat(run("projection", "--progress", "blocked").output())
        .containsPattern("C +new +0 +0 +blocked +\\d+ s +unsupported_schema");
  }

  @Test
  void aFlowIsShownInAllThreeLedgers() throws Exception {
    run("advance", "D", "reserved", "--amount", "3", "--event-id", "D1", "--wait", "applied");
    var shown = run("flow", "D");
    assertThat(shown.output())
        .contains("D is reserved", "Waiting on the caller at seq 2")
        .containsPattern("1 +reserved +D1 +yes +yes +yes\n");
    assertThat(run("flow", "D", "--json").json().path("ledgers").path("applied").asInt())
        .isEqualTo(1);
    assertThat(run("outbox", "D1").output()).containsPattern("delivery.state +accepted\n");
  }

  @Test
  void aListGoesOnOverPagesUpToItsLimit() throws Exception {
    var advances =
        IntStream.range(0, 700)
            .mapToObj(
                """
                {"flow_id":"L%1$d","event_id":"L%1$d","expected_seq":0,"kind":"reserved",\
                "payload":{"amount":1}}\
                """
                    ::formatted)
            .collect(joining(",", "{\"advances\":[", "]}"));
    assertThat(stack.client(Service.PRODUCER).post("/flows/advance", advances).status())
        .isEqualTo(200);
    var list = run("outbox", "--limit", "600", "--json").json();
    assertThat(list.path("items")).hasSize(600);
    assertThat(list.path("next_cursor").isTextual()).isTrue();
    assertThat(run("outbox", "--flow-id", "L699").output().lines()).hasSize(2);
  }

  @Test
  void aRetryOfARefusedEventNeedsAReasonAndSaysWhatCameOfIt() {
    var foreign = new Step("R", 1, "reserved", 7);
    stack.client(Service.CONSUMER).post("/inbox", foreign.event());
    run("advance", "R", "reserved", "--amount", "3", "--event-id", foreign.eventId());
    StackTest.await().until(() -> run("flow", "R").output().contains("quarantined"));

    var bare = run("retry", "R");
    assertThat(bare.errors()).contains("the consumer rejected R1: id_conflict", "--reason");
    assertThat(bare.exitCode()).isEqualTo(WRONG_USE);

    assertThat(run("flow", "--show", "attention").output())
        .containsPattern("flows: \\d+ quarantined, \\d+ blocked, \\d with a gap\n")
        .containsPattern("R +reserved +1 +0 +0 +operator +\\d+ s\n  The consumer rejected R1");

    var reasoned = run("retry", "R", "--reason", "I hope", "--actor", "anna");
    assertThat(reasoned.output())
        .startsWith("R1 was redelivered and rejected: id_conflict.")
        .contains("Waiting on the operator");
    assertThat(reasoned.exitCode()).isEqualTo(REFUSED);
  }

  @Test
  void aRetryHasTheConsumerLookAgainAtWhatIsBlocked() {
    run("advance", "S", "reserved", "--amount", "3", "--schema", "2", "--wait", "accepted");
    StackTest.await().until(() -> run("explain", "S").output().contains("PUT /schemas"));
    var run = run("retry", "S");
    assertThat(run.output())
        .startsWith("Retried flow S, but applied nothing: blocked.")
        .contains("PUT /schemas");
    assertThat(run.exitCode()).isEqualTo(REFUSED);
  }

  @Test
  void aRetryOfAFlowThatOnlyTheConsumerKnowsHasItLookAgain() {
    stack.client(Service.CONSUMER).post("/inbox", new Step("V", 2, "confirmed", 3).event());
    StackTest.await()
        .untilAsserted(() ->
            assertThat(run("retry", "V").output())
                .startsWith("Retried flow V, but applied nothing: gap.")
                .contains("after seq 1, which is not committed"));
    assertThat(run("retry", "V").exitCode()).isEqualTo(REFUSED);
  }

  @Test
  void aRetryOfAFlowThatWaitsForNothingIsDone() {
    run("advance", "T", "reserved", "--amount", "3", "--wait", "applied");
    var run = run("retry", "T");
    assertThat(run.output()).isEqualTo("Flow T has no pending events.\n");
    assertThat(run.exitCode()).isEqualTo(DONE);
  }

  @Test
  void aBackupIsInOrderThoughTheProgramsGoOnWriting(@TempDir Path folder) throws Exception {
    var isCopied = new AtomicBoolean();
    var writer =
        Thread.ofVirtual()
            .start(() -> {
              for (int i = 0; !isCopied.get(); i++) {
                Step.of("W" + i, 3)
                    .forEach(step ->
                        stack.client(Service.PRODUCER).post(step.advancePath(), step.advance()));
              }
            });
    var backup = backup(folder.resolve("first"));
    isCopied.set(true);
    writer.join();
    assertThat(backup.json().path("files")).hasSize(2);
    // Another test plays a sender that is none of ours.
    assertThat(backup.json().path("faults").findValuesAsText("where")).isSubsetOf("R 1");

    var again = backup(folder.resolve("first"));
    assertThat(again.errors()).contains("already exists and will not be overwritten");
    assertThat(again.exitCode()).isEqualTo(WRONG_USE);
    assertThat(backup(stack.database(Service.PRODUCER)).errors()).contains("is not a folder");
  }

  private static CommandRun backup(Path folder) {
    return execute(
        List.of(
            "backup",
            folder.toString(),
            "--json",
            "--producer-db",
            stack.database(Service.PRODUCER).toString(),
            "--consumer-db",
            stack.database(Service.CONSUMER).toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | Invalid transition           | advance E released --amount 3
          1 | Stale expected_seq           | advance E reserved --amount 3 --expected-seq 4
          1 | Not found                    | flow nobody
          1 | Not found                    | inbox nobody
          2 | needs an --amount            | advance E reserved
          2 | exactly one member, amount, an integer | advance E reserved --amount 0
          2 | must be one of               | inbox --state lost
          2 | show must be                 | flow --show all_of_it
          2 | --limit must be 1 to         | projection --limit 0
          2 | an id must be 1 to 255       | explain .
          2 | an id must be 1 to 255       | flow ..
          2 | Missing required parameter   | explain
          2 | Unknown option               | flow E --wait
          2 | is not an integer            | advance E reserved --amount x
          2 | unexpected argument 'x'      | flow E x
          2 | did you mean 'flow'?         | flwo
          """)
  void whatIsRefusedGetsOneLineAndAnExitCode(int exitCode, String line, String command) {
    var run = run(command.split(" "));
    assertThat(run.errors()).startsWith("inorder: ").contains(line).hasLineCount(1);
    assertThat(run.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void aRefusalIsJsonTooWhereJsonIsAskedFor() throws Exception {
    var run = run("flow", "nobody", "--json");
    assertThat(run.json().path("code").asText()).isEqualTo("not_found");
    assertThat(run.exitCode()).isEqualTo(REFUSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"advance A reserved", "flow A", "explain A", "outbox", "inbox"})
  void whereNobodyAnswersTheLineSaysWhatToDo(String command) {
    var nobody = " --producer http://127.0.0.1:1 --consumer http://127.0.0.1:1";
    var run = execute(List.of((command + nobody).split(" ")));
    assertThat(run.errors())
        .containsPattern("no response from the (producer|consumer) at http://127\\.0\\.0\\.1:1")
        .containsPattern("only this one with ./inorder up (producer|consumer)");
    assertThat(run.exitCode()).isEqualTo(UNAVAILABLE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"flow", "flow A", "advance A reserved", "outbox", "tail", "tail A"})
  void theConsumerIsNotTakenForTheProducer(String command) {
    var consumer = stack.client(Service.CONSUMER).url();
    var run = execute(List.of((command + " --producer " + consumer).split(" ")));
    assertThat(run.errors()).startsWith("inorder: " + consumer + " is not an Inorder producer");
    assertThat(run.exitCode()).isEqualTo(WRONG_USE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost:8081", "127.0.0.1:8081", "foo", "http://[", "http://127.0.0.1:99999"})
  void whatIsNoAddressIsWrongUse(String address) {
    var run = execute(List.of("flow", "A", "--producer", address));
    assertThat(run.errors())
        .isEqualTo(
            "inorder: --producer gives the invalid address %s; expected a URL such as http://127.0.0.1:8081\n"
                .formatted(address));
    assertThat(run.exitCode()).isEqualTo(WRONG_USE);
  }

  private static CommandRun run(String... arguments) {
    return CommandRun.against(stack, arguments);
  }
}
