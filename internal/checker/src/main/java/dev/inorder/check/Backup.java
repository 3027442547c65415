package dev.inorder.check;

import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import dev.inorder.storage.sqlite.Restore;
import dev.inorder.storage.sqlite.Restore.Restored;
import dev.inorder.storage.sqlite.files.FileOwner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  private List<Path> files(List<String> sources) {
    return Stream.concat(
            Stream.of(producer, consumer),
            sources.stream().map(source -> Sources.file(consumer, source)))
        .toList();
  }

  /** How much {@link #make} has copied so far, of the sources with these keys. It opens nothing. */
  public long bytesCopied(List<String> sources) {
    return new Backup(BackupDraft.in(folder))
        .files(sources).stream().mapToLong(file -> file.toFile().length()).sum();
  }

  private List<String> sources() {
    return Sources.beside(consumer).stream()
        .filter(key -> Sources.isId(key) || Files.exists(Sources.file(consumer, key)))
        .toList();
  }

  /**
   * Writes the copies and checks them as {@link LedgerCheck} does. Those of other producers'
   * sources are checked on their own. The copies get their names only when all are complete.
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
      try (var draft = BackupDraft.begin(folder)) {
        draft.requireAbsent(files());
        draft.requireAbsent(files(List.copyOf(sources)));
        var copies = new Backup(BackupDraft.in(folder));
        var owners = new HashMap<String, FileOwner>();
        sources.forEach(key -> copies.copySource(consumerDb, key, owners));
        // After the others, so that it has the subscriptions of which they have rows.
        copy(first, copies.consumer, owners);
        // A source may have been added meanwhile.
        Sources.beside(copies.consumer).stream()
            .filter(sources::add)
            .forEach(key -> copies.copySource(consumerDb, key, owners));
        copy(before, copies.producer, owners);
        var report = copies.check(before, relay, owners);
        sources.stream()
            .filter(key -> !Files.exists(Sources.file(copies.consumer, key)))
            .forEach(key -> reportMissing(key, Sources.file(consumerDb, key), report));
        draft.publish(copies.files());
        return report;
      }
    }
  }

  private void copySource(Path consumerDb, String key, Map<String, FileOwner> owners) {
    var file = Sources.file(consumerDb, key);
    if (Files.exists(file)) {
      try (var source = FrozenFile.open(file, ConsumerRows.APPLICATION_ID)) {
        copy(source, Sources.file(consumer, key), owners);
      }
    }
  }

  private static void copy(FrozenFile from, Path to, Map<String, FileOwner> owners) {
    from.copyTo(
        DatabaseUnusable.ifFails("failed to create " + to, () -> FileOwner.createPrivate(to)));
    owners.put(String.valueOf(to.getFileName()), FileOwner.of(from.file()));
  }

  private static void reportMissing(String key, Path file, Report report) {
    report.add(
        Fault.Kind.MISSING_SOURCE, key, file + " does not exist, so the backup lacks this source");
  }

  private Report check(FrozenFile before, ServiceCheck.Relay relay, Map<String, FileOwner> owners) {
    var files = files();
    var copies = new ArrayList<FrozenFile>();
    try (var after = FrozenFile.open(producer, ProducerRows.APPLICATION_ID)) {
      files.stream()
          .skip(1)
          .forEach(copy -> copies.add(FrozenFile.open(copy, ConsumerRows.APPLICATION_ID)));
      manifest.write(after, copies, owners);
      var id = Sources.idOf(after);
      var first = copies.getFirst();
      boolean isPipe = relay == ServiceCheck.Relay.UNKNOWN && ServiceCheck.isPipe(after, first);
      var own =
          copies.stream()
              .filter(copy -> id.isPresent() && Sources.sourceOf(copy).equals(id))
              .findFirst()
              .or(() -> Optional.of(first).filter(ignored -> isPipe));
      var report =
          own.map(copy -> LedgerCheck.compare(before, copy, after))
              .orElseGet(() -> LedgerCheck.checkAlone(after));
      var others = copies.stream().filter(copy -> !own.equals(Optional.of(copy))).toList();
      others.forEach(copy -> LedgerCheck.checkAlone(first, copy, report));
      if (report.isCompared()) {
        own.filter(copy -> !copy.equals(first))
            .ifPresent(copy -> SubscriptionCheck.run(first, copy, report));
        others.stream()
            .filter(ignored -> !isPipe)
            .forEach(copy -> LedgerCheck.checkLedgers(copy, report));
      }
      return report;
    } finally {
      copies.forEach(FrozenFile::close);
    }
  }

  /**
   * Puts the copy of the producer's database back.
   *
   * @throws DatabaseUnusable if the backup is incomplete, the copy has changed or is of another
   *     database, or the database is in use; then nothing is changed
   */
  public Restored restoreProducer(Path producerDb) {
    BackupDraft.requireComplete(folder);
    return Restore.all(List.of(ofProducer(producerDb))).getFirst();
  }

  /** The same for every source that the backup has, the first source first. Others stay. */
  public List<Restored> restoreConsumer(Path consumerDb) {
    BackupDraft.requireComplete(folder);
    return Restore.all(ofAllSources(consumerDb));
  }

  /** The same for the producer and the consumer together. */
  public List<Restored> restoreAll(Path producerDb, Path consumerDb) {
    BackupDraft.requireComplete(folder);
    return Restore.all(
        Stream.concat(Stream.of(ofProducer(producerDb)), ofAllSources(consumerDb).stream())
            .toList());
  }

  /** The same for one source, by its name or ID. */
  public Restored restoreSource(Path consumerDb, String wanted) {
    BackupDraft.requireComplete(folder);
    return Restore.all(List.of(ofSource(consumerDb, wanted))).getFirst();
  }

  private List<Restore.Request> ofAllSources(Path consumerDb) {
    // The path may be that of one additional source.
    var named =
        sources().stream()
            .filter(id -> Sources.isId(id) && consumerDb.toString().endsWith("." + id))
            .findFirst();
    if (named.isPresent()) {
      return List.of(ofConsumer(Sources.file(consumer, named.get()), consumerDb));
    }
    manifest.requireAllPresent();
    var requests = new ArrayList<>(List.of(ofConsumer(consumer, consumerDb)));
    for (var id : sources()) {
      requests.add(ofConsumer(Sources.file(consumer, id), Sources.file(consumerDb, id)));
    }
    return List.copyOf(requests);
  }

  private Restore.Request ofSource(Path consumerDb, String wanted) {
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
      return ofConsumer(Sources.file(consumer, source), Sources.file(consumerDb, source));
    }
    manifest.require(consumer);
    try (var first = FrozenFile.open(consumer, ConsumerRows.APPLICATION_ID)) {
      if (!Sources.sourceOf(first).map(SourceId::value).equals(Optional.of(source))) {
        throw new DatabaseUnusable("%s has no copy of source %s".formatted(folder, source));
      }
    }
    // An older version copied an additional source on its own, under the first one's name.
    var additional = Sources.beside(consumerDb).contains(source);
    return ofConsumer(consumer, additional ? Sources.file(consumerDb, source) : consumerDb);
  }

  private Restore.Request ofProducer(Path database) {
    return request(producer, database, ProducerRows.APPLICATION_ID);
  }

  private Restore.Request ofConsumer(Path copy, Path database) {
    return request(copy, database, ConsumerRows.APPLICATION_ID);
  }

  private Restore.Request request(Path copy, Path database, int applicationId) {
    manifest.require(copy);
    return new Restore.Request(copy, database, applicationId, manifest.owner(copy));
  }
}
