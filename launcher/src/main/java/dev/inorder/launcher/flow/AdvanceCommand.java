package dev.inorder.launcher.flow;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Limits;
import dev.inorder.event.StrictJson;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.client.Client.Reply;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Text;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code ./inorder advance}. */
public @Command(
    header = "Commit the next event of a flow.",
    description = {
      "Commit the next event of a flow at the producer and print the result.",
      "",
      "If the request gets no response or a transient error, it is retried for 15 seconds. To retry"
          + " after that, pass the same --event-id: the request is idempotent, so the event is never"
          + " committed twice."
    },
    footer = {
      "",
      "Example: ./inorder advance order:42 order.paid --data @payment.json",
      "Example: ./inorder advance A reserved --amount 3 --wait applied"
    }) final class AdvanceCommand extends ClientCommand {
  private static final Duration PATIENCE = Duration.ofSeconds(15);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);

  @Parameters(index = "0", paramLabel = "FLOW", description = "The flow id.")
  private String flow = "";

  @Parameters(
      index = "1",
      paramLabel = "KIND",
      description = "TYPE.EVENT, or for the built-in flow reserved, confirmed or released.")
  private String kind = "";

  @Option(
      names = "--data",
      paramLabel = "JSON",
      description =
          "The payload of a typed event: a JSON object, @FILE, or - for standard input. Default: {}.")
  private Optional<String> data = Optional.empty();

  @Option(
      names = "--amount",
      paramLabel = "N",
      description = "Built-in flow only. Required for the first event; later events reuse it.")
  private Optional<Long> amount = Optional.empty();

  @Option(
      names = "--schema",
      paramLabel = "N",
      defaultValue = "1",
      description = "The schema version of the payload. Default: ${DEFAULT-VALUE}.")
  private int schema;

  @Option(
      names = "--event-id",
      paramLabel = "ID",
      description = "The event id. Default: a new time-ordered UUID.")
  private Optional<String> eventId = Optional.empty();

  @Option(
      names = "--expected-seq",
      paramLabel = "N",
      description = "Commit only if the flow is at this seq. Default: its current seq.")
  private Optional<Long> expectedSeq = Optional.empty();

  @Option(
      names = "--wait",
      paramLabel = "STAGE",
      description = "Wait until the event is accepted or applied.")
  private Optional<String> wait = Optional.empty();

  @Option(
      names = "--reader",
      paramLabel = "NAME",
      description =
          "With --wait: wait for this reader. Default: the relay's consumer, or without a relay every reader.")
  private Optional<String> reader = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Timeout for --wait, 0 to 30. Default: ${DEFAULT-VALUE}.")
  private int timeout;

  /** The event of which it is not known whether it is committed. */
  private volatile Optional<String> open = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    if (reader.isPresent() && wait.isEmpty()) {
      throw wrongUse("--reader needs --wait accepted or --wait applied");
    }
    var body = kind.contains(".") ? typedBody() : reservationBody(servers.producer());
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::sayWhatIsOpen));
    var answer = insist(servers.producer(), body);
    open = Optional.empty();
    boolean isDone = answer.status() != 202;
    output.print(answer.body(), () -> isDone ? List.of(line(answer.body())) : lines(answer.body()));
    if (isDone && !answer.body().path("reached").asText().equals("applied")) {
      warnIfStalled();
    }
    var otherwise = answer.body().has("acknowledged") ? ExitCode.REFUSED : ExitCode.NOT_YET;
    return (isDone ? ExitCode.DONE : otherwise).code();
  }

  private void warnIfStalled() {
    try {
      var explanation = ExplainCommand.ask(servers.producer(), flow);
      if (explanation.has("action")
          || (explanation.has("reader")
              && explanation.path("holder").asText().equals("operator"))) {
        output.warn(
            Hint.of("warning: flow %s is stalled. %s See ./inorder explain %s")
                .formatted(flow, explanation.path("why").asText(), Printable.shellQuoted(flow)));
      }
    } catch (CommandFailed e) {
      // The step is committed, and this request must not change the result.
    }
  }

  private ObjectNode envelope() {
    return ExactJson.MAPPER
        .createObjectNode()
        .put("event_id", eventId.orElseGet(() -> EventId.timeOrdered(Instant.now()).value()))
        .put("kind", kind)
        .put("schema", schema);
  }

  /** Needs no lookup: the producer appends at the end, and recognises a retry by its event id. */
  private ObjectNode typedBody() {
    if (amount.isPresent()) {
      throw wrongUse("--amount is for the built-in flow; use --data with " + kind);
    }
    var body = envelope();
    expectedSeq.ifPresent(seq -> body.put("expected_seq", seq));
    return body.putRawValue("payload", new RawValue(data.map(DataOption::read).orElse("{}")));
  }

  private ObjectNode reservationBody(Server producer) {
    if (data.isPresent()) {
      throw wrongUse(
          "--data needs a kind of the form TYPE.EVENT, such as order.paid, but got " + kind);
    }
    Optional<JsonNode> known =
        amount.isPresent() && expectedSeq.isPresent()
            ? Optional.empty()
            : producer
                .find(Query.of("/flows/", flow))
                // One that only the consumer knows has no amount yet.
                .filter(found -> found.path("seq").asLong() > 0);
    var body = envelope();
    body.put(
        "expected_seq",
        expectedSeq
            .or(() -> eventId.flatMap(id -> seqBefore(producer, id)))
            .or(() -> known.map(found -> found.path("seq").asLong()))
            .orElse(0L));
    body.putObject("payload")
        .put(
            FlowShape.RESERVATION.amountMember(schema).orElse("amount"),
            amount
                .or(() -> known.map(found -> found.path("amount").asLong()))
                .orElseThrow(() ->
                    wrongUse(
                        "the first event of flow "
                            + flow
                            + " needs an --amount, or a kind like order.placed")));
    return body;
  }

  /** Of an event that is committed already: a repeated step is to be the same. */
  private static Optional<Long> seqBefore(Server producer, String eventId) {
    return producer
        .find(Query.of("/outbox/", eventId))
        .map(entry -> entry.path("event").path("seq").asLong() - 1);
  }

  /** Where there is no answer, or nobody waited for it. */
  private void sayWhatIsOpen() {
    open.ifPresent(id ->
        output.warn(
            "the event may have been committed; to retry safely, repeat the command with --event-id "
                + Printable.shellQuoted(id)));
  }

  private Reply insist(Server producer, ObjectNode body) throws InterruptedException {
    var advance =
        Query.of("/flows/", flow).below("/advance").with("wait", wait).with("reader", reader);
    var query = wait.isEmpty() ? advance : advance.with("timeout_ms", timeout * 1000L);
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    var event = Optional.of(body.path("event_id").asText());
    boolean mayBeCommitted = false;
    for (long pause = FIRST_PAUSE.toNanos(); ; pause *= 2) {
      try {
        open = event;
        return producer.post(query, body);
      } catch (CommandFailed e) {
        boolean isDecided = e.exitCode() != ExitCode.UNAVAILABLE;
        mayBeCommitted |= !hasWrittenNothing(e);
        open = mayBeCommitted && !isDecided ? event : Optional.empty();
        if (isDecided || System.nanoTime() + pause > deadline) {
          throw e;
        }
      }
      TimeUnit.NANOSECONDS.sleep(pause);
    }
  }

  private static boolean hasWrittenNothing(CommandFailed failure) {
    return failure.getCause() instanceof ConnectException
        || failure
            .problem()
            .filter(problem -> !problem.path("code").asText().equals("commit_unknown"))
            .isPresent();
  }

  /** What was committed, and why it did not come as far as was waited for. */
  private List<String> lines(JsonNode answer) {
    List<String> lines = new ArrayList<>(List.of(line(answer)));
    try {
      var explanation = ExplainCommand.ask(servers.producer(), flow);
      lines.addAll(ExplainCommand.lines(explanation, servers, output.terminal()));
    } catch (CommandFailed e) {
      output.warn(String.valueOf(e.getMessage()));
    }
    return lines;
  }

  private String line(JsonNode answer) {
    var event = answer.path("event");
    return "%s: seq %d of %s, %s, event %s%s"
        .formatted(
            answer.path("result").asText(),
            event.path("seq").asLong(),
            flow,
            kind,
            event.path("event_id").asText(),
            wait.map(wanted -> reached(wanted, answer)).orElse(""));
  }

  private String reached(String wanted, JsonNode answer) {
    if (answer.has("voided") || answer.has("acknowledged")) {
      return answer.has("voided")
          ? "; an operator voided it"
          : "; an operator acknowledged it and kept the consumer's conflicting event";
    }
    var reached = answer.path("reached").asText();
    return wanted.equals(reached) || reached.equals("applied")
        ? "; it is " + reached
        : "; it is %s, but was not %s within %d s".formatted(reached, wanted, timeout);
  }

  /** The value of {@code --data}: inline JSON, a file or standard input. */
  static final class DataOption {
    /** Leaves space in the request for the event id, the kind and the other members. */
    private static final int MAX_BYTES = Limits.TYPED_BODY_BYTES - 4 * 1024;

    private DataOption() {}

    /** The JSON object as the user wrote it. The producer canonicalises and validates it. */
    static String read(String option) {
      var bytes = bytes(option);
      if (bytes.length > MAX_BYTES) {
        throw invalid(
            "is larger than %d KiB; the limit for an event is %d KiB in canonical form"
                .formatted(MAX_BYTES / 1024, Limits.TYPED_EVENT_BYTES / 1024));
      }
      if (StrictJson.read(bytes) instanceof StrictJson.Reading.NotJson(var fault)) {
        throw invalid(
            fault.detail()
                + (option.matches("[\\w./~].*") ? "; to read a file, use --data @FILE" : ""));
      }
      var json = StrictJson.withoutBom(new String(bytes, UTF_8)).strip();
      if (!json.startsWith("{")) {
        throw invalid("must be a JSON object, such as {\"total\":12.50}");
      }
      return json;
    }

    private static byte[] bytes(String option) {
      boolean isStdin = option.equals("-") || option.equals("@-");
      if (!isStdin && !option.startsWith("@")) {
        return option.getBytes(UTF_8);
      }
      try (var in = isStdin ? System.in : Files.newInputStream(Text.path(option.substring(1)))) {
        return in.readNBytes(MAX_BYTES + 1);
      } catch (NoSuchFileException e) {
        throw invalid(option + ": no such file");
      } catch (IOException | TypeConversionException e) {
        throw invalid(option + " cannot be read: " + e.getMessage());
      }
    }

    private static CommandFailed invalid(String cause) {
      return wrongUse("--data " + cause);
    }
  }
}
