package dev.inorder.kit.database;

import java.io.IOException;

/** A database that must not be served; the message is one line that says why and what to do. */
public class DatabaseUnusable extends RuntimeException {
  public DatabaseUnusable(String message) {
    super(message);
  }

  public DatabaseUnusable(String message, Throwable cause) {
    super(message, cause);
  }

  /** A database of which something cannot be read. */
  public static DatabaseUnusable unreadable(String database, Exception cause) {
    return new DatabaseUnusable(database + " cannot be read: " + cause.getMessage(), cause);
  }

  /** Something that is done with a file, and what comes of it. */
  @FunctionalInterface
  public interface FileWork<T> {
    T run() throws IOException;
  }

  /**
   * Does something with a file.
   *
   * @param failure what is to be said where it fails; the reason is added
   * @throws DatabaseUnusable if it fails
   */
  public static <T> T ifFails(String failure, FileWork<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw new DatabaseUnusable(failure + ": " + e, e);
    }
  }
}
