package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Confirmation;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Details;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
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
      "show NAME         one subscription, its failing, skipped and missed events",
      "errors NAME       its failing flows, grouped by their error",
      "pause NAME        stop delivering and wait until idle; needs --reason",
      "resume NAME       continue delivering",
      "retry NAME FLOW   retry the flow's failed event now",
      "skip NAME FLOW    drop the flow's failed event; needs --seq and --reason",
      "retry NAME --all, or --group ID    retry many flows",
      "skip NAME --group ID --plan ID     skip many flows; needs --reason",
      "replay NAME       queue stored events again; needs --reason",
      "cancel NAME       stop a replay and unqueue its events; needs --reason",
      "rebuild NAME      pause, empty your tables, replay, resume; needs --reason",
      "acknowledge NAME  clear the missed events; needs --reason",
      "delete NAME       delete it; needs --yes if events wait",
      "",
      "Create one with PUT /subscriptions/NAME or CONSUMER_SUBSCRIPTIONS."
    },
    footer = {"", "Example: ./inorder subscriptions skip mail A --seq 2 --reason \"ticket 42\""})
public final class SubscriptionsCommand extends ClientCommand {
  static final Query SUBSCRIPTIONS = new Query("/subscriptions");
  private static final List<String> IDLENESS = List.of("idle", "waiting_for");
  private static final int DEFAULT_TIMEOUT_SECONDS = 30;
  private static final int REBUILD_TIMEOUT_SECONDS = 300;
  private static final int LONGEST_TIMEOUT_SECONDS = 86_400;

  @Spec private CommandSpec command = CommandSpec.create();

  /** Each with its arguments and the options that it takes. */
  private enum Action {
    LIST("", ""),
    SHOW("NAME", "--source --limit"),
    ERRORS("NAME", "--source"),
    PAUSE("NAME", "--actor --reason --dry-run --timeout --consumer-group"),
    RESUME("NAME", "--actor --reason --dry-run --yes"),
    RETRY("NAME FLOW", "--actor --reason --dry-run --source --seq --all --group"),
    SKIP("NAME FLOW", "--actor --reason --dry-run --source --seq --group --plan"),
    REPLAY(
        "NAME",
        "--actor --reason --dry-run --source --flow --kinds --missed --skipped --seq --since --until --resend --yes"),
    CANCEL("NAME", "--actor --reason --dry-run --source --timeout"),
    REBUILD(
        "NAME",
        "--actor --reason --dry-run --timeout --consumer-group --reader-done --marks-outdated --empty-with --emptied --yes"),
    ACKNOWLEDGE("NAME", "--actor --reason --dry-run --source"),
    DELETE("NAME", "--dry-run --yes");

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
      names = "--source",
      paramLabel = "NAME|ID",
      description =
          "The flow's source. Default: all, or for one flow the producer's or the only upstream.")
  private Optional<String> source = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description =
          "Maximum number of failing flows, and of skipped events, per source. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description =
          "How long to wait for running handlers, before exit code 4. Default: "
              + DEFAULT_TIMEOUT_SECONDS
              + ", after which pause only warns, or "
              + REBUILD_TIMEOUT_SECONDS
              + " for rebuild.")
  private Optional<Integer> timeout = Optional.empty();

  @Option(
      names = "--consumer-group",
      paramLabel = "GROUP",
      description = "Make pause or rebuild also wait until this Kafka reader has caught up.")
  private Optional<String> consumerGroup = Optional.empty();

  @Mixin private ReplayOptions filters = new ReplayOptions();
  @Mixin private ManyFailures.Options many = new ManyFailures.Options();
  @Mixin private Rebuild.Options steps = new Rebuild.Options();

  @Override
  public Integer call() throws InterruptedException {
    checkUsage();
    // A group that cannot be asked is refused before anything is paused.
    consumerGroup.ifPresent(ignored -> client().statusWithReader());
    switch (action) {
      case LIST -> list();
      case SHOW -> show();
      case ERRORS -> failures().list();
      case PAUSE -> change("paused");
      case RESUME -> change("resumed");
      case DELETE -> change("deleted");
      case RETRY, SKIP -> {
        if (many.isGiven()) {
          failures().act(action.word(), request().put("dry_run", isDryRun), many);
        } else {
          actOnFlow();
        }
      }
      case REPLAY -> replay();
      case CANCEL -> cancel();
      case REBUILD -> rebuild();
      case ACKNOWLEDGE -> acknowledge();
    }
    return output.exitCode().code();
  }

  private void checkUsage() {
    var given = (name.isEmpty() ? "" : "NAME") + (flow.isEmpty() ? "" : " FLOW");
    if (many.isGiven()) {
      require(
          given.equals("NAME") && !many.isAmbiguous() && filters.oneSeq().isEmpty(),
          "takes NAME, and only one of a flow, --all and --group");
    } else {
      require(
          given.equals(action.arguments),
          action.arguments.isEmpty() ? "takes no argument" : "takes " + action.arguments);
      require(!many.hasPlan(), "takes --plan only with --group");
    }
    for (var option : command.commandLine().getParseResult().matchedOptions()) {
      require(
          List.of(action.options.split(" ")).contains(option.longestName()),
          "takes no " + option.longestName());
    }
    boolean isAccounting =
        Set.of(Action.REPLAY, Action.CANCEL, Action.REBUILD, Action.ACKNOWLEDGE).contains(action);
    if (action == Action.PAUSE
        || (action == Action.SKIP && !many.isGiven())
        || ((isAccounting || action == Action.SKIP) && !isDryRun)) {
      require(reason.isPresent(), "needs a --reason");
    }
    if (action == Action.SKIP && !isDryRun && many.isGiven()) {
      require(many.hasPlan(), "needs the --plan, which --dry-run shows");
    } else if (action == Action.SKIP && !isDryRun) {
      require(
          filters.oneSeq().isPresent(), "needs the failed event's --seq, which --dry-run shows");
    }
    if (action == Action.REBUILD && !isDryRun) {
      require(steps.canEmpty(), "needs either --empty-with COMMAND or --emptied, or a terminal");
    }
    require(
        timeout.filter(seconds -> seconds < 0 || seconds > LONGEST_TIMEOUT_SECONDS).isEmpty(),
        "takes a --timeout of 0 to " + LONGEST_TIMEOUT_SECONDS);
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
    var lines =
        new ArrayList<>(
            Details.lines(subscription.deepCopy().without("running"), output.terminal()));
    lines.addAll(SubscriptionText.running(subscription.path("running"), output.terminal()));
    var flows = subscription.putArray("flows");
    for (var each : sources()) {
      var failures = consumer.list(subscription().below("/flows").with("source", each), limit);
      flows.addAll(failures);
      var text = SubscriptionText.of(output.terminal(), each, servers);
      lines.addAll(text.failing(name, failures));
      List<JsonNode> skips =
          subscription.has("skipped")
              ? consumer.list(subscription().below("/skipped").with("source", each), limit)
              : List.of();
      skips.forEach(skip -> subscription.withArrayProperty("skips").add(skip));
      lines.addAll(text.skipped(name, skips));
      if (failures.size() == limit || skips.size() == limit) {
        lines.add("Stopped at --limit %d.".formatted(limit));
      }
    }
    if (subscription.path("failing_flows").asLong() > 1) {
      lines.add("To group the failing flows by their error, and act on many at once:");
      lines.add(Hint.command("subscriptions errors", name, servers.consumerOptions()));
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

  private void change(String done) throws InterruptedException {
    if (isDryRun) {
      preview(done);
      return;
    }
    var response =
        action == Action.DELETE
            ? new Confirmation(output, steps.isConfirmed())
                .send(
                    ExactJson.MAPPER.createObjectNode(),
                    request -> servers.consumer().delete(subscription(), request))
            : client()
                .post(
                    action.word(), steps.isConfirmed() ? request().put("force", true) : request());
    output.print(List.of(result(response) + "subscription " + name));
    if (action == Action.PAUSE
        && (consumerGroup.isPresent() || !response.path("idle").asBoolean())) {
      awaitIdle((ObjectNode) response);
    }
    output.print(response, List::of);
  }

  /** Without --timeout or --consumer-group, the pause alone is a success. */
  private void awaitIdle(ObjectNode response) throws InterruptedException {
    var status = client().awaitIdle(timeout(DEFAULT_TIMEOUT_SECONDS));
    response.remove(IDLENESS);
    response.setAll(((ObjectNode) status.deepCopy()).retain(IDLENESS));
    if (!status.path("idle").asBoolean()) {
      output.warn(client().whyNotIdle(status));
      if (timeout.isPresent() || consumerGroup.isPresent()) {
        output.failLater(status.has("idle") ? ExitCode.NOT_YET : ExitCode.REFUSED);
      }
    }
  }

  /** The API has no dry run for pause, resume and delete. */
  private void preview(String done) {
    var found = servers.consumer().get(subscription());
    boolean isUnchanged =
        action == (SubscriptionText.isPaused(found) ? Action.PAUSE : Action.RESUME);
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
    filters.oneSeq().ifPresent(shown -> request.put("seq", shown));
    var response =
        servers.consumer().post(path.with("source", source.or(servers::source)), request).body();
    var line =
        "seq %d of %s in subscription %s; last error: %s"
            .formatted(response.path("seq").asLong(), flow, name, SubscriptionText.error(response));
    output.print(response, () -> List.of(result(response) + line));
  }

  private void replay() throws InterruptedException {
    var request = filters.addTo(request());
    boolean isConfirmed = steps.isConfirmed() || (!isDryRun && steps.asks() && confirm(request));
    var plan = new Confirmation(output, isConfirmed).send(request, this::postToSources);
    var lines =
        new ArrayList<>(
            List.of(
                result(plan) + MissText.events(plan.path("events")) + " for subscription " + name));
    if (plan.path("result").asText().equals("unchanged")) {
      lines.add("No stored event matches; check the filters.");
    }
    lines.addAll(MissText.caveats(plan));
    output.print(plan, () -> lines);
    if (!isDryRun && plan.path("result").asText().equals("replaying")) {
      var status = client().awaitQueued();
      output.print(
          List.of(
              "All are queued. The subscription is %s, with a lag of %,d."
                  .formatted(status.path("state").asText(), status.path("lag").asLong())));
    }
  }

  /**
   * Shows the preview if the replay may repeat events, and returns whether it has asked. A count
   * that has stopped at its limit may lack the repeats.
   */
  private boolean confirm(ObjectNode request) {
    var plan = client().preview(request);
    boolean isOfUnhandled =
        request.path("missed").asBoolean() || request.path("skipped").asBoolean();
    boolean mayRepeat = plan.path("repeated").asLong() > 0 || !plan.path("counted_all").asBoolean();
    var question =
        "Replay %s for subscription %s?".formatted(MissText.events(plan.path("events")), name);
    if (!mayRepeat || isOfUnhandled) {
      return false;
    }
    if (!Question.confirm(output, MissText.caveats(plan), question)) {
      throw CommandFailed.refused("nothing was replayed");
    }
    return true;
  }

  /** One request takes back only some of many events, and none of a flow that a worker holds. */
  private void cancel() throws InterruptedException {
    var total = (ObjectNode) postToSources(request());
    long deadline = System.nanoTime() + timeout(DEFAULT_TIMEOUT_SECONDS).toNanos();
    for (JsonNode last = total; isCancelling(last); ) {
      if (last.path("events").asLong() == 0) {
        if (System.nanoTime() - deadline >= 0) {
          break;
        }
        Thread.sleep(SubscriptionClient.PROGRESS_INTERVAL);
      }
      last = postToSources(request());
      for (var count : List.of("events", "missed", "skipped")) {
        total.put(count, total.path(count).asLong() + last.path(count).asLong());
      }
      total.put("result", isCancelling(last) ? "cancelling" : "cancelled");
    }
    output.print(total, () -> MissText.cancelled(result(total), name, total));
    if (isCancelling(total)) {
      output.warn(
          "a worker's open transaction holds a flow with replayed events; cancel again later");
      output.failLater(ExitCode.NOT_YET);
    }
  }

  private static boolean isCancelling(JsonNode response) {
    return response.path("result").asText().equals("cancelling");
  }

  private void rebuild() throws InterruptedException {
    var rebuild = new Rebuild(client(), output, request(), steps);
    if (isDryRun) {
      rebuild.preview();
    } else {
      rebuild.run(timeout(REBUILD_TIMEOUT_SECONDS));
    }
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
    return client().post(action.word(), request.put("dry_run", isDryRun));
  }

  private ManyFailures failures() {
    return new ManyFailures(client(), output, servers.consumerOptions());
  }

  private SubscriptionClient client() {
    return new SubscriptionClient(servers.consumer(), name, source, consumerGroup, output);
  }

  private Duration timeout(int defaultSeconds) {
    return Duration.ofSeconds(timeout.orElse(defaultSeconds));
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
