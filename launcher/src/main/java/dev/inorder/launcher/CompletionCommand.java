package dev.inorder.launcher;

import dev.inorder.event.FlowShape;
import dev.inorder.event.Kind;
import dev.inorder.launcher.terminal.ExitCode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ITypeInfo;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./inorder completion}. */
@Command(
    header = "Print a shell completion script.",
    description = "Print a bash or zsh completion script for the commands and their options.",
    footer = {"", "Example: source <(./inorder completion bash)"})
final class CompletionCommand implements Callable<Integer> {
  @Spec private CommandSpec command = CommandSpec.create();

  /** The shells; one script is for both. */
  private enum Shell {
    BASH,
    ZSH
  }

  @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
  private Shell shell = Shell.BASH;

  @Override
  public Integer call() {
    var script =
        switch (shell) {
          case BASH, ZSH -> AutoComplete.bash("inorder", withWords());
        };
    command.commandLine().getOut().println(script);
    return ExitCode.DONE.code();
  }

  /** Every command, with the words of its arguments; only the completion has to prepare those. */
  private static CommandLine withWords() {
    var whole = InorderCommand.whole();
    for (var each : whole.getSubcommands().values()) {
      var spec = each.getCommandSpec();
      for (var argument : List.copyOf(spec.args())) {
        spec.remove(argument).add(withWords(spec.name(), argument));
      }
    }
    return whole;
  }

  private static ArgSpec withWords(String command, ArgSpec argument) {
    var name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    var words = words(command + " " + name, argument.typeInfo());
    if (words.isEmpty()) {
      return argument;
    }
    return argument instanceof OptionSpec option
        ? option.toBuilder().completionCandidates(words).build()
        : ((PositionalParamSpec) argument).toBuilder().completionCandidates(words).build();
  }

  /** Words that a shell offers for an option or an argument; what is right the programs decide. */
  private static List<String> words(String argument, ITypeInfo type) {
    return switch (argument) {
      case "up SERVICE",
          "types ACTION",
          "subscriptions ACTION",
          "restore producer|consumer|all",
          "listen --from",
          "completion SHELL" ->
          type.getEnumConstantNames().stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
      case "advance KIND" -> FlowShape.RESERVATION.kinds().stream().map(Kind::value).toList();
      case "advance --wait" -> List.of("accepted", "applied");
      case "flow --show" ->
          List.of("attention", "to_send", "to_apply", "gap", "blocked", "quarantined", "unhandled");
      case "outbox --accepted" -> List.of("true", "false");
      case "outbox --delivery" -> List.of("quarantined");
      case "inbox --state" -> List.of("pending", "blocked", "applied");
      case "projection --progress" -> List.of("idle", "ready", "gap", "blocked");
      case "projection --state" -> List.copyOf(FlowShape.RESERVATION.states());
      case "readers ACTION" -> List.of("list", "show", "delete");
      case "schema SERVICE" -> List.of("producer", "consumer");
      default -> List.of();
    };
  }
}
