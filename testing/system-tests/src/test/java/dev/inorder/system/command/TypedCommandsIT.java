package dev.inorder.system.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.system.CommandRun;
import dev.inorder.system.MixedStack;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line with user-defined flow types. Each test has its own flows. */
@Tag("proof")
class TypedCommandsIT {
  private static final String NOTE = "type: note\nprojection: merge\n";
  private static final String DOOR =
      "type: door\ninitial: shut\nstates: {shut: {on: {%s: open}}, open: {final: true}}";
  private static final String DIGITS = "1234567890".repeat(40);

  @AutoClose private static Stack stack;
  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    stack = new MixedStack(data).startAll();
    run("types", "register", Files.writeString(data.resolve("note.yaml"), NOTE).toString()).ok();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eu/42",
        "订单-7",
        "auth0|x",
        " a b ",
        "a+b",
        "100%",
        "%2F",
        "@@ann",
        "../x",
        "a?b#c;d\\e"
      })
  void commandsAcceptWideIds(String id) {
    String[] advance = {"advance", id, "note.added", "--event-id", id, "--wait=applied"};
    assertThat(run(advance).ok()).startsWith("committed: seq 1 of " + id);
    assertThat(run(advance).ok()).startsWith("existing: seq 1 of " + id);
    assertThat(run("flow", id).ok())
        .startsWith(id + " is open, of type note")
        .contains("note.added");
    assertThat(run("flow", "--starts-with", id).ok()).contains(id);
    assertThat(run("explain", id).ok()).contains("Waiting on the caller");
    assertThat(run("retry", id).ok()).contains(id);
    for (var list : List.of("outbox", "inbox", "projection")) {
      assertThat(run(list, id).ok()).contains(id.strip()).endsWith(":\n{}\n");
    }
  }

  @Test
  void argumentFileIsExpanded() throws IOException {
    assertThat(run("advance", "@" + write("arguments", "listed note.added")).ok())
        .startsWith("committed: seq 1 of listed");
  }

  @Test
  void fileWithBomKeepsExactNumbersAndPrintsNoControlCharacters() throws IOException {
    var data = "{\"a\":[12.50,0.00000010,%s],\"b\":\"\\u009b2J\"}".formatted(DIGITS);
    var file = write("data.json", "\uFEFF" + data + "\r\n");
    run(
            "advance",
            "exact",
            "note.added",
            "--event-id=exact",
            "--data",
            "@" + file,
            "--wait=applied")
        .ok();
    for (var list : List.of("outbox", "inbox", "projection")) {
      assertThat(run(list, "exact").ok())
          .contains(" 12.50,\n", " 0.00000010,\n", DIGITS, "\\u009b");
      assertThat(run(list, "exact", "--json").ok()).contains(data);
    }
    assertThat(run("projection", "--type=note").ok()).contains("{\"a\":[12.50,");
  }

  @ParameterizedTest
  @ValueSource(strings = {"C", "xx_XX.UTF-8"})
  void scriptKeepsUnicodeAndReadsStdinWithoutAUtf8Locale(String locale) throws Exception {
    var script =
        write("run.sh", "echo '{\"名\":1.0}' | \"$1\" advance 订单-8 note.added --data - --json");
    assertThat(runScript(script, locale)).contains("\"flow_id\":\"订单-8\"", "{\"名\":1.0}");
  }

  @Test
  void latin1ArgumentIsRefusedInAUtf8Locale() throws Exception {
    var script =
        write("run.sh", "\"$1\" advance latin1 note.added --data $'{\"a\":\"M\\xfcller\"}'");
    assertThat(runScript(script, "C.UTF-8")).contains("not valid UTF-8");
    assertThat(stack.client(Service.PRODUCER).get("/flows/latin1").status()).isEqualTo(404);
  }

  @Test
  void idThatNamesAFileIsNotExpandedBesideData() throws IOException {
    var id = "@" + write("ann", "other");
    assertThat(run("advance", id, "note.added", "--data={}").ok())
        .startsWith("committed: seq 1 of " + id);
  }

  @Test
  void consoleForwardsALargeAdvance() {
    var body =
        "{\"event_id\":\"large\",\"kind\":\"note.added\",\"payload\":{\"a\":\"%s\"}}"
            .formatted("x".repeat(200_000));
    var reply = stack.client(Service.RELAY).post("/console/api/producer/flows/large/advance", body);
    assertThat(reply.status()).isEqualTo(201);
  }

  @Test
  void typeFilterLeavesOutOtherFlows() {
    run("advance", "built-in", "reserved", "--amount=3", "--wait=applied").ok();
    run("advance", "typed", "note.added", "--wait=applied").ok();
    for (var list : List.of("flow", "projection")) {
      assertThat(run(list, "--type=note").ok())
          .containsPattern("typed +note +open")
          .doesNotContain("built-in");
    }
  }

  @Test
  void longFlowShowsTwentySteps() {
    IntStream.rangeClosed(1, 44).forEach(seq -> run("advance", "long", "note.n" + seq).ok());
    run("advance", "long", "note.n45", "--wait=applied").ok();
    assertThat(run("flow", "long").ok())
        .contains("note.n26", "note.n45", "Showing 20 of 45 events")
        .doesNotContain("note.n25");
    assertThat(run("flow", "long", "--after-seq=10").ok())
        .contains("note.n11", "note.n30")
        .doesNotContain("note.n10", "note.n31");
  }

  @Test
  void registerStopsAtTheProducerWhenAChangeIsIncompatible() throws IOException {
    var file = write("door.yml", DOOR.formatted("opened"));
    assertThat(run("types", "register", file).ok())
        .isEqualTo("door: created at the producer\ndoor: created at the consumer\n");
    run("advance", "door", "door.opened").ok();
    var refused = run("types", "register", write("door.yml", DOOR.formatted("forced")));
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.errors()).contains("door at the producer", "opened");
    assertThat(run("types", "show", "door").ok()).contains("\"opened\": \"open\"");

    stack.client(Service.PRODUCER).put("/flow-types/half", "type: half");
    assertThat(run("types").ok())
        .containsPattern("door +2 +yes +yes")
        .containsPattern("half +stream +yes +missing");
  }

  @Test
  void everyFaultyFileIsReportedAndNothingIsRegistered() throws IOException {
    write("a.yaml", "type: fine");
    write("b.yaml", "type: b\nstats: {}");
    write("c.json", "{\"type\":\"fine\"}");
    var offline = CommandRun.execute(List.of("types", "validate", folder.toString()));
    assertThat(offline.exitCode()).isEqualTo(2);
    assertThat(offline.output()).contains("a.yaml: type fine is valid");
    assertThat(offline.errors())
        .contains("b.yaml:2: ", "stats", "c.json: type fine is already defined");
    assertThat(run("types", "register", folder.toString())).isEqualTo(offline);
    assertThat(run("types", "show", "fine").exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {300_000, 2_000_000})
  void oversizedDataIsRefusedWithTheLimit(int size) {
    var run = run("advance", "E", "note.added", "--data", "{\"a\":\"" + "x".repeat(size) + "\"}");
    assertThat(run.errors()).containsPattern("256 KiB|262144");
    assertThat(run.exitCode()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          must be a JSON object | advance E note.added --data [1]
          trailing content      | advance E note.added --data {}{}
          use --data @FILE      | advance E note.added --data order.json
          no such file          | advance E note.added --data @missing.json
          /payload              | advance E note.added --data {"a":1,"a":2}
          400 digits            | advance E note.added --data {"a":1e999999}
          use --data            | advance E note.added --amount 3
          TYPE.EVENT            | advance E added --data {}
          nobody                | advance E nobody.added
          needs one type        | types show
          missing.yaml          | types validate missing.yaml
          """)
  void wrongUseIsExplainedInOneLine(String message, String command) {
    var run = run(command.split(" "));
    assertThat(run.errors()).contains(message).hasLineCount(1);
    assertThat(run.exitCode()).isEqualTo(2);
  }

  private static String runScript(String script, String locale) throws IOException {
    var builder = new ProcessBuilder("bash", script, StackTest.HOME.resolve("inorder").toString());
    builder.environment().put("LC_ALL", locale);
    builder.environment().put("PRODUCER_URL", stack.client(Service.PRODUCER).url().toString());
    try (var output = builder.redirectErrorStream(true).start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }

  private String write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content).toString();
  }

  private static CommandRun run(String... arguments) {
    return CommandRun.against(stack, arguments);
  }
}
