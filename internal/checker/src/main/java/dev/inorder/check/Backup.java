package dev.inorder.check;

import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import dev.inorder.storage.sqlite.Restore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Copies of a producer's database and of all of a consumer's in a folder, with a manifest. The
 * programs may go on using the databases: each copy is of one moment, the producer's of the later
 * one, so that it has all that the consumer's have.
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

  /** The copies that are in the folder, or must be: the producer's, then the consumer's. */
  public List<Path> files() {
    return files(sources());
  }

  /** The same for the sources with these keys. It opens nothing. */
  public List<Path> files(List<String> sources) {
    return Stream.concat(
            Stream.of(producer, consumer),
            sources.stream().map(source -> Sources.file(consumer, source)))
        .toList();
  }

  private List<String> sources() {
    return Sources.beside(consumer).stream()
        .filter(key -> Sources.isId(key) || Files.exists(Sources.file(consumer, key)))
        .toList();
  }

  /**
   * Writes the copies and checks them as {@link LedgerCheck} does. Those of other producers'
   * sources are checked on their own.
   *
   * @return what the check found; the copies stay, since a fault is one of the databases
   * @throws DatabaseUnusable if a database cannot be read or copied, or a copy is there already;
   *     then nothing that this wrote stays
   */
  public Report make(Path producerDb, Path consumerDb) {
    return make(producerDb, consumerDb, ServiceCheck.Relay.UNKNOWN);
  }

  /** The same for a producer that may be known to have no relay. */
  public Report make(Path producerDb, Path consumerDb, ServiceCheck.Relay relay) {
    try (var before = FrozenFile.open(producerDb, ProducerRows.APPLICATION_ID);
        var first = FrozenFile.open(consumerDb, ConsumerRows.APPLICATION_ID)) {
      var sources = new TreeSet<>(Sources.beside(new Storage.LocalFile(consumerDb), first));
      createFolder();
      Stream.concat(files().reversed().stream(), files(List.copyOf(sources)).stream())
          .forEach(Backup::requireAbsent);
      var written = new ArrayList<Path>();
      try {
        sources.forEach(key -> copySource(consumerDb, key).ifPresent(written::add));
        // After the others, so that it has the subscriptions of which they have rows.
        written.add(copy(first, consumer));
        // A source may have been added meanwhile.
        Sources.beside(consumer).stream()
            .filter(sources::add)
            .forEach(key -> copySource(consumerDb, key).ifPresent(written::add));
        written.add(copy(before, producer));
      } catch (DatabaseUnusable e) {
        written.forEach(Backup::delete);
        throw e;
      }
      var report = check(before, relay);
      sources.stream()
          .filter(key -> !written.contains(Sources.file(consumer, key)))
          .forEach(key -> reportMissing(key, Sources.file(consumerDb, key), report));
      return report;
    }
  }

  private Optional<Path> copySource(Path consumerDb, String key) {
    return Optional.of(Sources.file(consumerDb, key))
        .filter(Files::exists)
        .map(file -> copy(file, Sources.file(consumer, key)));
  }

  private static void reportMissing(String key, Path file, Report report) {
    if (Sources.isId(key)) {
      report.warn(file + " is not in the backup: only its lock file exists");
    } else {
      report.add(
          Fault.Kind.MISSING_SOURCE,
          key,
          file + " does not exist, so the backup lacks this source");
    }
  }

  private Report check(FrozenFile before, ServiceCheck.Relay relay) {
    var files = files();
    var copies = new ArrayList<FrozenFile>();
    try (var after = FrozenFile.open(producer, ProducerRows.APPLICATION_ID)) {
      files.stream()
          .skip(1)
          .forEach(copy -> copies.add(FrozenFile.open(copy, ConsumerRows.APPLICATION_ID)));
      manifest.write(after, copies, Instant.now());
      var id = Sources.idOf(after);
      var first = copies.getFirst();
      boolean isPipe = relay == ServiceCheck.Relay.UNKNOWN && ServiceCheck.isPipe(after, first);
      var own =
          copies.stream()
              .filter(copy -> id.isPresent() && Sources.sourceOf(copy).equals(id))
              .findFirst()
              .or(() -> Optional.of(first).filter(_ -> isPipe));
      var report =
          own.map(copy -> LedgerCheck.compare(before, copy, after))
              .orElseGet(() -> LedgerCheck.checkAlone(after));
      var others = copies.stream().filter(copy -> !own.equals(Optional.of(copy))).toList();
      others.forEach(copy -> LedgerCheck.checkAlone(first, copy, report));
      if (report.isCompared()) {
        own.filter(copy -> !copy.equals(first))
            .ifPresent(copy -> SubscriptionCheck.run(first, copy, report));
        others.stream()
            .filter(_ -> !isPipe)
            .forEach(copy -> LedgerCheck.checkLedgers(copy, report));
      }
      return report;
    } finally {
      copies.forEach(FrozenFile::close);
    }
  }

  /**
   * A database that was replaced with its copy.
   *
   * @param before what the file is called now that was there, if one was
   */
  public record Restored(Path database, Optional<Path> before) {}

  /**
   * Puts the copy of the producer's database back.
   *
   * @throws DatabaseUnusable if the copy is not what it was, or of another database, or a program
   *     serves that; then nothing is changed
   */
  public Restored restoreProducer(Path producerDb) {
    return restore(producer, producerDb, ProducerRows.APPLICATION_ID);
  }

  /** The same for every source that the backup has, the first source first. Others stay. */
  public List<Restored> restoreConsumer(Path consumerDb) {
    // The path may be that of one additional source.
    var named =
        sources().stream()
            .filter(id -> Sources.isId(id) && consumerDb.toString().endsWith("." + id))
            .findFirst();
    if (named.isPresent()) {
      return List.of(restoreConsumer(Sources.file(consumer, named.get()), consumerDb));
    }
    manifest.requireAllPresent();
    var done = new ArrayList<>(List.of(restoreConsumer(consumer, consumerDb)));
    try {
      for (var id : sources()) {
        done.add(restoreConsumer(Sources.file(consumer, id), Sources.file(consumerDb, id)));
      }
    } catch (DatabaseUnusable e) {
      done.reversed().forEach(Backup::rollBack);
      throw e;
    }
    return done;
  }

  /** The same for the consumer and then the producer. */
  public List<Restored> restoreAll(Path producerDb, Path consumerDb) {
    var done = new ArrayList<>(restoreConsumer(consumerDb));
    try {
      done.addFirst(restoreProducer(producerDb));
    } catch (DatabaseUnusable e) {
      done.reversed().forEach(Backup::rollBack);
      throw e;
    }
    return done;
  }

  /** The same for one source, by its name or ID. */
  public Restored restoreSource(Path consumerDb, String wanted) {
    var source =
        sources().stream()
            .filter(key ->
                Sources.isId(wanted)
                    && Sources.sourceOf(
                            key, () -> new Storage.LocalFile(Sources.file(consumer, key)))
                        .equals(SourceId.parse(wanted)))
            .findFirst()
            .orElse(wanted);

    if (sources().contains(source)) {
      return restoreConsumer(Sources.file(consumer, source), Sources.file(consumerDb, source));
    }
    manifest.require(consumer);
    try (var first = FrozenFile.open(consumer, ConsumerRows.APPLICATION_ID)) {
      if (!Sources.sourceOf(first).map(SourceId::value).equals(Optional.of(source))) {
        throw new DatabaseUnusable("%s has no copy of source %s".formatted(folder, source));
      }
    }
    // An older version copied an additional source on its own, under the first one's name.
    var additional = Sources.beside(consumerDb).contains(source);
    return restoreConsumer(consumer, additional ? Sources.file(consumerDb, source) : consumerDb);
  }

  private Restored restoreConsumer(Path copy, Path database) {
    return restore(copy, database, ConsumerRows.APPLICATION_ID);
  }

  private Restored restore(Path copy, Path database, int applicationId) {
    manifest.require(copy);
    var now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    var aside = Path.of(database + ".until-" + now);
    return new Restored(database, Restore.putBack(copy, database, applicationId, aside));
  }

  /** The log goes first: the database must never be there without it. */
  private static void rollBack(Restored restored) {
    delete(restored.database);
    for (var suffix : List.of("-shm", "-wal", "")) {
      restored
          .before
          .map(before -> Path.of(before + suffix))
          .filter(Files::exists)
          .ifPresent(file ->
              DatabaseUnusable.ifFails(
                  "failed to move %s back after an incomplete restore".formatted(file),
                  () -> Files.move(file, Path.of(restored.database + suffix))));
    }
  }

  private static Path copy(Path source, Path to) {
    try (var from = FrozenFile.open(source, ConsumerRows.APPLICATION_ID)) {
      return copy(from, to);
    }
  }

  private static Path copy(FrozenFile from, Path to) {
    createPrivate(to);
    try {
      from.copyTo(to);
      return to;
    } catch (DatabaseUnusable e) {
      delete(to);
      throw e;
    }
  }

  private static void requireAbsent(Path file) {
    if (Files.exists(file)) {
      throw new DatabaseUnusable(file + " already exists and will not be overwritten");
    }
  }

  /** An empty file of the owner alone, which SQLite then writes into. */
  private static void createPrivate(Path file) {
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
