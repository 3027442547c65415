package dev.inorder.consumer.continuity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.storage.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * An ID that the replicas of a database share and its copies do not. The incarnation alone would
 * miss a copied folder and a base backup, so it is combined with the file or server that holds it.
 */
public final class SqlConsumerId {
  private static final String SERVER_START =
      "SELECT CAST(extract(epoch FROM pg_postmaster_start_time()) * 1000000 AS bigint)";

  private SqlConsumerId() {}

  /** Reads the database at each call. The ID changes when the server restarts. */
  public static Supplier<String> onServer(Database database) {
    return () -> {
      long start =
          database.poll(view -> view.one(SERVER_START, row -> row.integer(1)), ignored -> false);
      return of(database, Long.toString(start));
    };
  }

  /** Reads the database at each call. */
  public static Supplier<String> inFile(Database database, Path file) {
    try {
      var inode = String.valueOf(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
      return () -> of(database, inode);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String of(Database database, String holder) {
    return UUID.nameUUIDFromBytes((database.incarnation() + " " + holder).getBytes(UTF_8))
        .toString();
  }
}
