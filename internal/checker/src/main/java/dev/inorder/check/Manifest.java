package dev.inorder.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.Sha256;
import dev.inorder.storage.sqlite.FrozenFile;
import dev.inorder.storage.sqlite.Restore;
import dev.inorder.storage.sqlite.files.FileOwner;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What lies beside the copies of a backup: the digest of each, which database it is of, and how far
 * that had come.
 */
final class Manifest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private static final String COMMITTED = "SELECT ifnull(max(position), 0) FROM outbox";
  private static final String ACCEPTED = "SELECT ifnull(max(position), 0) FROM inbox";
  private static final String APPLIED = "SELECT ifnull(max(position), 0) FROM effect";

  private static final String EPOCH = "SELECT ifnull(max(number), 1) FROM epoch";

  private final Path file;

  /** The manifest of the copies in a folder. */
  Manifest(Path folder) {
    this.file = folder.resolve("manifest.json");
  }

  Path file() {
    return file;
  }

  /**
   * Writes the manifest whole or not at all.
   *
   * @param owners of the original databases, by the names of their copies
   */
  void write(FrozenFile producer, List<FrozenFile> sources, Map<String, FileOwner> owners) {
    var manifest = MAPPER.createObjectNode().put("taken_at", Instant.now().toString());
    var files = manifest.putArray("files");
    long epoch = producer.hasColumn("epoch", "number") ? number(producer, EPOCH) : 1;
    files.add(copy(producer).put("epoch", epoch).put("committed", number(producer, COMMITTED)));
    for (var consumer : sources) {
      var entry =
          copy(consumer)
              .put("accepted", number(consumer, ACCEPTED))
              .put("applied", number(consumer, APPLIED));
      Sources.sourceOf(consumer).ifPresent(source -> entry.put("source", source.value()));
      Sources.nameOf(consumer).ifPresent(name -> entry.put("name", name));
      files.add(entry);
    }
    for (var entry : files) {
      Optional.ofNullable(owners.get(entry.path("file").asText()))
          .ifPresent(
              owner -> ((ObjectNode) entry).put("uid", owner.user()).put("gid", owner.group()));
    }
    var text = manifest.toPrettyString() + "\n";
    DatabaseUnusable.ifFails(
        "failed to write " + file,
        () -> Files.move(Restore.sync(Files.writeString(Path.of(file + ".tmp"), text)), file));
  }

  /** The names of the copies. */
  List<String> names() {
    return entries().valueStream().map(entry -> entry.path("file").asText()).toList();
  }

  /** Whether this file is one of the copies, unchanged. */
  boolean describes(Path copy) {
    return Files.exists(copy)
        && entry(copy)
            .filter(known -> known.path("sha256").asText().equals(digest(copy)))
            .isPresent();
  }

  /** Who owned a copy's database. Older manifests do not say. */
  Optional<FileOwner> owner(Path copy) {
    return entry(copy)
        .filter(known -> known.path("uid").isInt() && known.path("gid").isInt())
        .map(known -> new FileOwner(known.path("uid").asInt(), known.path("gid").asInt(), 0600));
  }

  /**
   * Passes if a copy is as it was written, or nothing is known of it.
   *
   * @throws DatabaseUnusable if it was changed since
   */
  void require(Path copy) {
    if (Files.exists(copy) && entry(copy).isPresent() && !describes(copy)) {
      throw new DatabaseUnusable(
          copy + " has changed since the backup: its SHA-256 does not match " + file);
    }
  }

  /**
   * Passes if no copy of an additional source is missing.
   *
   * @throws DatabaseUnusable if one is
   */
  void requireAllPresent() {
    for (var known : entries()) {
      var name = known.path("file").asText();
      if (name.matches("consumer\\.db\\.[\\w-]+") && !Files.exists(file.resolveSibling(name))) {
        throw new DatabaseUnusable(
            "%s is missing, although %s lists it; restore the others with --source ID or NAME"
                .formatted(file.resolveSibling(name), file));
      }
    }
  }

  private Optional<JsonNode> entry(Path copy) {
    var name = String.valueOf(copy.getFileName());
    return entries()
        .valueStream()
        .filter(known -> known.path("file").asText().equals(name))
        .findFirst();
  }

  private JsonNode entries() {
    return Files.exists(file)
        ? DatabaseUnusable.ifFails("failed to read " + file, () -> MAPPER.readTree(file.toFile()))
            .path("files")
        : MAPPER.createArrayNode();
  }

  private static ObjectNode copy(FrozenFile database) {
    var copy = database.file();
    return MAPPER
        .createObjectNode()
        .put("file", String.valueOf(copy.getFileName()))
        .put("bytes", copy.toFile().length())
        .put("sha256", digest(copy))
        .put("identity", database.identity());
  }

  private static long number(FrozenFile database, String sql) {
    return database.find(sql, row -> row.integer(1)).orElseThrow();
  }

  private static String digest(Path copy) {
    var digested = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.begin());
    DatabaseUnusable.ifFails("failed to read " + copy, () -> Files.copy(copy, digested));
    return HexFormat.of().formatHex(digested.getMessageDigest().digest());
  }
}
