package dev.inorder.consumer.registry;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import java.util.List;

/** The table {@code named_source} of the first database, and the name in each named one. */
public record NamedSourceTable(Database database) {
  private static final String LIST = "SELECT name FROM named_source";
  private static final String ADD =
      "INSERT INTO named_source (name) VALUES (?) ON CONFLICT DO NOTHING";
  private static final String NAME =
      "UPDATE source SET name = ?1 WHERE one = 1 AND coalesce(name, ?1) = ?1";

  public List<String> list() {
    return database.read(view -> view.list(LIST, row -> row.text(1)));
  }

  public void add(String name) {
    database.writeReadCommitted(tx -> tx.change(ADD, name));
  }

  /**
   * Gives this database's source its name.
   *
   * @throws DatabaseUnusable if it has another one
   */
  public void name(String name) {
    if (database.writeReadCommitted(tx -> tx.change(NAME, name)) == 0) {
      throw new DatabaseUnusable(
          "its database belongs to a source whose name differs from %s only in - and _"
              .formatted(name));
    }
  }
}
