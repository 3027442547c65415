package dev.inorder.launcher.retention;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Progress;
import dev.inorder.types.internal.Durations;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder retention}. */
@Command(
    header = "Show what retention would delete, and what holds it back.",
    description = {
      "For the producer and each source of the consumer, count the events that are older than the"
          + " period, and their bytes. This command deletes nothing and changes no setting.",
      "",
      "Exit code 3 if a service that was named does not respond. The other one is still shown."
    },
    footer = {"", "Example: ./inorder retention 30d"})
public final class RetentionCommand extends ClientCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "DURATION",
      description =
          "The period to preview, such as 30d or 30 days. Default: each service's retention.")
  private Optional<String> duration = Optional.empty();

  /** The second word of a duration that was not quoted. */
  @Parameters(index = "1", arity = "0..1", hidden = true)
  private String unit = "";

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "Only this source of the consumer, without the producer.")
  private Optional<String> source = Optional.empty();

  private final ObjectNode report = ExactJson.MAPPER.createObjectNode();

  @Override
  public Integer call() {
    var query = new Query("/retention").with("retention", period().map(Durations::format));
    if (source.isPresent()) {
      addSource(query, Optional.of(SourceOption.resolve(source.get(), servers)));
    } else {
      addServices(query);
    }
    if (output.exitCode() == ExitCode.DONE && !report.has("producer") && !report.has("sources")) {
      output.failLater(ExitCode.UNAVAILABLE);
    }
    output.print(
        report, () -> new RetentionText(servers, output.terminal(), period()).lines(report));
    return output.exitCode().code();
  }

  private Optional<Duration> period() {
    if (duration.isEmpty()) {
      return Optional.empty();
    }
    var text = (duration.get() + " " + unit).strip();
    return Optional.of(
        Durations.parse(text)
            .orElseThrow(() ->
                wrongUse(
                    "invalid DURATION \"%s\": it must be %s"
                        .formatted(text, Durations.ruleFor(text)))));
  }

  /** A service at the default address need not belong to the one that was named. */
  private void addServices(Query query) {
    if (servers.namesProducer() || !servers.namesConsumer()) {
      attempt("the producer", servers.namesProducer(), () -> addProducer(query));
    } else {
      output.warn("the producer is not shown; name it with --producer URL");
    }
    if (servers.knowsConsumer()) {
      attempt("the consumer", servers.namesConsumer(), () -> addSources(query));
    } else {
      output.warn("the consumer is not shown; name it with --consumer URL");
    }
  }

  private void addProducer(Query query) {
    var producer = servers.producer();
    producer.requireRightService(); // The consumer has this route too.
    report.set("producer", examine("producer", producer, query));
  }

  private void addSources(Query query) {
    servers.consumer().requireRightService();
    var keys = servers.sources().stream().map(Source::key).toList();
    for (var key : keys.isEmpty() ? List.of(Optional.<String>empty()) : keys) {
      attempt(key.map("source "::concat).orElse("the consumer"), true, () -> addSource(query, key));
    }
    // Beside named sources, the first one is usually unused.
    if (keys.size() > 1 && report.path("sources") instanceof ArrayNode sources) {
      sources.removeIf(each -> !each.has("source") && isIdle(each));
    }
  }

  private static boolean isIdle(JsonNode found) {
    return found.path("held").isEmpty()
        && Stream.of("/due/events", "/deleted_events", "/erasing_flows")
            .allMatch(count -> found.at(count).asLong() == 0);
  }

  private void addSource(Query query, Optional<String> key) {
    var item = ExactJson.MAPPER.createObjectNode();
    key.ifPresent(name -> item.put("source", name));
    item.setAll(examine("consumer", servers.consumer(), query.with("source", key)));
    report.withArrayProperty("sources").add(item);
  }

  private static ObjectNode examine(String service, Server server, Query query) {
    var first = server.get(query);
    return new Progress(1)
        .during(
            "examining the %s's old events".formatted(service),
            () -> RetentionPages.sum(first, cursor -> server.get(query.with("cursor", cursor))));
  }

  /** Either service can run alone, so nothing need listen at a default address. */
  private void attempt(String what, boolean isExpected, Runnable work) {
    try {
      work.run();
    } catch (CommandFailed e) {
      var message = "%s is not shown: %s".formatted(what, e.getMessage());
      output.warn(message);
      report.withArrayProperty("errors").add(message);
      if (isExpected
          || servers.nodeFile().isPresent()
          || !(e.getCause() instanceof ConnectException)) {
        output.failLater(e.exitCode());
      }
    }
  }

  /**
   * Adds up the responses of {@code GET /retention}, each of which covers some of the old events.
   */
  static final class RetentionPages {
    private RetentionPages() {}

    /**
     * One response for all of them, without {@code next}.
     *
     * @param pageAt fetches the response for a cursor
     */
    static ObjectNode sum(JsonNode first, Function<String, JsonNode> pageAt) {
      ObjectNode total = first.deepCopy();
      total.remove("next");
      for (var page = first; page.hasNonNull("next"); ) {
        page = pageAt.apply(page.path("next").asText());
        add(total.withObjectProperty("due"), page.path("due"));
        page.path("held").forEach(hold -> addHold(total.withArrayProperty("held"), hold));
      }
      return total;
    }

    private static void addHold(ArrayNode holds, JsonNode hold) {
      holds
          .valueStream()
          .filter(known ->
              known.path("by").equals(hold.path("by"))
                  && known.path("name").equals(hold.path("name")))
          .findFirst()
          .ifPresentOrElse(known -> merge((ObjectNode) known, hold), () -> holds.add(hold));
    }

    private static void merge(ObjectNode known, JsonNode hold) {
      add(known, hold);
      if (oldest(hold).isBefore(oldest(known))) {
        known.set("oldest", hold.path("oldest"));
        known.set("flow_id", hold.path("flow_id"));
      }
    }

    private static Instant oldest(JsonNode hold) {
      return Instant.parse(hold.path("oldest").asText());
    }

    private static void add(ObjectNode total, JsonNode part) {
      for (var name : List.of("events", "bytes")) {
        total.put(name, total.path(name).asLong() + part.path(name).asLong());
      }
    }
  }
}
