package dev.inorder.launcher.terminal;

import dev.inorder.kit.text.Printable;

/** Spells the command in hints and examples the way this installation runs it. */
public final class Hint {
  private Hint() {}

  /** Adapts a text that was written for a checkout. */
  public static String of(String text) {
    return Boolean.getBoolean("inorder.packaged") ? text.replace("./inorder ", "inorder ") : text;
  }

  /**
   * A command to paste, on a line of its own. Its argument is a user's text, and may look like an
   * option.
   */
  public static String command(String command, String argument, String options) {
    var format =
        argument.startsWith("-") || argument.startsWith("@") ? "%1$s%3$s -- %2$s" : "%s %s%s";
    return "    "
        + of("./inorder ")
        + format.formatted(command, Printable.shellQuoted(argument), options);
  }
}
