package dev.inorder.system;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The clients that developers are shown, as they would run them. */
@Tag("proof")
@Processes({})
class ClientsIT extends StackTest {
  private static final Path CLIENTS = HOME.resolve("docs/clients").toAbsolutePath().normalize();
  private static final int LONGEST_SECONDS = 120;

  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /** Each as a command, by the flow that it takes to its end. */
  private static final Map<String, List<String>> COMMANDS =
      Map.of(
          "curl", List.of("bash", "advance.sh"),
          "java", List.of(JAVA, "-XX:TieredStopAtLevel=1", "Advance.java"),
          "python", List.of("python3", "advance.py"));

  @BeforeEach
  void start() {
    stack.startAll();
  }

  @Test
  void eachTakesAFlowToItsEndWhateverComesBetween() throws Exception {
    for (var flow : COMMANDS.keySet()) {
      try (var meddler = new Meddler(producer().url())) {
        // The first answer is lost, and the second step is taken by somebody else.
        assertThat(run(flow, meddler.url()).output())
            .isEqualTo(
                """
                reserved is committed
                released is committed
                3 committed, 3 accepted, 3 applied
                """);
        assertThat(meddler.lost()).isEqualTo(1);
      }
      assertThat(run(flow, producer().url().toString()))
          .isEqualTo(new Run(0, "3 committed, 3 accepted, 3 applied\n", ""));
    }
  }

  @Test
  void eachEndsWithTheReasonWhereNoRepeatingWillHelp() throws Exception {
    for (var flow : COMMANDS.keySet()) {
      var taken =
          """
          {"event_id":"%s-reserved","expected_seq":0,"kind":"reserved","payload":{"amount":3}}\
          """
              .formatted(flow);
      var other = producer().post("/flows/other-" + flow + "/advance", taken);
      assertThat(other.status()).isEqualTo(201);
      var run = run(flow, producer().url().toString());
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.errors()).containsPattern("\"code\": ?\"conflict\"");
    }
  }

  private record Run(int exitCode, String output, String errors) {}

  private Run run(String flow, String producer) throws Exception {
    var command = new ArrayList<>(COMMANDS.get(flow));
    command.addAll(List.of(flow, "3"));
    var output = folder.resolve("output");
    var errors = folder.resolve("errors");
    var builder =
        new ProcessBuilder(command)
            .directory(CLIENTS.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile());
    builder.environment().put("PRODUCER_URL", producer);
    var process = builder.start();
    boolean isOver = process.waitFor(LONGEST_SECONDS, SECONDS);
    process.destroyForcibly();
    assertThat(isOver).as(Files.readString(errors)).isTrue();
    return new Run(process.exitValue(), Files.readString(output), Files.readString(errors));
  }
}
