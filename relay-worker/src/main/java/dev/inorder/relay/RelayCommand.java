package dev.inorder.relay;

import dev.inorder.event.EventId;
import dev.inorder.kit.operations.ServiceProcess;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.relay.OneRound.RoundResult;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The relay's command line: delivers one event and exits. */
@Command(
    name = "relay-worker",
    customSynopsis = "inorder relay [--once [--event-id ID]]",
    description = {
      "Delivers committed events from the producer to the consumer until it is stopped.",
      "Configure it with environment variables: see docs/reference/configuration.md.%n"
    },
    sortOptions = false)
final class RelayCommand {
  @Option(
      names = "--once",
      arity = "0",
      required = true,
      description = "Deliver the next event, report the result and exit.")
  boolean once;

  @Option(
      names = "--event-id",
      paramLabel = "ID",
      description = "Deliver this event instead, even if it was delivered before.")
  Optional<String> eventId = Optional.empty();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  private final Settings settings;
  private final PrintStream out;
  private final PrintStream err;

  RelayCommand(Map<String, String> environment, PrintStream out, PrintStream err) {
    this.settings = new Settings(environment);
    this.out = out;
    this.err = err;
  }

  /** Returns the exit code. */
  int run(List<String> arguments) {
    // An event ID may look like an option, like "--" or like an @file.
    var parser =
        new CommandLine(this)
            .setAllowOptionsAsOptionParameters(true)
            .setEndOfOptionsDelimiter("\0")
            .setExpandAtFiles(false);
    try {
      parser.parseArgs(arguments.toArray(String[]::new));
      return help ? printHelp(parser) : deliver();
    } catch (ParameterException e) {
      return usageError(e.getMessage() + "; see --help");
    } catch (SettingsInvalid e) {
      return usageError(String.valueOf(e.getMessage()));
    }
  }

  private int deliver() {
    var event = eventId.flatMap(EventId::parse);
    if (eventId.isPresent() && event.isEmpty()) {
      return usageError("the event id " + EventId.RULE);
    }
    var result = new OneRound(RelaySettings.from(settings)).play(event);
    result.reasons().stream().map(Printable::escape).forEach(err::println);
    out.println(result.word().word());
    return result.word().exitCode();
  }

  private int printHelp(CommandLine parser) {
    parser.usage(out);
    out.printf("%nWith --once, it prints one of these results and exits with its code:%n");
    for (var word : RoundResult.values()) {
      out.printf("  %2d  %-17s  %s%n", word.exitCode(), word.word(), word.meaning());
    }
    return 0;
  }

  private int usageError(String why) {
    err.println("relay-worker: " + Printable.message(why));
    return ServiceProcess.WRONG_SETTINGS;
  }
}
