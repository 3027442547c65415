package dev.inorder.consumer.continuity;

import static dev.inorder.consumer.continuity.BookmarkStore.hash;

import dev.inorder.storage.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes a reader's database to its producer, and checks the bookmark that comes back. One
 * thread uses it.
 */
public final class InstanceStore {
  private final Database database;
  private final Supplier<String> id;
  private final BookmarkStore bookmarks;
  private final String place;
  private volatile boolean hasReconnected = true;
  private String instance = "";
  private String checkedInstance = "";

  /**
   * Prepares to describe a database.
   *
   * @param id see {@link SqlConsumerId}
   * @param location the database's URL or absolute path
   */
  public InstanceStore(
      Database database,
      Supplier<String> id,
      BookmarkStore bookmarks,
      String location,
      boolean isShared) {
    this.database = database;
    this.id = id;
    this.bookmarks = bookmarks;
    // The same path on two hosts is two databases, but the same URL is one.
    this.place = hash(isShared ? location : hostName() + location) + "." + hash(hostName());
    database.onReconnect(ignored -> hasReconnected = true);
  }

  /**
   * Describes the database for a fetch.
   *
   * @param pages how many pages it has stored
   * @param change see {@link KindChangeTable#LATEST}
   */
  public ReaderDatabase describe(long pages, long change) {
    if (hasReconnected) {
      hasReconnected = false;
      instance = "";
    }
    if (instance.isEmpty()) {
      instance = String.join(".", hash(id.get()), hash(database.incarnation()), place);
    }
    // No bookmark is sent until the producer's stored one has been checked, because overwriting it
    // would hide a rollback.
    return new ReaderDatabase(
        instance,
        checkedInstance.equals(instance)
            ? Optional.of(bookmarks.of(pages, change))
            : Optional.empty());
  }

  /** Records a restore if the bookmark that a page has brought reveals one. */
  public void check(String bookmark, long pages, long change) {
    bookmarks.check(bookmark, pages, change);
    checkedInstance = instance;
  }

  /** The name is read from a file, because {@code InetAddress} may wait for DNS. */
  private static String hostName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname"));
    } catch (IOException e) {
      // Other systems than Linux are told apart only by their addresses.
      return "";
    }
  }
}
