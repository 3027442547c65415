package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.terminal.Colours;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder tail}. */
public @Command(
    header = "Follow the timeline until Ctrl-C.",
    description = {
      "Print one line per timeline entry until Ctrl-C. Without FLOW, follow all flows, starting with"
          + " the most recent entries. With FLOW, start with that flow's current status.",
      "Reconnects automatically if the producer becomes unavailable."
    },
    footer = {"", "Example: ./inorder tail A"}) final class TailCommand extends ClientCommand {
  private static final int LONGEST_WORD = "quarantined".length();

  @Parameters(arity = "0..1", paramLabel = "FLOW", description = "The flow id.")
  private Optional<String> flow = Optional.empty();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description =
          "Follow what is applied, blocked and parked from this upstream, instead of the producer.")
  private Optional<String> source = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    var producer = servers.producer();
    // Each call waits for some time, and returns what happened since the last one that succeeded.
    var entries =
        source
            .map(text -> SourceOption.resolve(text, servers))
            .<Supplier<List<JsonNode>>>map(key -> new SourceTimeline(servers.consumer(), key, flow))
            .orElseGet(() ->
                flow.isPresent() ? new FlowEvents(producer, flow.get()) : new Timeline(producer));
    entries.get().forEach(this::print);
    boolean isThere = true;
    while (!output.isClosed()) {
      try {
        entries.get().forEach(this::print);
        isThere = true;
      } catch (CommandFailed e) {
        if (e.exitCode() != ExitCode.UNAVAILABLE) {
          throw e;
        }
        if (isThere) {
          output.warn(String.valueOf(e.getMessage()));
        }
        isThere = false;
        TimeUnit.SECONDS.sleep(1);
      }
    }
    return ExitCode.DONE.code();
  }

  private void print(JsonNode entry) {
    output.print(entry, () -> List.of(line(entry)));
  }

  private String line(JsonNode entry) {
    var at = entry.path("at").asText(Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    var word = entry.path("word").asText();
    var what = word.equals("flow") ? standing(entry) : step(entry);
    return "%s  %s%s  %s  %s"
        .formatted(
            at,
            Colours.of(output.terminal()).word(word),
            " ".repeat(Math.max(0, LONGEST_WORD - word.length())),
            entry.path("flow_id").asText(),
            what)
        .stripTrailing();
  }

  private static String step(JsonNode entry) {
    return "%s  %s  %s"
        .formatted(
            entry.path("seq").asText(),
            entry.path("event_id").asText(),
            entry.path("reason").asText());
  }

  private static String standing(JsonNode flow) {
    var ledgers = flow.path("ledgers");
    var progress = flow.path("processing").path("progress").asText();
    if (ledgers.path("committed").asLong() == 0 && progress.equals("idle")) {
      return "no events yet";
    }
    return "%d committed, %d accepted, %d applied; delivery %s, processing %s%s%s"
        .formatted(
            ledgers.path("committed").asLong(),
            ledgers.path("accepted").asLong(),
            ledgers.path("applied").asLong(),
            flow.path("delivery").path("state").asText(),
            progress,
            flow.has("base") ? "; deleted up to seq " + DeletionText.baseSeq(flow) : "",
            flow.has("erasure") ? "; " + DeletionText.state(flow) : "");
  }
}
