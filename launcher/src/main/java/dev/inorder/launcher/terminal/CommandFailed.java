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

  public ExitCode exitCode() {
    return exitCode;
  }

  public boolean isNotFound() {
    return problem.filter(body -> body.path("code").asText().equals("not_found")).isPresent();
  }

  public Optional<JsonNode> problem() {
    return problem;
  }

  /** How a command ended, the same for all of them (docs/reference/command-line.md, Exit codes). */
  public enum ExitCode {
    /** What was asked for is done. */
    DONE(0),

    /** It was refused, is not there, or is not in order. Repeating it unchanged is no use. */
    REFUSED(1),

    /** An option, an argument or a file that it names cannot be used. */
    WRONG_USE(2),

    /** A program does not answer, or cannot do it now. It may be repeated. */
    UNAVAILABLE(3),

    /** It is under way, and did not come as far as was waited for. */
    NOT_YET(4),

    /**
     * Inorder itself is at fault; the script ends so where there is nothing to run a command with.
     */
    BROKEN(70);

    private final int code;

    ExitCode(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }
  }
}
