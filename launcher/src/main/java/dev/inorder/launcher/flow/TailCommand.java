package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.terminal.Colours;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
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

  /** What happens in one flow: the producer's stream of Server-Sent Events. */
  static final class FlowEvents implements Supplier<List<JsonNode>> {
    private final Server producer;
    private final Query query;
    private Optional<BufferedReader> stream = Optional.empty();
    private Map<String, String> headers = Map.of();

    FlowEvents(Server producer, String flow) {
      this.producer = producer;
      this.query = Query.of("/flows/", flow).below("/events");
    }

    @Override
    public List<JsonNode> get() {
      try {
        var lines = stream.isPresent() ? stream.get() : producer.follow(query, headers);
        stream = Optional.of(lines);
        return List.of(read(lines));
      } catch (IOException e) {
        stream = Optional.empty();
        throw producer.silent(e);
      }
    }

    private JsonNode read(BufferedReader lines) throws IOException {
      var word = "";
      for (var line = lines.readLine(); line != null; line = lines.readLine()) {
        var value = line.substring(line.indexOf(':') + 1).strip();
        if (line.startsWith("event:")) {
          word = value;
        } else if (line.startsWith("id:")) {
          headers = Map.of("Last-Event-ID", value);
        } else if (line.startsWith("data:")) {
          var data = (ObjectNode) ExactJson.MAPPER.readTree(value);
          var shown = word.equals("applied") && data.has("voided") ? "voided" : word;
          return ExactJson.MAPPER.createObjectNode().put("word", shown).setAll(data);
        }
      }
      throw new EOFException("the event stream was closed");
    }
  }

  /** What happens in all flows. */
  static final class Timeline implements Supplier<List<JsonNode>> {
    /** Less than a read may take. */
    private static final int LONGEST_WAIT_MS = 5_000;

    private final Server producer;
    private Optional<String> after = Optional.empty();

    Timeline(Server producer) {
      this.producer = producer;
    }

    @Override
    public List<JsonNode> get() {
      var query = new Query("/timeline").with("after", after);
      var page = producer.get(after.isPresent() ? query.with("wait_ms", LONGEST_WAIT_MS) : query);
      after = Optional.ofNullable(page.path("next").textValue());
      return page.path("items").valueStream().toList();
    }
  }
}
