package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.launcher.client.ReaderList;
import dev.inorder.launcher.client.ReaderOption;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Hint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The readers' part of {@code ./inorder resume}: which of them may have events that the producer
 * lost.
 */
final class ResumeReaders {
  /** Longer than a reader's backoff, so that one which the backup does not know can appear. */
  private static final Duration SHORTEST_WAIT = Duration.ofSeconds(4);

  private static final Duration POLL = Duration.ofMillis(200);
  private static final int LONGEST_WAIT_SECONDS = 600;

  @Mixin private ReaderOption urls = new ReaderOption();

  @Option(
      names = "--without",
      paramLabel = "NAME",
      split = ",",
      description =
          "Recover nothing from this reader, or with relay, from the relay's consumer. Repeatable.")
  private List<String> without = new ArrayList<>();

  @Option(
      names = "--trust",
      paramLabel = "NAME[=TYPE+TYPE]",
      description =
          "Also recover these types from this reader, or without types everything, although its token does not permit them. Repeatable.")
  private List<String> trusted = new ArrayList<>();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "20",
      description =
          "How long to wait for the readers to fetch, 0 to "
              + LONGEST_WAIT_SECONDS
              + ". Default: ${DEFAULT-VALUE}.")
  private int timeout;

  boolean excludes(String name) {
    return without.contains(name);
  }

  boolean excludesAny() {
    return !without.isEmpty();
  }

  /** Waits until every known reader has fetched, or the time is up. */
  void await(Servers servers) throws InterruptedException {
    if (timeout < 0 || timeout > LONGEST_WAIT_SECONDS) {
      throw wrongUse("--timeout must be 0 to " + LONGEST_WAIT_SECONDS);
    }
    trusted.forEach(ResumeReaders::words);
    long start = System.nanoTime();
    for (var feed = servers.feed(); feed.isInUse(); feed = servers.feed()) {
      var waited = Duration.ofNanos(System.nanoTime() - start);
      if (waited.toSeconds() >= timeout
          || (silent(feed).isEmpty() && waited.compareTo(SHORTEST_WAIT) >= 0)) {
        return;
      }
      Thread.sleep(POLL);
    }
  }

  /**
   * The readers that are ahead, and those whose URLs were given.
   *
   * @throws CommandFailed if one has not fetched or cannot be read
   */
  List<InboxReplay.Holder> holders(Servers servers) {
    var feed = servers.feed();
    List<String> problems = new ArrayList<>();
    silent(feed)
        .forEach(name ->
            problems.add(
                choices(name, "reader %s has not fetched since the restore".formatted(name))));
    for (var reader : feed.readers()) {
      var name = reader.path("name").asText();
      for (var copy : reader.path("copies")) {
        if (copy.path("ahead").asBoolean(true) && !excludes(name) && !urls.names().contains(name)) {
          problems.add(
              Hint.of(
                      "reader %s has a second database at %s that may hold committed events: choose the one to recover from with --reader %1$s=URL, or run ./inorder readers delete %s --reason TEXT")
                  .formatted(
                      name,
                      copy.path("url").asText("an unknown address"),
                      copy.path("name").asText()));
        }
      }
    }
    var names = new TreeSet<>(urls.names());
    names.addAll(names(feed, reader -> reader.path("ahead").asBoolean()));
    without.forEach(names::remove);
    List<InboxReplay.Holder> holders = new ArrayList<>();
    for (var name : names) {
      try {
        holders.add(
            new InboxReplay.Holder(
                urls.connect(name, feed, servers),
                feed.source(),
                Optional.of(name),
                permission(name, feed, servers)));
      } catch (CommandFailed e) {
        problems.add(choices(name, String.valueOf(e.getMessage())));
      }
    }
    if (!problems.isEmpty()) {
      throw refused(
          String.join("; ", problems) + "; --as-it-is resumes without recovering from anyone");
    }
    return holders;
  }

  private Permission permission(String name, ReaderList feed, Servers servers) {
    var permission = Permission.of(name, feed, servers);
    for (var entry : trusted) {
      var words = words(entry);
      if (words.getFirst().equals(name)) {
        permission =
            words.size() == 1
                ? Permission.EVERYTHING
                : permission.with(words.subList(1, words.size()));
      }
    }
    return permission;
  }

  /** The reader and the types of a {@code --trust}. */
  private static List<String> words(String entry) {
    var words = Stream.of(entry.split("[=:+,]", -1)).map(String::strip).toList();
    if (entry.matches("[^=:]*[+,].*")
        || !ServiceName.isValid(words.getFirst())
        || !words.stream().skip(1).allMatch(type -> type.matches("[a-z][a-z0-9_-]*"))) {
      throw wrongUse("--trust takes one reader as NAME or NAME=TYPE+TYPE, not " + entry);
    }
    return words;
  }

  private static String choices(String name, String problem) {
    return "%s, and it may hold committed events: start it, %s, or give up its events with --without %s"
        .formatted(problem, ReaderOption.advice(name), name);
  }

  private List<String> silent(ReaderList feed) {
    return names(feed, reader -> !reader.has("ahead")).stream()
        .filter(name -> !excludes(name) && !urls.names().contains(name))
        .toList();
  }

  private static List<String> names(ReaderList feed, Predicate<JsonNode> filter) {
    return feed.readers().stream()
        .filter(filter)
        .map(reader -> reader.path("name").asText())
        .toList();
  }
}
