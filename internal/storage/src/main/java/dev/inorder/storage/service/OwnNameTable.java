package dev.inorder.storage.service;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import java.util.Optional;

/** The table {@code own_name}, which keeps two services from sharing tables unnoticed. */
public final class OwnNameTable {
  private static final String CLAIM =
      "INSERT INTO own_name (one, name) VALUES (1, ?) ON CONFLICT DO NOTHING";
  private static final String FIND = "SELECT name FROM own_name";

  private OwnNameTable() {}

  /**
   * Records the service's name, if it has one and is the first with a name.
   *
   * @throws DatabaseUnusable if the database has another name, or cannot be written; it is closed
   *     then
   */
  public static void claim(Database database, Storage place, Optional<String> name) {
    try {
      name.ifPresent(own -> requireEqual(recorded(database, own), own, place));
    } catch (RuntimeException e) {
      database.close();
      throw e instanceof DatabaseUnusable
          ? e
          : new DatabaseUnusable(place + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static String recorded(Database database, String own) {
    return database.writeReadCommitted(tx -> {
      tx.change(CLAIM, own);
      return tx.one(FIND, row -> row.text(1));
    });
  }

  private static void requireEqual(String recorded, String own, Storage place) {
    if (recorded.equals(own)) {
      return;
    }
    var remedy =
        place instanceof Storage.Server
            ? "database, or in its node's file schemas: { outbox: %1$s_outbox, inbox: %1$s_inbox }"
                .formatted(own.replace('-', '_'))
            : "folder";
    throw new ForeignTables(
        recorded,
        "the tables in %s belong to the service %s, not to %s".formatted(place, recorded, own),
        "give %s its own %s. If it was renamed, run DELETE FROM own_name in each of its schemas or files"
            .formatted(own, remedy));
  }

  /** The tables belong to a service of another name. */
  public static final class ForeignTables extends DatabaseUnusable {
    public final String owner;
    public final String finding;

    private ForeignTables(String owner, String finding, String remedy) {
      super(finding + "; " + remedy);
      this.owner = owner;
      this.finding = finding;
    }
  }
}
