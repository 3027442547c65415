package dev.inorder.launcher.terminal;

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
