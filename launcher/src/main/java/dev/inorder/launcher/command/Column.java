package dev.inorder.launcher.command;

/**
 * A column of a {@link Table}.
 *
 * @param head what stands above it
 */
record Column(String head, Kind kind) {

  /** How the cells of a column are shown. */
  enum Kind {
    /** An identifier: shortened in the middle where a terminal is too narrow. */
    ID,

    /** A number, to the right. */
    NUMBER,

    /** A word of the protocol, coloured by what it means. */
    WORD,

    /** Text that only some flows have. The column is left out if no row has any. */
    OPTIONAL,

    /** Anything else. */
    TEXT
  }

  static Column id(String head) {
    return new Column(head, Kind.ID);
  }

  static Column number(String head) {
    return new Column(head, Kind.NUMBER);
  }

  static Column word(String head) {
    return new Column(head, Kind.WORD);
  }

  static Column optional(String head) {
    return new Column(head, Kind.OPTIONAL);
  }

  static Column text(String head) {
    return new Column(head, Kind.TEXT);
  }
}
