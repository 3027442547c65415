package dev.inorder.launcher.command;

import dev.inorder.event.SourceId;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --source}, for the commands that need nothing else of a producer. */
final class SourceOption {
  @Option(
      names = "--source",
      paramLabel = "ID",
      description = "One of the consumer's sources. Default: the producer's.")
  private Optional<String> source = Optional.empty();

  /** The parameter for the consumer's routes, if one is needed. */
  Optional<String> orProducers(Servers servers) {
    return source.map(SourceOption::parse).map(SourceId::value).or(servers::source);
  }

  /** The same for a listing, which shows the default source if nobody has named a producer. */
  Optional<String> toList(Servers servers, Output output) {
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

  static SourceId parse(String text) {
    return SourceId.parse(text)
        .orElseThrow(() -> new CommandFailed(ExitCode.WRONG_USE, "--source " + SourceId.RULE));
  }
}
