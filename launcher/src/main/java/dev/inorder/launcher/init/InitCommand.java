package dev.inorder.launcher.init;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import dev.inorder.kit.service.Setting;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.init.Starter.Engine;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.service.DatabaseUrl;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./inorder init}. */
@Command(
    header = "Write a node file, a flow type and a first program.",
    description = {
      "Write inorder.yaml, flows/demo_order.yaml and a program that appends and handles one event,"
          + " in the current folder. If one of them exists, write nothing and exit with 1.",
      "They use the PostgreSQL database in DATABASE_URL if that is set, and SQLite otherwise."
          + " This command does not connect to it."
    },
    footer = {"", "Example: ./inorder init --language python"})
public final class InitCommand implements Callable<Integer> {
  private static final String DATABASE_URL = "DATABASE_URL";
  private static final int LAST_PORT = 65_535 - Starter.PORTS + 1;
  private static final int PORT_STEP = 10;
  private static final int PORT_TRIES = 100;

  @Spec private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--language",
      paramLabel = "NAME",
      description =
          "python or typescript. Default: that of the package that installed this command, or else that of the folder's files.")
  private Optional<Language> language = Optional.empty();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The first of four consecutive ports. Default: the first of 8081, 8091 and so on at which four are free.")
  private Optional<Integer> port = Optional.empty();

  @Override
  public Integer call() throws IOException {
    if (port.filter(first -> first < 1 || first > LAST_PORT).isPresent()) {
      throw wrongUse("--port is %d, but must be from 1 to %d".formatted(port.get(), LAST_PORT));
    }
    var folder = Path.of("").toAbsolutePath();
    var installer = Language.ofPackage(Service.home());
    var chosen = language.or(() -> installer).or(() -> Language.ofProject(folder));
    var starter =
        new Starter(
            Starter.nameOf(folder), port.orElseGet(InitCommand::freePort), engine(chosen), chosen);
    var files = starter.files();
    boolean hadFlows = Files.exists(Path.of("flows"));
    NewFiles.write(starter);

    var out = command.commandLine().getOut();
    out.printf("Wrote %s for the node %s.%n", String.join(", ", files.keySet()), starter.name());
    out.println(databaseNote(starter));
    if (!starter.ignored().isEmpty()) {
      out.printf(
          "The webhook's secret is in %s, which .gitignore now lists.%n", Starter.SECRET_FILE);
    }
    out.printf("%n%s", nextSteps(starter, installer));
    if (hadFlows) {
      warn(
          "the node reads each YAML or JSON file in flows/ as a flow type; if yours are something else, move demo_order.yaml to another folder, and name that with the key flows in inorder.yaml");
    }
    if (System.getenv(NodeFile.VARIABLE) != null) {
      warn("%s is set, so commands use that file; unset it".formatted(NodeFile.VARIABLE));
    }
    return ExitCode.DONE.code();
  }

  private Engine engine(Optional<Language> chosen) {
    var url = new Setting(DATABASE_URL, System.getenv().getOrDefault(DATABASE_URL, ""), this::warn);
    if (!DatabaseUrl.matches(url.text())) {
      if (!url.text().isEmpty()) {
        warn("DATABASE_URL does not start with postgres:// or postgresql://, so it is not used");
      }
      return Engine.SQLITE;
    }
    if (chosen.isPresent() && !url.raw().matches("postgres(ql)?(\\+\\w+)?://.*")) {
      throw wrongUse(
          "the program's driver cannot read DATABASE_URL; write it as postgres://USER:PASSWORD@HOST:PORT/DATABASE");
    }
    Storage.of(url); // This refuses a URL that the node would refuse.
    return Engine.POSTGRES;
  }

  private void warn(String text) {
    command.commandLine().getErr().println(Output.message(text));
  }

  private static int freePort() {
    return IntStream.range(0, PORT_TRIES)
        .map(index -> Starter.USUAL_PORT + index * PORT_STEP)
        .filter(
            first -> IntStream.range(first, first + Starter.PORTS).allMatch(InitCommand::isFree))
        .findFirst()
        .orElseThrow(() -> refused("found no four free ports; name the first with --port"));
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static String databaseNote(Starter starter) {
    return switch (starter.engine()) {
      case POSTGRES -> "It will create its schemas in the PostgreSQL database of DATABASE_URL.";
      case SQLITE ->
          "It will use SQLite. To append in your own transactions, delete these files, export DATABASE_URL with a PostgreSQL URL, and run init again.";
    };
  }

  private static String nextSteps(Starter starter, Optional<Language> installer) {
    var inorder =
        installer.equals(Optional.of(Language.TYPESCRIPT)) ? "npx inorder " : Hint.of("./inorder ");
    if (starter.language().isEmpty()) {
      return """
      This folder has no Python or TypeScript project, so there is no program; --language writes one.
      For Spring Boot, see docs/develop/embedded.md. Or run each of these in its own terminal:
          %1$snode
          %1$slisten --from beginning
          %1$sadvance demo_order:1 demo_order.placed --data '{"total":12.5}'
      """
          .formatted(inorder);
    }
    var found = starter.language().get();
    return """
    The program needs %s. Run it to handle your first event:
        %s %s

    Afterwards, run the node alone, and find the event at http://127.0.0.1:%s/console/
        %snode
    """
        .formatted(found.packages, found.interpreter, found.program, starter.port() + 2, inorder);
  }
}
