package dev.inorder.check;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.sqlite.FrozenFile;
import dev.inorder.kit.sqlite.Restore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Copies of both databases in a folder, with a manifest. The programs may go on using the
 * databases: each copy is of one moment, the producer's of the later one, so that it has all that
 * the consumer's has.
 */
public final class Backup {
  private final Path folder;
  private final Path producer;
  private final Path consumer;
  private final Manifest manifest;

  /** Prepares copies; nothing is written yet. */
  public Backup(Path folder) {
    this.folder = folder;
    this.producer = folder.resolve("producer.db");
    this.consumer = folder.resolve("consumer.db");
    this.manifest = new Manifest(folder);
  }

  /** The two files. */
  public List<Path> files() {
    return List.of(producer, consumer);
  }

  /**
   * Writes the copies and checks them as {@link LedgerCheck} does.
   *
   * @return what the check found; the copies stay, since a fault is one of the databases
   * @throws DatabaseUnusable if a database cannot be read or copied, or a copy is there already;
   *     then nothing that this wrote stays
   */
  public Report make(Path producerDb, Path consumerDb) {
    try (var before = FrozenFile.open(producerDb, ProducerRows.APPLICATION_ID);
        var from = FrozenFile.open(consumerDb, ConsumerRows.APPLICATION_ID)) {
      createFolder();
      copy(from, consumer);
      try {
        copy(before, producer);
      } catch (DatabaseUnusable e) {
        delete(consumer);
        throw e;
      }
      return check(before);
    }
  }

  private Report check(FrozenFile before) {
    try (var copied = FrozenFile.open(consumer, ConsumerRows.APPLICATION_ID);
        var after = FrozenFile.open(producer, ProducerRows.APPLICATION_ID)) {
      manifest.write(after, copied, Instant.now());
      return LedgerCheck.compare(before, copied, after);
    }
  }

  /**
   * Puts the copy of the producer's database back.
   *
   * @return what the file is called now that was there, if one was
   * @throws DatabaseUnusable if the copy is not what it was, or of another database, or a program
   *     serves that; then nothing is changed
   */
  public Optional<Path> restoreProducer(Path producerDb) {
    return restore(producer, producerDb, ProducerRows.APPLICATION_ID);
  }

  /** The same for the consumer's. */
  public Optional<Path> restoreConsumer(Path consumerDb) {
    return restore(consumer, consumerDb, ConsumerRows.APPLICATION_ID);
  }

  private Optional<Path> restore(Path copy, Path database, int applicationId) {
    manifest.require(copy);
    var now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    return Restore.putBack(copy, database, applicationId, Path.of(database + ".until-" + now));
  }

  private static void copy(FrozenFile from, Path to) {
    createPrivate(to);
    try {
      from.copyTo(to);
    } catch (DatabaseUnusable e) {
      delete(to);
      throw e;
    }
  }

  /** An empty file of the owner alone, which SQLite then writes into. */
  private static void createPrivate(Path file) {
    if (Files.exists(file)) {
      throw new DatabaseUnusable(file + " already exists and will not be overwritten");
    }
    var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    DatabaseUnusable.ifFails("failed to create " + file, () -> Files.createFile(file, owner));
  }

  private void createFolder() {
    var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    DatabaseUnusable.ifFails(
        folder + " is not a folder and cannot be created",
        () -> Files.createDirectories(folder, owner));
  }

  private static void delete(Path file) {
    DatabaseUnusable.ifFails(
        "failed to delete the incomplete copy " + file, () -> Files.deleteIfExists(file));
  }
}
