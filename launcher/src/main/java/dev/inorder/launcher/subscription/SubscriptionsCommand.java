package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.CommandFailed.ExitCode;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output.Details;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./inorder subscriptions}. */
@Command(
    header = "List, show or operate subscriptions.",
    description = {
      "list              state, lag and last error of each subscription",
      "show NAME         one subscription, its failing flows and missed events",
      "pause NAME        stop delivering; needs --reason",
      "resume NAME       continue delivering",
      "retry NAME FLOW   retry the flow's failed event now",
      "skip NAME FLOW    drop the flow's failed event; needs --seq and --reason",
      "replay NAME       queue stored events again; needs --reason",
      "acknowledge NAME  clear the missed events; needs --reason",
      "delete NAME       delete the subscription and its backlog",
      "",
      "Create one with PUT /subscriptions/NAME or CONSUMER_SUBSCRIPTIONS."
    },
    footer = {"", "Example: ./inorder subscriptions skip mail A --seq 2 --reason \"ticket 42\""})
public final class SubscriptionsCommand extends ClientCommand {
  static final Query SUBSCRIPTIONS = new Query("/subscriptions");
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

  @Spec private CommandSpec command = CommandSpec.create();

  /** Each with its arguments and the options that it takes. */
  private enum Action {
    LIST("", ""),
    SHOW("NAME", "--source --limit"),
    PAUSE("NAME", "--actor --reason --dry-run"),
    RESUME("NAME", "--actor --reason --dry-run"),
    RETRY("NAME FLOW", "--actor --reason --dry-run --source --seq"),
    SKIP("NAME FLOW", "--actor --reason --dry-run --source --seq"),
    REPLAY("NAME", "--actor --reason --dry-run --source --flow --kinds --missed"),
    ACKNOWLEDGE("NAME", "--actor --reason --dry-run --source"),
    DELETE("NAME", "--dry-run");

    private final String arguments;
    private final String options;

    Action(String arguments, String options) {
      this.arguments = arguments;
      this.options = options + " --producer --consumer --node --json";
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = "One of the actions above. Default: list.")
  private Action action = Action.LIST;

  @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The subscription.")
  private String name = "";

  @Parameters(index = "2", arity = "0..1", paramLabel = "FLOW", description = "The flow id.")
  private String flow = "";

  @Mixin private ActorOption actor = new ActorOption();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit log.")
  private Optional<String> reason = Optional.empty();

  @Option(names = "--dry-run", description = "Show the result without changing anything.")
  private boolean isDryRun;

  @Option(
      names = "--seq",
      paramLabel = "N",
      description = "The failed event's seq. Nothing changes if the flow has moved on.")
  private Optional<Long> seq = Optional.empty();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description =
          "The flow's source. Default: all for show, replay and acknowledge, otherwise the producer's, or the only upstream.")
  private Optional<String> source = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Maximum number of failing flows per source. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--flow", paramLabel = "FLOW", description = "Replay only this flow.")
  private Optional<String> replayedFlow = Optional.empty();

  @Option(
      names = "--kinds",
      paramLabel = "KIND",
      split = ",",
      description = "Replay only these kinds, or prefixes such as order.*.")
  private List<String> replayedKinds = new ArrayList<>();

  @Option(names = "--missed", description = "Replay only the missed events.")
  private boolean isOnlyMissed;

  @Override
  public Integer call() throws InterruptedException {
    checkUsage();
    try {
      switch (action) {
        case LIST -> list();
        case SHOW -> show();
        case PAUSE -> change("paused");
        case RESUME -> change("resumed");
        case DELETE -> change("deleted");
        case RETRY, SKIP -> actOnFlow();
        case REPLAY -> replay();
        case ACKNOWLEDGE -> acknowledge();
      }
    } catch (CommandFailed e) {
      throw explained(e, servers.consumer());
    }
    return ExitCode.DONE.code();
  }

  /** Tells a consumer that predates subscriptions from an unknown name. */
  static CommandFailed explained(CommandFailed failure, Server consumer) {
    return failure.isNotFound() && consumer.find(SUBSCRIPTIONS).isEmpty()
        ? new CommandFailed(
            ExitCode.REFUSED,
            "the consumer at %s does not support subscriptions; upgrade it to release 0.2 or newer"
                .formatted(consumer.url()),
            failure.problem())
        : failure;
  }

  private void checkUsage() {
    var given = (name.isEmpty() ? "" : "NAME") + (flow.isEmpty() ? "" : " FLOW");
    require(
        given.equals(action.arguments),
        action.arguments.isEmpty() ? "takes no argument" : "takes " + action.arguments);
    for (var option : command.commandLine().getParseResult().matchedOptions()) {
      require(action.options.contains(option.longestName()), "takes no " + option.longestName());
    }
    boolean isAccounting = action == Action.REPLAY || action == Action.ACKNOWLEDGE;
    if (action == Action.PAUSE || action == Action.SKIP || (isAccounting && !isDryRun)) {
      require(reason.isPresent(), "needs a --reason");
    }
    if (action == Action.SKIP && !isDryRun) {
      require(seq.isPresent(), "needs the failed event's --seq, which --dry-run shows");
    }
    Listing.checkLimit(limit);
  }

  private void require(boolean condition, String rule) {
    if (!condition) {
      throw wrongUse(
          Hint.of("subscriptions %s %s; see ./inorder subscriptions --help")
              .formatted(action.word(), rule));
    }
  }

  private void list() {
    var all = servers.consumer().get(SUBSCRIPTIONS);
    output.print(all, () -> SubscriptionText.list(all.path("items"), output.terminal()));
  }

  private void show() {
    var consumer = servers.consumer();
    var subscription = (ObjectNode) consumer.get(subscription());
    var lines = new ArrayList<>(Details.lines(subscription, output.terminal()));
    var flows = subscription.putArray("flows");
    for (var each : sources()) {
      var failures = consumer.list(subscription().below("/flows").with("source", each), limit);
      flows.addAll(failures);
      lines.addAll(SubscriptionText.of(output.terminal(), each, servers).failing(name, failures));
      if (failures.size() == limit) {
        lines.add("Stopped at --limit %d.".formatted(limit));
      }
    }
    if (subscription.path("missed").asLong() > 0) {
      for (var incident : consumer.get(new Query("/missed")).path("items")) {
        if (incident.path("subscription").asText().equals(name)) {
          subscription.withArrayProperty("misses").add(incident);
          lines.addAll(MissText.incident(incident, output.terminal()));
        }
      }
      lines.addAll(MissText.remedies(name, subscription.path("misses"), servers.consumerOptions()));
    }
    output.print(subscription, () -> lines);
  }

  /** The only source of a consumer needs no id. */
  private List<Optional<String>> sources() {
    var all = servers.sources().stream().map(Source::key).toList();
    return source.isPresent() || all.size() < 2 ? List.of(source) : all;
  }

  private void change(String done) {
    if (isDryRun) {
      preview(done);
      return;
    }
    var consumer = servers.consumer();
    var response =
        action == Action.DELETE
            ? consumer.delete(subscription())
            : consumer.post(subscription().below("/" + action.word()), request()).body();
    output.print(response, () -> List.of(result(response) + "subscription " + name));
  }

  /** The API has no dry run for pause, resume and delete. */
  private void preview(String done) {
    var found = servers.consumer().get(subscription());
    boolean isPaused = found.path("state").asText().equals("paused");
    boolean isUnchanged = action == (isPaused ? Action.PAUSE : Action.RESUME);
    var response =
        ExactJson.MAPPER
            .createObjectNode()
            .put("result", isUnchanged ? "unchanged" : done)
            .put("name", name)
            .put("dry_run", true);
    var line = "subscription %s, lag %d".formatted(name, found.path("lag").asLong());
    output.print(response, () -> List.of(result(response) + line));
  }

  private void actOnFlow() {
    var path = subscription().below("/flows").item(flow).below("/" + action.word());
    var request = request().put("dry_run", isDryRun);
    seq.ifPresent(shown -> request.put("seq", shown));
    var response =
        servers.consumer().post(path.with("source", source.or(servers::source)), request).body();
    var line =
        "seq %d of %s in subscription %s; last error: %s"
            .formatted(response.path("seq").asLong(), flow, name, response.path("error").asText());
    output.print(response, () -> List.of(result(response) + line));
  }

  private void replay() throws InterruptedException {
    var request = request().put("missed", isOnlyMissed);
    replayedFlow.ifPresent(id -> request.put("flow_id", id));
    replayedKinds.forEach(kind -> request.withArrayProperty("kinds").add(kind));
    var plan = postToSources(request);
    var lines =
        new ArrayList<>(
            List.of(
                result(plan) + MissText.events(plan.path("events")) + " for subscription " + name));
    if (plan.path("result").asText().equals("unchanged")) {
      lines.add("No stored event matches; check the filters.");
    } else if (!isOnlyMissed) {
      lines.add("Events that were already handled take effect again.");
    }
    lines.addAll(MissText.caveats(plan));
    output.print(plan, () -> lines);
    if (!isDryRun && plan.path("result").asText().equals("replaying")) {
      awaitQueued();
    }
  }

  /** The consumer does the work, so the replay goes on if the command is interrupted. */
  private void awaitQueued() throws InterruptedException {
    var status = servers.consumer().get(subscription());
    while (status.has("to_replay")) {
      output.print(
          List.of(
              "Still to queue: up to %s. The lag is %,d."
                  .formatted(
                      MissText.events(status.path("to_replay")), status.path("lag").asLong())));
      Thread.sleep(PROGRESS_INTERVAL);
      status = servers.consumer().get(subscription());
    }
    output.print(
        List.of(
            "All are queued. The subscription is %s, with a lag of %,d."
                .formatted(status.path("state").asText(), status.path("lag").asLong())));
  }

  private void acknowledge() {
    var response = postToSources(request());
    output.print(
        response,
        () ->
            List.of(
                result(response)
                    + MissText.events(response.path("events"))
                    + " missed by subscription "
                    + name));
  }

  private JsonNode postToSources(ObjectNode request) {
    return servers
        .consumer()
        .post(
            subscription().below("/" + action.word()).with("source", source),
            request.put("dry_run", isDryRun))
        .body();
  }

  private String result(JsonNode response) {
    return (isDryRun ? "dry run, would be " : "") + response.path("result").asText() + ": ";
  }

  private ObjectNode request() {
    return actor.request(reason.orElse("manual " + action.word()));
  }

  private Query subscription() {
    return SUBSCRIPTIONS.item(name);
  }
}
