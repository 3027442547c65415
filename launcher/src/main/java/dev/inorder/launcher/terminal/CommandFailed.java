package dev.inorder.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Why a command did not do what it was asked to, in one line. */
public final class CommandFailed extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final ExitCode exitCode;
  private final transient Optional<JsonNode> problem;

  public CommandFailed(ExitCode exitCode, String line) {
    this(exitCode, line, Optional.empty());
  }

  /**
   * A failure.
   *
   * @param problem what the program answered, where it did
   */
  public CommandFailed(ExitCode exitCode, String line, Optional<JsonNode> problem) {
    super(line);
    this.exitCode = exitCode;
    this.problem = problem;
  }

  public static CommandFailed wrongUse(String line) {
    return new CommandFailed(ExitCode.WRONG_USE, line);
  }

  public static CommandFailed refused(String line) {
    return new CommandFailed(ExitCode.REFUSED, line);
  }

  /** The same failure, told as the reason for something else. */
  public CommandFailed behind(String consequence) {
    return new CommandFailed(exitCode, consequence + ": " + getMessage(), problem);
  }

  /** The same problem, reported as a refusal with another message. */
  public CommandFailed asRefusal(String line) {
    return new CommandFailed(ExitCode.REFUSED, line, problem);
  }

  public ExitCode exitCode() {
    return exitCode;
  }

  public boolean isNotFound() {
    return problem.filter(body -> body.path("code").asText().equals("not_found")).isPresent();
  }

  public Optional<JsonNode> problem() {
    return problem;
  }
}
