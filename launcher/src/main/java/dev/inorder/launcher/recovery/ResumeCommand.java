package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.refused;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.subscription.SubscriptionText;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder resume}. */
public @Command(
    header = "Resume a producer after a restore.",
    description = {
      "A restored producer rejects new events, because the consumer may already have other events at"
          + " the same seqs. This command recommits the consumer's events at the producer, with their"
          + " flow types, and then resumes it. Where every consumer has deleted a lost event, the flow continues from a consumer's base.",
      "With readers, it waits for each to fetch, and recommits from every one that is ahead. Start them all first:"
          + " a reader that was added after the backup is known only once it fetches.",
      "It first shows what each would supply. A reader may supply only the types that its feed token permits now.",
      "Exit code 1 if a reader is missing, has events that it may not supply or disagrees with another, or if some events cannot be recommitted; the producer is not resumed then."
    },
    footer = {"", "Example: ./inorder resume --reason \"the disk died\""}) final class ResumeCommand
    extends ClientCommand {
  private static final String RELAY = "relay";

  @Option(
      names = "--as-it-is",
      description =
          "Resume without recovering events from the consumer. If the consumer is ahead in a flow, it"
              + " rejects that flow's next event, and the flow is quarantined or parked.")
  private boolean isAsItIs;

  @Option(
      names = "--dry-run",
      description = "Show what would be committed and left out, and change nothing.")
  private boolean isDryRun;

  @Option(
      names = "--only-permitted",
      description =
          "Resume although readers have events that their tokens do not permit. The producer loses those events.")
  private boolean isOnlyPermitted;

  @Mixin private ResumeReaders readers = new ResumeReaders();

  @Mixin private ActorOption actor = new ActorOption();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      defaultValue = "restored from a backup",
      description = "Reason for the audit log. Default: \"${DEFAULT-VALUE}\".")
  private String reason = "";

  @Override
  public Integer call() throws InterruptedException {
    // The services have only just started, and the producer holds recommits back for some seconds.
    servers.setReadTimeout(Duration.ofMinutes(1));
    var epoch = servers.producer().get(new Query("/epoch"));
    if (!epoch.has("restored")) {
      output.print(epoch, () -> List.of("Nothing to resume: the producer was not restored."));
      return ExitCode.DONE.code();
    }
    if (isAsItIs || readers.excludesAny()) {
      output.warn(
          "a consumer that is left out may have other events at the seqs that new events get. Those flows then stall as conflicts (see docs/operate/backup.md#after-giving-up-events)");
    }
    var shown = ExactJson.MAPPER.createObjectNode().put("dry_run", isDryRun);
    shown.putArray("plan");
    shown.putArray("disagreements");
    List<InboxReplay.Holder> holders =
        isAsItIs ? List.of() : holders(epoch.path("source").asText());
    if (isDryRun) {
      var stop = show(new ResumePlan(servers.producer(), holders), shown);
      output.print(shown.put("needs_decision", stop.isPresent()), () -> preview(holders, stop));
      return ExitCode.DONE.code();
    }
    var replays = recover(holders, shown);
    var next =
        (ObjectNode) servers.producer().post(new Query("/epoch"), actor.request(reason)).body();
    next.setAll(shown);
    next.put("recovered", InboxReplay.total(replays));
    next.put("flows_recovered_from_base", InboxReplay.flowsFromBase(replays));
    for (var replay : replays) {
      replay
          .holder()
          .reader()
          .ifPresent(name ->
              next.withObjectProperty("recovered_from_readers").put(name, replay.committed()));
    }
    output.print(next, () -> lines(replays, next));
    return ExitCode.DONE.code();
  }

  private List<InboxReplay.Holder> holders(String source) throws InterruptedException {
    readers.await(servers);
    var holders = new ArrayList<>(readers.holders(servers));
    relaysConsumer(source).ifPresent(holders::addFirst);
    return holders;
  }

  /** Shows a plan, and returns what the operator has to decide before the producer can resume. */
  private Optional<String> show(ResumePlan plan, ObjectNode shown) {
    var report = new PlanReport(servers.producer(), plan);
    output.print(report.lines());
    report.addTo(shown);
    List<String> open = new ArrayList<>();
    for (var leftOut : report.leftOut()) {
      if (isOnlyPermitted) {
        output.warn("left out: " + leftOut);
      } else {
        open.add(leftOut);
      }
    }
    if (!open.isEmpty()) {
      open.add(
          "if this producer did commit them, recover them with --trust NAME=TYPE, and otherwise give them up with --only-permitted");
    }
    if (!plan.disagreements().isEmpty()) {
      open.add(
          "consumers disagree: %s; pass --without NAME for the one that is wrong"
              .formatted(report.disagreements()));
    }
    return Optional.of(String.join("; ", open)).filter(text -> !text.isEmpty());
  }

  /** Looks at the readers again afterwards, because a new one may have fetched meanwhile. */
  private List<InboxReplay> recover(List<InboxReplay.Holder> first, ObjectNode shown) {
    var holders = first;
    List<InboxReplay> done = new ArrayList<>();
    while (!holders.isEmpty()) {
      var plan = new ResumePlan(servers.producer(), holders);
      var stop = show(plan, shown);
      var replays =
          plan.shares().stream()
              .map(share -> new InboxReplay(servers.producer(), share, output))
              .toList();
      InboxReplay.run(replays);
      done.addAll(replays);
      if (stop.isPresent()) {
        throw refused(
            "recommitted %d other events, but did not resume: %s"
                .formatted(InboxReplay.total(done), stop.get()));
      }
      holders =
          readers.holders(servers).stream()
              .filter(holder ->
                  done.stream().noneMatch(each -> each.holder().reader().equals(holder.reader())))
              .toList();
    }
    return done;
  }

  private Optional<InboxReplay.Holder> relaysConsumer(String source) {
    var feed = servers.feed();
    if (!feed.hasRelay() || (readers.excludes(RELAY) && feed.reader(RELAY).isEmpty())) {
      return Optional.empty();
    }
    if (feed.isInUse()) {
      requireRelaysConsumer(source);
    }
    return Optional.of(
        new InboxReplay.Holder(
            servers.consumer(), source, Optional.empty(), Permission.EVERYTHING));
  }

  /** A service's own consumer would answer with an empty inbox. */
  private void requireRelaysConsumer(String source) {
    try {
      var sources = servers.sources();
      if (Source.anyNamed(sources)
          && !sources.contains(new Source(Optional.empty(), Optional.of(source)))) {
        throw refused(
            "no relay of this producer delivers to %s; set the address with --consumer URL"
                .formatted(servers.consumer().url()));
      }
    } catch (CommandFailed e) {
      throw e.behind(
          "the relay's consumer may hold committed events (if there is none, pass --without relay)");
    }
  }

  private boolean readsFeeds() {
    try {
      return servers.nodeFile().isPresent() && !servers.upstreams().isEmpty();
    } catch (CommandFailed e) {
      // The producer has resumed, which a failure here must not hide.
      return true;
    }
  }

  private List<String> preview(List<InboxReplay.Holder> holders, Optional<String> stop) {
    List<String> lines = new ArrayList<>();
    if (holders.isEmpty()) {
      lines.add(
          isAsItIs
              ? "No event would be recovered."
              : "There is nothing to recover: no reader is ahead of the producer.");
    }
    lines.add(
        "Dry run: nothing was changed. "
            + stop.map("The producer would not resume: "::concat)
                .orElse("Without --dry-run, the producer resumes and accepts new events again."));
    lines.addAll(pausedSubscriptions());
    return lines;
  }

  /**
   * A restore of a node pauses its webhook and Kafka subscriptions, which this command leaves
   * alone.
   */
  private List<String> pausedSubscriptions() {
    try {
      return servers.nodeFile().isEmpty()
          ? List.of()
          : servers
              .consumer()
              .get(new Query("/subscriptions"))
              .path("items")
              .valueStream()
              .filter(SubscriptionText::isPaused)
              .map(each ->
                  Hint.of(
                          "Subscription %1$s stays paused (%2$s) until you run ./inorder subscriptions resume %1$s.")
                      .formatted(each.path("name").asText(), each.path("reason").asText()))
              .toList();
    } catch (CommandFailed e) {
      return List.of(
          "Could not check whether the restore has paused subscriptions: " + e.getMessage());
    }
  }

  private List<String> lines(List<InboxReplay> replays, JsonNode next) {
    List<String> lines = new ArrayList<>();
    replays.forEach(each ->
        lines.add(
            "Recommitted %d events from %s's inbox."
                .formatted(each.committed(), each.holder().title())));
    long fromBase = InboxReplay.flowsFromBase(replays);
    if (fromBase > 0) {
      lines.add(
          "Recovered %d flows from a base, because no consumer has their lost events any more."
              .formatted(fromBase));
    }
    if (replays.isEmpty() && !isAsItIs) {
      lines.add("Recommitted nothing: no included reader is ahead of the producer.");
    }
    if (InboxReplay.total(replays) > 0 && readsFeeds()) {
      lines.add(
          "This service also reads feeds. If its inbox was restored too, its handlers run again, and append their"
              + " replies twice unless they give them fixed event IDs; see docs/operate/backup.md#restoring-a-service-in-a-saga.");
    }
    lines.addAll(pausedSubscriptions());
    lines.add("The producer resumed in epoch %d.".formatted(next.path("epoch").asLong()));
    return lines;
  }
}
