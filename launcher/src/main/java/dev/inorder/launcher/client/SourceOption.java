package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.SourceId;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Output;
import java.util.List;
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

  public boolean isGiven() {
    return source.isPresent();
  }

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

  /**
   * One of a consumer's sources.
   *
   * @param name that of its upstream
   * @param id that of its producer, from the first contact on
   */
  public record Source(Optional<String> name, Optional<String> id) {
    static Source of(JsonNode item) {
      return new Source(
          Optional.ofNullable(item.path("name").textValue()),
          Optional.ofNullable(item.path("source").textValue()));
    }

    /** What handlers and {@code ?source=} call it. A first source that nobody has used has none. */
    public Optional<String> key() {
      return name.or(() -> id);
    }

    public boolean isCalled(String text) {
      return name.equals(Optional.of(text)) || id.equals(Optional.of(text));
    }

    static List<String> keys(List<Source> sources) {
      return sources.stream().flatMap(each -> each.key().stream()).toList();
    }

    public static boolean anyNamed(List<Source> sources) {
      return sources.stream().anyMatch(each -> each.name.isPresent());
    }
  }
}
