package dev.inorder.launcher;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import dev.inorder.launcher.database.BackupCommand;
import dev.inorder.launcher.database.CheckCommand;
import dev.inorder.launcher.database.MigrateCommand;
import dev.inorder.launcher.database.RestoreCommand;
import dev.inorder.launcher.database.SchemaCommand;
import dev.inorder.launcher.flow.AdvanceCommand;
import dev.inorder.launcher.flow.ExplainCommand;
import dev.inorder.launcher.flow.FlowCommand;
import dev.inorder.launcher.flow.InboxCommand;
import dev.inorder.launcher.flow.OutboxCommand;
import dev.inorder.launcher.flow.ProjectionCommand;
import dev.inorder.launcher.flow.TailCommand;
import dev.inorder.launcher.flow.TypesCommand;
import dev.inorder.launcher.init.InitCommand;
import dev.inorder.launcher.network.ReadersCommand;
import dev.inorder.launcher.network.UpstreamsCommand;
import dev.inorder.launcher.recovery.InterventionCommand;
import dev.inorder.launcher.recovery.ResumeCommand;
import dev.inorder.launcher.recovery.RetryCommand;
import dev.inorder.launcher.retention.EraseCommand;
import dev.inorder.launcher.retention.RetentionCommand;
import dev.inorder.launcher.stack.DemoCommand;
import dev.inorder.launcher.stack.UpCommand;
import dev.inorder.launcher.subscription.ListenCommand;
import dev.inorder.launcher.subscription.SubscriptionsCommand;
import dev.inorder.launcher.subscription.TopicsCommand;
import dev.inorder.launcher.terminal.Hint;
import java.io.File;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Every command, in the order in which the help lists them. Each is loaded when it is prepared. */
final class Commands {
  private static final List<Group> GROUPS =
      List.of(
          new Group("Run the services", "init node up demo producer consumer relay"),
          new Group(
              "Work with running services",
              "advance types flow explain tail outbox inbox projection subscriptions topics listen readers upstreams"),
          new Group("Resolve a stalled flow", "retry void evict acknowledge repair"),
          new Group("Delete events", "retention erase"),
          new Group("Maintain the databases", "check backup restore resume migrate schema"),
          new Group("Test and measure, from a source checkout", "experiment bench load microbench"),
          new Group("Set up your shell", "completion"));

  private Commands() {}

  private record Group(String heading, List<String> names) {
    Group(String heading, String names) {
      this(heading, List.of(names.split(" ")));
    }
  }

  static List<String> names() {
    return GROUPS.stream().flatMap(group -> group.names.stream()).toList();
  }

  static CommandLine prepare(String name) {
    var prepared = new CommandLine(command(name));
    prepared
        .getCommandSpec()
        .addOption(
            OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
    var usage = prepared.getCommandSpec().usageMessage();
    usage.footer(Arrays.stream(usage.footer()).map(Hint::of).toArray(String[]::new));
    return prepared;
  }

  private static Object command(String name) {
    return switch (name) {
      case "init" -> new InitCommand();
      case "node" -> node();
      case "up" -> new UpCommand();
      case "demo" -> new DemoCommand();
      case "advance" -> new AdvanceCommand();
      case "types" -> new TypesCommand();
      case "flow" -> new FlowCommand();
      case "explain" -> new ExplainCommand();
      case "tail" -> new TailCommand();
      case "outbox" -> new OutboxCommand();
      case "inbox" -> new InboxCommand();
      case "projection" -> new ProjectionCommand();
      case "subscriptions" -> new SubscriptionsCommand();
      case "topics" -> new TopicsCommand();
      case "listen" -> new ListenCommand();
      case "readers" -> new ReadersCommand();
      case "upstreams" -> new UpstreamsCommand();
      case "retry" -> new RetryCommand();
      case "void" -> new InterventionCommand.VoidEvent();
      case "evict" -> new InterventionCommand.Evict();
      case "acknowledge" -> new InterventionCommand.Acknowledge();
      case "repair" -> new InterventionCommand.Repair();
      case "retention" -> new RetentionCommand();
      case "erase" -> new EraseCommand();
      case "check" -> new CheckCommand();
      case "backup" -> new BackupCommand();
      case "restore" -> new RestoreCommand();
      case "resume" -> new ResumeCommand();
      case "migrate" -> new MigrateCommand();
      case "schema" -> new SchemaCommand();
      case "completion" -> new CompletionCommand();
      case "producer", "consumer" -> service(name);
      case "relay" ->
          elsewhere(
              "Run the relay alone, or deliver one event manually.", "--once", "--event-id=ID");
      case "experiment" ->
          elsewhere("Run crash, ordering and race scenarios.", "--check", "--output=FILE");
      case "bench" ->
          elsewhere(
              "Benchmark the services against this machine's limits.",
              "--quick",
              "--only=PATTERN",
              "--json=FILE",
              "--show=FILE",
              "--against=FOLDER",
              "--contenders=PATTERN",
              "--rounds=NUMBER",
              "--scale=FACTOR",
              "--profile");
      case "load" ->
          elsewhere(
              "Load-test a running producer for capacity planning.",
              "--producer=URL",
              "--clients=N",
              "--seconds=N");
      case "microbench" -> elsewhere("Benchmark parsing and validating one event; see -h.");
      default -> throw new IllegalArgumentException("no command is named " + name);
    };
  }

  private static CommandSpec node() {
    var command = elsewhere("Run one service's producer, consumer and console in one process.");
    command.addPositional(
        PositionalParamSpec.builder()
            .paramLabel("FILE")
            .arity("0..1")
            .required(false)
            .type(File.class)
            .description("The node's file. Default: $INORDER_NODE, then inorder.yaml.")
            .build());
    command.addOption(
        OptionSpec.builder("--check")
            .description("Validate the file and exit, without opening a database or a port.")
            .build());
    command
        .usageMessage()
        .description("Variables override the file; see docs/deploy/node.md.")
        .footer("", "Example: echo 'name: orders' > inorder.yaml && ./inorder node");
    return command;
  }

  private static CommandSpec service(String name) {
    var command = elsewhere("Run the %s alone.".formatted(name));
    command
        .usageMessage()
        .description("Settings are environment variables; see docs/reference/configuration.md.")
        .footer(
            "",
            "Example: %s_FLOWS=flows ./inorder %s".formatted(name.toUpperCase(Locale.ROOT), name));
    return command;
  }

  /**
   * A command that the script hands to another program: the help and the completion know it too.
   *
   * @param options each with the label of its value, if it has one
   */
  private static CommandSpec elsewhere(String header, String... options) {
    Runnable refusal =
        () -> {
          throw wrongUse("this command must be run through the inorder script");
        };
    var command = CommandSpec.wrapWithoutInspection(refusal);
    command.usageMessage().header(header);
    for (var option : options) {
      var parts = option.split("=", 2);
      var spec = OptionSpec.builder(parts[0]);
      command.addOption(
          (parts.length == 1 ? spec : spec.paramLabel(parts[1]).type(String.class)).build());
    }
    return command;
  }

  /** The list of commands in a help, by groups. */
  static String list(Help help) {
    var text = new StringBuilder();
    for (var group : GROUPS) {
      Map<String, Help> commands = new LinkedHashMap<>();
      group.names.forEach(name -> commands.put(name, help.subcommands().get(name)));
      text.append("%n%s:%n%s".formatted(group.heading, help.commandList(commands)));
    }
    return text.toString();
  }
}
