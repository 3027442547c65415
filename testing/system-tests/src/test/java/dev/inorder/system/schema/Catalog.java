package dev.inorder.system.schema;

import java.util.List;

/** What a migrated database contains, as SQL without comments. */
record Catalog(List<Relation> relations, List<Function> functions) {
  /** In the order in which a file shows them. */
  enum Kind {
    TABLE,
    VIEW,
    SEQUENCE
  }

  /**
   * A table, a view or a sequence.
   *
   * @param columns of a table; a view's are in its query
   * @param constraints those that are not part of a column's definition
   * @param rest what follows a table's closing parenthesis, or another relation's name
   * @param attachments the statements that create its indexes and triggers
   */
  record Relation(
      Kind kind,
      String name,
      List<Column> columns,
      List<String> constraints,
      String rest,
      List<String> attachments) {}

  record Column(String name, String definition) {}

  /** The signature has the arguments and the result. */
  record Function(String name, String signature) {}
}
