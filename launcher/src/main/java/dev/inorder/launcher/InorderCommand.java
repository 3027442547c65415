package dev.inorder.launcher;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.service.VariableNames;
import dev.inorder.kit.service.Version;
import dev.inorder.kit.text.Redaction;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Text;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code ./inorder}. */
@Command(
    name = "inorder",
    description = "An ordered transactional outbox and inbox.",
    mixinStandardHelpOptions = true,
    versionProvider = InorderCommand.VersionProvider.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {
      "",
      "Use COMMAND --help for options and an example, or see docs/reference/command-line.md."
    })
public final class InorderCommand {

  private InorderCommand() {}

  /** The script passes the commit, which is not in the jar. */
  static final class VersionProvider implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      var commit = System.getProperty("inorder.commit", "unknown");
      return new String[] {"inorder %s (commit %s)".formatted(Version.CURRENT, commit)};
    }
  }

  public static void main(String[] arguments) {
    // The JVM has replaced bytes that it could not decode; going on would commit other data.
    boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    if (String.join("", arguments).contains("\uFFFD")
        && (!isUtf8 || arguments[0].equals("advance"))) {
      System.err.println(
          Output.message(
              isUtf8
                  ? "an argument is not valid UTF-8; for a real U+FFFD in the data, write \\ufffd"
                  : "this locale cannot decode the arguments; set LC_ALL=C.UTF-8"));
      System.exit(ExitCode.WRONG_USE.code());
    }
    // Under up, the services check their own variables.
    if (arguments.length > 0 && !arguments[0].equals("up")) {
      VariableNames.checkCommandLine(new Settings(System.getenv()));
    }
    System.exit(prepare(commands(arguments), arguments).execute(arguments));
  }

  /** Runs a command line of these commands, and returns its exit code. */
  public static int execute(PrintWriter out, PrintWriter err, String... arguments) {
    return prepare(commands(arguments), arguments).setOut(out).setErr(err).execute(arguments);
  }

  /** Runs a command line of others and ends the process; what is wrong is said in one line. */
  public static void run(Object command, String... arguments) {
    System.exit(prepare(new CommandLine(command), arguments).execute(arguments));
  }

  /** With every command. */
  static CommandLine whole() {
    return with(Commands.names());
  }

  /** With the command that is asked for alone, since each takes its time to prepare. */
  private static CommandLine commands(String... arguments) {
    boolean isAsked = arguments.length > 0 && Commands.names().contains(arguments[0]);
    return isAsked ? with(List.of(arguments[0])) : whole();
  }

  private static CommandLine with(List<String> names) {
    var whole = new CommandLine(new InorderCommand());
    names.forEach(name -> whole.addSubcommand(name, Commands.prepare(name)));
    whole.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Commands::list);
    return whole;
  }

  /** Otherwise an argument that starts with @ is an id, or the file of --data. */
  private static boolean namesArgumentFile(List<String> arguments) {
    return arguments.stream()
            .noneMatch(argument -> argument.equals("--data") || argument.startsWith("--data="))
        && arguments.stream()
            .takeWhile(argument -> !argument.equals("--"))
            .filter(argument -> argument.startsWith("@"))
            .map(argument -> new File(argument.substring(1)))
            .anyMatch(file -> file.exists() && !file.isDirectory());
  }

  private static CommandLine prepare(CommandLine commands, String... arguments) {
    commands.setExpandAtFiles(namesArgumentFile(List.of(arguments)));
    commands.setCaseInsensitiveEnumValuesAllowed(true);
    commands.registerConverter(Path.class, Text::path);
    commands.setParameterExceptionHandler((wrong, ignored) -> {
      var asked = wrong.getCommandLine().getCommandSpec().qualifiedName();
      commands
          .getErr()
          .println(
              Output.message(
                  redacted(words(wrong), arguments) + Hint.of("; see ./" + asked + " --help")));
      return ExitCode.WRONG_USE.code();
    });
    commands.setExecutionStrategy(new CheckedExecution());
    commands.setExecutionExceptionHandler(
        (failure, asked, ignored) -> failed(asked, failure).code());
    return commands;
  }

  /** The parser's errors quote arguments, whole or from the equals sign on. */
  private static String redacted(String message, String... arguments) {
    var shown = message;
    for (var argument : arguments) {
      var value = argument.replaceFirst("^--[\\w-]+=", "");
      shown = shown.replace(value, Redaction.of(value));
    }
    return shown;
  }

  /** What is wrong, in words that need no knowledge of Java. */
  private static String words(ParameterException wrong) {
    if (wrong instanceof UnmatchedArgumentException unmatched) {
      var word = unmatched.getUnmatched().getFirst();
      if (unmatched.isUnknownOption()) {
        // Without its value, which is a secret after --token or --password.
        return "Unknown option: '%s'".formatted(word.split("=", 2)[0]);
      }
      var similar =
          unmatched.getSuggestions().stream().findFirst().map(" (did you mean '%s'?)"::formatted);
      return wrong.getCommandLine().getSubcommands().isEmpty()
          ? "unexpected argument '%s'".formatted(word)
          : "unknown command '%s'%s".formatted(word, similar.orElse(""));
    }
    return String.valueOf(wrong.getMessage())
        .replaceFirst(" is not an? (int|long)$", " is not an integer, or is too large");
  }

  private static ExitCode failed(CommandLine command, Exception failure) {
    var exitCode =
        switch (failure) {
          case CommandFailed failed -> failed.exitCode();
          case DatabaseUnusable ignored -> ExitCode.WRONG_USE;
          case SettingsInvalid ignored -> ExitCode.WRONG_USE;
          default -> ExitCode.BROKEN;
        };
    var line = exitCode == ExitCode.BROKEN ? failure.toString() : failure.getMessage();
    command.getErr().println(Output.message(String.valueOf(line)));
    if (failure instanceof CommandFailed failed
        && command.getParseResult().hasMatchedOption(Output.JSON)) {
      failed.problem().map(Output::printable).ifPresent(command.getOut()::println);
    }
    return exitCode;
  }
}
