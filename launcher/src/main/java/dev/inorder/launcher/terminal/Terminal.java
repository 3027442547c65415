package dev.inorder.launcher.terminal;

/**
 * What a command prints to. The script looks, since the JVM cannot tell standard output from
 * standard input.
 *
 * @param isThere whether it is a terminal at all
 * @param columns how many characters a line may have
 * @param isColoured whether colours are welcome
 */
public record Terminal(boolean isThere, int columns, boolean isColoured) {
  private static final int USUAL = 80;
  private static final int NARROWEST = 40;

  /**
   * Standard output. The system property {@code inorder.columns} is its width, and is there only if
   * it is a terminal.
   */
  static Terminal ofOutput() {
    boolean isThere = System.getProperty("inorder.columns") != null;
    int columns = Integer.getInteger("inorder.columns", 0);
    boolean isPlain = !System.getenv().getOrDefault("NO_COLOR", "").isEmpty();
    return new Terminal(
        isThere, columns > 0 ? Math.max(NARROWEST, columns) : USUAL, isThere && !isPlain);
  }
}
