package dev.inorder.launcher.command;

/** Spells the command in hints and examples the way this installation runs it. */
final class Hint {
  private Hint() {}

  /** Adapts a text that was written for a checkout. */
  static String of(String text) {
    return Boolean.getBoolean("inorder.packaged") ? text.replace("./inorder ", "inorder ") : text;
  }
}
