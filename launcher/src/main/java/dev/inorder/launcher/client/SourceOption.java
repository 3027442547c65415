package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.util.stream.Collectors.joining;

import dev.inorder.event.SourceId;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Output;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --source}, for the commands that work on one of the consumer's sources. */
public final class SourceOption {
  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description =
          "One of the consumer's sources: an upstream's name, or a producer's ID. Default: the producer's, or the only upstream.")
  private Optional<String> source = Optional.empty();

  /** The parameter for the consumer's routes, if one is needed. */
  public Optional<String> orProducers(Servers servers) {
    return source.map(text -> resolve(text, servers)).or(servers::source);
  }

  /** The same for a listing, which shows the default source if nobody has named a producer. */
  public Optional<String> toList(Servers servers, Output output) {
    try {
      return orProducers(servers);
    } catch (CommandFailed e) {
      if (e.exitCode() != ExitCode.UNAVAILABLE || servers.namesProducer()) {
        throw e;
      }
      // This fails too if it was the consumer that did not respond.
      int sources = servers.sources().size();
      output.warn(
          "this is only the first of the consumer's %d sources; choose one with --source ID or --producer URL"
              .formatted(sources));
      return Optional.empty();
    }
  }

  public static SourceId parse(String text) {
    return SourceId.parse(text).orElseThrow(() -> wrongUse("--source " + SourceId.RULE));
  }

  /** A source's name or ID, as it was typed. */
  public static String key(String text) {
    if (!ServiceName.isValid(text) && SourceId.parse(text).isEmpty()) {
      throw wrongUse("--source " + SourceId.RULE + ", or an upstream's name");
    }
    return text;
  }

  /** The key under which the consumer has a source. An unknown ID is left for it to refuse. */
  public static String resolve(String text, Servers servers) {
    var key = key(text);
    var sources = servers.sources();
    var names = sources.stream().flatMap(each -> each.name().stream()).collect(joining(", "));
    return sources.stream()
        .filter(each -> each.isCalled(key))
        .findFirst()
        .flatMap(Source::key)
        .or(() -> SourceId.parse(key).map(SourceId::value))
        .orElseThrow(() ->
            wrongUse(
                "--source must be a producer's ID or an upstream's name, but the consumer has no upstream "
                    + key
                    + (names.isEmpty() ? "" : "; it has " + names)));
  }
}
