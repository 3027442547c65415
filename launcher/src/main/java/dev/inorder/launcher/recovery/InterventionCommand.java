package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Limits;
import dev.inorder.launcher.client.Client.Reply;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.ReaderList;
import dev.inorder.launcher.client.ReaderOption;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.flow.ReceivedFlow;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that resolve a stalled flow by an audited action on one event. */
public abstract class InterventionCommand extends ClientCommand {
  @Mixin private ActorOption actor = new ActorOption();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      required = true,
      description = "Reason for the audit log.")
  private String reason = "";

  @Option(names = "--dry-run", description = "Show the result without changing anything.")
  private boolean isDryRun;

  abstract Reply send(ObjectNode request);

  @Override
  public Integer call() {
    var response = send(actor.request(reason).put("dry_run", isDryRun)).body();
    var result = (isDryRun ? "dry run, would be " : "") + response.path("result").asText();
    var line = result + ": " + step(response);
    output.print(response, () -> List.of(line, response.path("detail").asText()));
    return ExitCode.DONE.code();
  }

  /** Names the event that an answer is about. */
  static String step(JsonNode answer) {
    return "seq %d of %s, event %s"
        .formatted(
            answer.path("seq").asLong(),
            answer.path("flow_id").asText(),
            answer.path("event_id").asText());
  }

  /** {@code ./inorder void}. */
  @Command(
      header = "Skip the blocked next event of a flow.",
      description =
          "The consumer takes the transition if it is legal, and ignores the payload. Voiding the base of a flow"
              + " that is blocked as history_gone skips all deleted events. This cannot be undone.",
      footer = {"", "Example: ./inorder void A2 --reason \"ticket 42\" --dry-run"})
  public static final class VoidEvent extends InterventionCommand {
    @Parameters(paramLabel = "EVENT", description = "The event id.")
    private String event = "";

    @Mixin private SourceOption source = new SourceOption();

    @Override
    Reply send(ObjectNode request) {
      var query = Query.of("/inbox/", event).with("source", source.orProducers(servers));
      return servers.consumer().post(query.below("/void"), request);
    }
  }

  /** {@code ./inorder evict}. */
  @Command(
      header = "Remove an unapplied or damaged event from the inbox.",
      description = "The event is kept as evidence, and the producer's event takes its place.",
      footer = {"", "Example: ./inorder evict X1 --reason \"ticket 42\" --dry-run"})
  public static final class Evict extends InterventionCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "EVENT",
        description = "The id of the consumer's event.")
    private Optional<String> event = Optional.empty();

    @Option(names = "--flow", paramLabel = "FLOW", description = "Instead of EVENT: its flow.")
    private Optional<String> flow = Optional.empty();

    @Option(names = "--seq", paramLabel = "N", description = "Instead of EVENT: its seq, from 1.")
    private long seq;

    @Mixin private SourceOption source = new SourceOption();

    @Override
    Reply send(ObjectNode request) {
      if (event.isPresent() == flow.isPresent() || flow.isPresent() != (seq > 0)) {
        throw wrongUse("specify either EVENT, or --flow and a --seq of at least 1");
      }
      var query =
          Query.of("/inbox/", event.orElseGet(this::eventAtStep))
              .with("source", source.orProducers(servers));
      return servers.consumer().post(query.below("/evict"), request);
    }

    private String eventAtStep() {
      var query =
          new Query("/inbox")
              .with("flow_id", flow)
              .with("after_seq", seq - 1)
              .with("source", source.orProducers(servers));
      return servers.consumer().list(query, 1).stream()
          .filter(item -> item.at("/event/seq").asLong() == seq)
          .map(item -> item.at("/event/event_id").asText())
          .findFirst()
          .orElseThrow(() ->
              refused(
                  "the inbox has no event at seq %d of flow %s"
                      .formatted(seq, flow.orElseThrow())));
    }
  }

  /** {@code ./inorder acknowledge}. */
  @Command(
      header = "Resolve a conflict by keeping the consumer's applied event.",
      description = {
        "The quarantined event stays unaccepted, and later events of its flow are delivered.",
        "At a reader, name the parked flow instead. The inbox keeps its events, and the flow continues after them."
      },
      footer = {
        "",
        "Example: ./inorder acknowledge B1 --reason \"ticket 42\" --dry-run",
        "Example: ./inorder acknowledge B --source orders --reason \"ticket 42\""
      })
  public static final class Acknowledge extends InterventionCommand {
    @Parameters(
        paramLabel = "EVENT|FLOW",
        description = "The id of the quarantined event, or of the parked flow.")
    private String id = "";

    @Option(
        names = "--source",
        paramLabel = "NAME|ID",
        description = "The upstream of the parked flow. Default: the only one that has parked it.")
    private Optional<String> source = Optional.empty();

    @Override
    Reply send(ObjectNode request) {
      if (source.isPresent()) {
        return atReader(SourceOption.resolve(source.get(), servers), request);
      }
      var parked =
          ReceivedFlow.only(
              ReceivedFlow.inUpstreams(servers, id).stream()
                  .filter(ReceivedFlow::isParked)
                  .toList());
      if (parked.isPresent()) {
        return atReader(parked.get().source(), request);
      }
      if (!servers.feed().hasRelay()) {
        throw refused(
            "no upstream of this service has a parked flow %s; without a relay, a conflict is acknowledged at the reader"
                .formatted(id));
      }
      return servers.producer().post(Query.of("/outbox/", id).below("/acknowledge"), request);
    }

    private Reply atReader(String key, ObjectNode request) {
      return servers
          .consumer()
          .post(Query.of("/parked/", id).below("/acknowledge").with("source", key), request);
    }
  }

  /** {@code ./inorder repair}. */
  @Command(
      header = "Restore the damaged body of an event in the outbox.",
      description = "The original is verified against the flow's history digest.",
      footer = {"", "Example: ./inorder repair A1 --reason \"ticket 42\" --dry-run"})
  public static final class Repair extends InterventionCommand {
    @Parameters(paramLabel = "EVENT", description = "The event id.")
    private String event = "";

    @Option(
        names = "--file",
        paramLabel = "FILE",
        description =
            "The original event as JSON, or a response that contains it. Default: the copy of the relay's consumer or of a reader.")
    private Optional<Path> file = Optional.empty();

    @Mixin private ReaderOption readers = new ReaderOption();

    @Override
    Reply send(ObjectNode request) {
      var copy = file.map(Repair::read).orElseGet(this::findCopy);
      request.set("event", copy.has("event") ? copy.get("event") : copy);
      return servers.producer().post(Query.of("/outbox/", event).below("/repair"), request);
    }

    private JsonNode findCopy() {
      var feed = servers.feed();
      var names = new LinkedHashSet<>(readers.names());
      feed.readers().forEach(reader -> names.add(reader.path("name").asText()));
      List<Supplier<Optional<JsonNode>>> holders = new ArrayList<>();
      var source = Optional.of(feed.source());
      if (feed.hasRelay()) {
        if (names.isEmpty()) {
          return copyAt(servers.consumer(), servers.relayedSource())
              .orElseThrow(() ->
                  refused(
                      "the consumer has no intact copy of %s; pass the original with --file"
                          .formatted(event)));
        }
        holders.add(() -> copyAt(servers.consumer(), source));
      }
      names.forEach(name ->
          holders.add(() ->
              copyAt(readers.connect(name, feed, servers), source)
                  .filter(copy -> maySupply(name, feed, copy))));
      return firstCopy(holders);
    }

    /** The producer checks a copy's flow, but its body only if the flow has a history digest. */
    private boolean maySupply(String reader, ReaderList feed, JsonNode copy) {
      var type =
          servers
              .producer()
              .find(Query.of("/flows/", copy.at("/event/flow_id").asText()))
              .map(flow -> flow.path("type").textValue());
      boolean isPermitted = Permission.of(reader, feed, servers).permits(type);
      if (!isPermitted) {
        output.warn(
            "reader %s has a copy of %s, but its token does not permit that flow's type"
                .formatted(reader, event));
      }
      return isPermitted;
    }

    private JsonNode firstCopy(List<Supplier<Optional<JsonNode>>> holders) {
      for (var holder : holders) {
        try {
          var copy = holder.get();
          if (copy.isPresent()) {
            return copy.get();
          }
        } catch (CommandFailed e) {
          output.warn(String.valueOf(e.getMessage()));
        }
      }
      throw refused(
          "no reachable reader that may read its type has an intact copy of %s; pass the original with --file, or a reader's address with --reader NAME=URL"
              .formatted(event));
    }

    private Optional<JsonNode> copyAt(Server consumer, Optional<String> source) {
      return consumer
          .find(Query.of("/inbox/", event).with("source", source))
          .filter(item -> !item.has("damaged"));
    }

    private static JsonNode read(Path file) {
      try (var in = new FileInputStream(file.toFile())) {
        return ExactJson.MAPPER.readTree(in.readNBytes(Limits.BATCH_BYTES));
      } catch (JsonProcessingException e) {
        throw wrongUse(
            file
                + " is not valid JSON, or is larger than 16 MiB"
                + (e.getLocation() == null ? "" : "; see line " + e.getLocation().getLineNr()));
      } catch (IOException e) {
        throw wrongUse("cannot read " + e.getMessage());
      }
    }
  }
}
