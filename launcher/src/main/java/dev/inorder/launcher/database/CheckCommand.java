package dev.inorder.launcher.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.check.LedgerCheck;
import dev.inorder.check.Report;
import dev.inorder.check.ServiceCheck;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder check}. */
@Command(
    header = "Check both databases for consistency.",
    description = {
      "Verify that every accepted event is in the inbox, every applied event was committed, and each"
          + " flow's events were applied once and in order. The check is read-only, and the services"
          + " may be running.",
      "If the consumer has several sources, the producer is compared with its own. On a node or with upstreams,"
          + " every other source is checked alone. To compare one with its upstream, pass that service's --producer-db.",
      "Exit code 0 if the databases are consistent, 1 if not, 2 if a database cannot be read."
    },
    footer = {"", "Example: ./inorder check --producer-db data/producer.db"})
public final class CheckCommand implements Callable<Integer> {
  @Mixin private Databases databases = new Databases();
  @Mixin private Output output = new Output();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "Check only this source of the consumer.")
  private Optional<String> source = Optional.empty();

  @Override
  public Integer call() {
    var producer = databases.find(Service.PRODUCER);
    if (source.isPresent()) {
      return print(
          List.of(
              ServiceCheck.one(producer, databases.consumer(), SourceOption.key(source.get()))));
    }
    if (databases.relay() == ServiceCheck.Relay.OFF) {
      return print(
          ServiceCheck.all(Optional.of(databases.producer()), databases.find(Service.CONSUMER)));
    }
    if ((producer.isEmpty() && new Settings(System.getenv()).has("CONSUMER_UPSTREAMS"))
        || !ServiceCheck.isPipe(databases.producer(), databases.consumer())) {
      return print(ServiceCheck.all(producer, Optional.of(databases.consumer())));
    }
    var report = LedgerCheck.of(databases.producer(), databases.consumer(), List.of());
    output.print(json(report), () -> lines(report));
    return exitCode(report).code();
  }

  /** The JSON has the members of a single report, for all parts together, and then each part. */
  private int print(List<ServiceCheck.CheckedPart> parts) {
    if (databases.isGiven(Service.PRODUCER)
        && parts.stream()
            .noneMatch(part -> part.producer().isPresent() && part.source().isPresent())) {
      output.warn(
          "no checked source belongs to the producer of --producer-db, so the two are not compared");
    }
    var total = Report.sum(parts.stream().map(ServiceCheck.CheckedPart::report).toList());
    var json = json(total);
    List<String> lines = new ArrayList<>();
    for (var part : parts) {
      var item = json.withArrayProperty("parts").addObject();
      part.producer().ifPresent(each -> item.put("producer_db", each.toString()));
      part.source().ifPresent(each -> item.put("consumer_db", each.toString()));
      part.key().ifPresent(key -> item.put("source", key));
      item.setAll(json(part.report()));
      lines.add(heading(part));
      part.report().lines().forEach(line -> lines.add("  " + line));
    }
    if (parts.size() > 1) {
      lines.add(total.lines().getLast());
    }
    output.print(json, () -> lines);
    return exitCode(total).code();
  }

  private static String heading(ServiceCheck.CheckedPart part) {
    var source =
        part.source()
            .map(each -> part.key().map("Source "::concat).orElse("Consumer") + " in " + each);
    return source
            .map(text -> text + part.producer().map(each -> ", against " + each).orElse(", alone"))
            .orElseGet(() -> "Producer in %s, alone".formatted(part.producer().orElseThrow()))
        + ":";
  }

  private List<String> lines(Report report) {
    List<String> lines = new ArrayList<>();
    var consumer = report.additionalSource().orElseGet(databases::consumer);
    lines.add("%s and %s:".formatted(databases.producer(), consumer));
    lines.addAll(report.lines());
    return lines;
  }

  static ExitCode exitCode(Report report) {
    return report.isInOrder() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  static ObjectNode json(Report report) {
    var json = ExactJson.MAPPER.createObjectNode().put("in_order", report.isInOrder());
    var counts = json.putObject("counts");
    for (var count : Report.Count.values()) {
      counts.put(count.name().toLowerCase(Locale.ROOT), report.counted(count));
    }
    var faults = json.putArray("faults");
    for (var fault : report.faults()) {
      faults
          .addObject()
          .put("kind", fault.kind().words())
          .put("where", fault.where())
          .put("what", fault.what());
    }
    report.warnings().forEach(warning -> json.withArrayProperty("warnings").add(warning));
    return json;
  }
}
