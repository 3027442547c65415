package dev.inorder.launcher;

import dev.inorder.kit.operations.StandardOutput;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Runs a command, and replaces its exit code 0 if its output or another part of it failed. */
public final class CheckedExecution implements CommandLine.IExecutionStrategy {
  /** These print until their reader leaves, so a closed pipe is their normal end. */
  private static final Set<String> ENDLESS = Set.of("tail", "listen");

  private static final int FILE_TYPE = 0170000;
  private static final Set<Integer> PIPE_OR_SOCKET = Set.of(0010000, 0140000);

  @Override
  public int execute(ParseResult parsed) {
    int code = new CommandLine.RunLast().execute(parsed);
    var command = parsed.asCommandLineList().getLast();
    boolean isLost = hasLostOutput(command);
    if (isLost) {
      command.getErr().println(Output.message(StandardOutput.FAILED));
    }
    if (code != ExitCode.DONE.code()) {
      return code;
    }
    return (isLost ? ExitCode.BROKEN : partialFailure(command)).code();
  }

  private static ExitCode partialFailure(CommandLine command) {
    return command.getMixins().values().stream()
        .filter(Output.class::isInstance)
        .map(output -> ((Output) output).exitCode())
        .findFirst()
        .orElse(ExitCode.DONE);
  }

  private static boolean hasLostOutput(CommandLine command) {
    // This also flushes the writer, which does not learn of the failures of the stream below it.
    if (command.getOut().checkError()) {
      return true;
    }
    return System.out.checkError() && !(ENDLESS.contains(command.getCommandName()) && isPiped());
  }

  private static boolean isPiped() {
    try {
      int mode = (Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode");
      return PIPE_OR_SOCKET.contains(mode & FILE_TYPE);
    } catch (IOException e) {
      return false;
    }
  }
}
