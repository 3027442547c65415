package dev.inorder.kit.operations;

/** Keeps a command from reporting success when its output was lost, which Java does not signal. */
public final class StandardOutput {
  /** What a command says on standard error then. */
  public static final String FAILED =
      "failed to write to standard output; any changes that the command made remain";

  private StandardOutput() {}

  /** Ends the process with this code, or with 70 instead of 0 if a write has failed. */
  public static void exit(String program, int code) {
    boolean hasFailed = System.out.checkError();
    if (hasFailed) {
      System.err.println(program + ": " + FAILED);
    }
    System.exit(hasFailed && code == 0 ? ServiceProcess.BROKEN : code);
  }
}
