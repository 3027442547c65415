package dev.inorder.relay.program;

import dev.inorder.event.EventId;
import dev.inorder.kit.program.Program;
import dev.inorder.kit.program.Settings;
import dev.inorder.kit.program.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the relay does when it is given arguments: one round, by hand. */
final class RelayCommand {
  /** Matches the arguments joined by NUL, which no argument can contain. */
  private static final Pattern ONCE = Pattern.compile("--once(?:\0--event-id[\0=]([^\0]+))?");

  private static final String USAGE = "usage: relay-worker [--once [--event-id ID]]";
  private static final String HELP =
      """

      Carries committed events from the producer to the consumer until it is stopped.
      Its settings are environment variables: see docs/configuration.md.

        --once         deliver the one event whose turn it is, report it, and end
        --event-id ID  deliver this event instead, also where it was delivered before

      The one word on standard output says what came of it, and so does the exit code:
      """;

  private final Settings settings;
  private final PrintStream out;
  private final PrintStream err;

  RelayCommand(Map<String, String> environment, PrintStream out, PrintStream err) {
    this.settings = new Settings(environment);
    this.out = out;
    this.err = err;
  }

  /** Does what the arguments say, and returns the exit code. */
  int run(List<String> arguments) {
    if (arguments.equals(List.of("--help"))) {
      return help();
    }
    var once = ONCE.matcher(String.join("\0", arguments));
    if (!once.matches()) {
      return wrongUse(USAGE);
    }
    var named = Optional.ofNullable(once.group(1));
    var event = named.flatMap(EventId::parse);
    if (named.isPresent() && event.isEmpty()) {
      return wrongUse("the event id " + EventId.RULE);
    }
    try {
      return say(new OneRound(RelaySettings.from(settings)).play(event));
    } catch (SettingsInvalid e) {
      return wrongUse(String.valueOf(e.getMessage()));
    }
  }

  private int help() {
    out.println(USAGE);
    out.print(HELP);
    for (var word : RoundWord.values()) {
      out.printf("  %2d  %-17s  %s%n", word.exitCode(), word.word(), word.meaning());
    }
    return 0;
  }

  private int say(OneRound.Result result) {
    result.reasons().stream().map(Printable::escape).forEach(err::println);
    out.println(result.word().word());
    return result.word().exitCode();
  }

  private int wrongUse(String why) {
    err.println("relay-worker: " + Printable.message(why));
    return Program.WRONG_SETTINGS;
  }
}
