package dev.inorder.launcher.retention;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Confirmation;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.flow.DeletionText;
import dev.inorder.launcher.flow.ReceivedFlow;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder erase}. */
@Command(
    header = "Delete a flow's payloads at the producer and at every consumer.",
    description = {
      "Commit an erasure, which ends the flow. Each service deletes the flow's events once they are"
          + " delivered and handled there. The flow's ID, the actor and the reason stay. This cannot be undone.",
      "",
      "Repeating the command is safe. With --wait, the exit code is 4 if the erasure is unfinished at the timeout."
    },
    footer = {"", "Example: ./inorder erase order:42 --reason \"ticket 42\" --dry-run"})
public final class EraseCommand extends ClientCommand {
  private static final int DEFAULT_TIMEOUT_SECONDS = 60;
  private static final int LONGEST_TIMEOUT_SECONDS = 86_400;
  private static final Duration BETWEEN_POLLS = Duration.ofMillis(250);

  @Parameters(paramLabel = "FLOW", description = "The flow id.")
  private String flow = "";

  @Mixin private ActorOption actor = new ActorOption();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      required = true,
      description = "Reason for the audit log. It is kept, so put no personal data in it.")
  private String reason = "";

  @Option(names = "--dry-run", description = "Show the result without changing anything.")
  private boolean isDryRun;

  @Option(
      names = "--at-consumer",
      description =
          "Erase the flow only at the consumer, because its producer is gone or lacks it.")
  private boolean isAtConsumer;

  @Mixin private SourceOption source = new SourceOption();

  @Option(
      names = {"-y", "--yes"},
      description = "With --at-consumer: do not ask first.")
  private boolean isConfirmed;

  /** The consumer's route, once the erasure has gone there. */
  private Optional<Query> atConsumer = Optional.empty();

  @Option(names = "--wait", description = "Wait until the flow is erased everywhere.")
  private boolean waits;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description =
          "Timeout for --wait, 0 to "
              + LONGEST_TIMEOUT_SECONDS
              + ". Default: "
              + DEFAULT_TIMEOUT_SECONDS
              + ".")
  private Optional<Integer> timeout = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    checkOptions();
    var response = (ObjectNode) send();
    if (waits) {
      await(response);
    }
    output.print(response, () -> lines(response));
    return (waits && !isErased(response) ? ExitCode.NOT_YET : ExitCode.DONE).code();
  }

  private void checkOptions() {
    if (source.isGiven() && !isAtConsumer) {
      throw wrongUse(
          "--source needs --at-consumer; without it, the producer erases the flow everywhere");
    }
    if (waits && isDryRun) {
      throw wrongUse("--wait cannot be used with --dry-run, which erases nothing");
    }
    if (timeout.isPresent() && !waits) {
      throw wrongUse("--timeout needs --wait");
    }
    if (seconds() < 0 || seconds() > LONGEST_TIMEOUT_SECONDS) {
      throw wrongUse("--timeout must be 0 to " + LONGEST_TIMEOUT_SECONDS);
    }
  }

  private int seconds() {
    return timeout.orElse(DEFAULT_TIMEOUT_SECONDS);
  }

  private JsonNode send() {
    if (isAtConsumer) {
      return sendToConsumer(source.orProducers(servers), new Confirmation(output, isConfirmed));
    }
    try {
      return servers.producer().post(Query.of("/flows/", flow).below("/erase"), request()).body();
    } catch (CommandFailed e) {
      if (!e.isNotFound()) {
        throw e;
      }
      // The producer has just said that it lacks the flow, so there is nothing to confirm.
      return sendToConsumer(
          ownSourceWithFlow().orElseThrow(() -> explainNotFound(e)).key(),
          new Confirmation(output, /* isGiven= */ true));
    }
  }

  /** The consumer's source for this producer's events, if it has anything of the flow. */
  private Optional<SourceOption.Source> ownSourceWithFlow() {
    try {
      var own =
          servers.knowsConsumer() ? servers.ownSource() : Optional.<SourceOption.Source>empty();
      own.ifPresent(found ->
          servers.consumer().post(consumerRoute(found.key()), request().put("dry_run", true)));
      return own;
    } catch (CommandFailed e) {
      // A producer can be used without a consumer.
      return Optional.empty();
    }
  }

  private JsonNode sendToConsumer(Optional<String> key, Confirmation confirmation) {
    var route = consumerRoute(key);
    atConsumer = Optional.of(route);
    return confirmation.send(request(), body -> servers.consumer().post(route, body).body());
  }

  private Query consumerRoute(Optional<String> key) {
    return Query.of("/projection/", flow).below("/erase").with("source", key);
  }

  private ObjectNode request() {
    return actor.request(reason).put("dry_run", isDryRun);
  }

  private CommandFailed explainNotFound(CommandFailed failure) {
    return ReceivedFlow.inUpstreams(servers, flow).stream()
        .findFirst()
        .map(received ->
            failure.behind(
                "flow %s was received from %s, so erase it there, or with --at-consumer if that has lost it"
                    .formatted(flow, received.source())))
        .orElse(failure);
  }

  /** Keeps the response up to date until the flow is erased or the time is up. */
  private void await(ObjectNode response) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds());
    Optional<CommandFailed> failure = Optional.empty();
    while (!isErased(response) && System.nanoTime() < deadline) {
      Thread.sleep(BETWEEN_POLLS);
      failure = refresh(response);
    }
    failure.ifPresent(last -> output.warn("the status may be out of date: " + last.getMessage()));
  }

  /** The erasure is committed, so a producer that restarts meanwhile does not end the wait. */
  private Optional<CommandFailed> refresh(ObjectNode response) {
    try {
      if (atConsumer.isPresent()) {
        response.setAll((ObjectNode) servers.consumer().post(atConsumer.get(), request()).body());
        return Optional.empty();
      }
      var found = servers.producer().get(Query.of("/flows/", flow));
      if (!found.has("erasure")) {
        throw CommandFailed.refused(
            "flow %s no longer has its erasure, so the producer was restored; resume it, then repeat this command"
                .formatted(flow));
      }
      // These describe the time of the request.
      response.remove(List.of("detail", "events", "bytes"));
      response.put("result", found.path("erasure").asText());
      response.putArray("held_by").addAll(found.path("erasure_held_by").valueStream().toList());
      return Optional.empty();
    } catch (CommandFailed e) {
      if (e.exitCode() != ExitCode.UNAVAILABLE) {
        throw e;
      }
      return Optional.of(e);
    }
  }

  private static boolean isErased(JsonNode response) {
    return response.path("result").asText().equals("erased");
  }

  private List<String> lines(JsonNode response) {
    var lines = new ArrayList<>(List.of(headline(response)));
    int columns = output.terminal().columns();
    lines.addAll(Text.wrapped(response.path("detail").asText(), columns, ""));
    if (isDryRun && response.path("events").asLong() > 0) {
      lines.add("Stored at the producer: " + RetentionText.amount(response) + ".");
    }
    if (!response.path("held_by").isEmpty()) {
      lines.add("It waits for:");
      lines.addAll(DeletionText.holds(response.path("held_by"), output.terminal()));
    }
    if (!isDryRun && !isErased(response) && atConsumer.isEmpty()) {
      lines.addAll(
          List.of("To see its progress:", Hint.command("explain", flow, servers.options())));
    }
    return lines;
  }

  private String headline(JsonNode response) {
    var erasure = "flow %s, at seq %d".formatted(flow, response.path("seq").asLong());
    if (isErased(response)) {
      return (isDryRun ? "dry run, already erased: " : "erased: ") + erasure;
    }
    if (isDryRun) {
      boolean hasBegun = !response.path("held_by").isEmpty();
      return (hasBegun ? "dry run, already erasing: " : "dry run, would be erased: ") + erasure;
    }
    return "erasing: " + erasure + (waits ? "; unfinished after %d s".formatted(seconds()) : "");
  }
}
