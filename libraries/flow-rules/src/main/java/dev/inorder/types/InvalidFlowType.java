package dev.inorder.types;

import java.nio.file.Path;

/** A definition that cannot be used. The message is one line with the place and the cause. */
public final class InvalidFlowType extends RuntimeException {
  private final int line;
  private final String reason;
  private boolean namesFile;

  public InvalidFlowType(int line, String reason) {
    this("line " + line, line, reason);
  }

  public InvalidFlowType(Path file, String reason) {
    this(file.toString(), 1, reason);
    namesFile = true;
  }

  private InvalidFlowType(String place, int line, String reason) {
    super((place + ": " + reason).replaceAll("\\p{Cc}", "?"));
    this.line = line;
    this.reason = reason;
  }

  /** The same fault in a file, unless it names one already. */
  public InvalidFlowType in(Path file) {
    if (namesFile) {
      return this;
    }
    var placed = new InvalidFlowType(file + ":" + line, line, reason);
    placed.namesFile = true;
    return placed;
  }
}
