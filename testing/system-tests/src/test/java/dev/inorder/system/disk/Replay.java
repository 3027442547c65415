package dev.inorder.system.disk;

import dev.inorder.check.Fault;
import dev.inorder.check.LedgerCheck;
import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.service.Storage.LocalFile;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.system.disk.Call.Acknowledged;
import dev.inorder.system.disk.Call.Change;
import dev.inorder.system.disk.Call.Synced;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Goes through what a producer asked of the system and cuts the power again and again. Each image
 * that a disk may then have is opened as the producer opens it, and checked against what clients
 * were told by then.
 */
final class Replay {
  private final Path consumer;
  private final RandomGenerator random;
  private final CachedDisk disk;
  private final List<Answered> acknowledged = new ArrayList<>();
  private final List<PowerLoss> losses = new ArrayList<>();

  private Replay(Path folder, RandomGenerator random) throws IOException {
    this.consumer = folder.resolve("consumer.db");
    this.random = random;
    this.disk = new CachedDisk(folder);
  }

  /**
   * One image, and what is wrong with it.
   *
   * @param acknowledged how many commits clients had been told of
   */
  record PowerLoss(Remnant remnant, int acknowledged, List<Fault> faults) {
    boolean hasFault(Fault.Kind kind) {
      return faults.stream().anyMatch(fault -> fault.kind() == kind);
    }
  }

  /** Replays the calls; the folder is for the images. */
  static List<PowerLoss> of(List<Call> calls, Path folder, RandomGenerator random)
      throws IOException {
    var replay = new Replay(folder, random);
    // The check needs both databases; this one has received nothing.
    open(replay.consumer, ConsumerSchema.SQLITE).close();
    for (var call : calls) {
      replay.next(call);
    }
    replay.cutPower();
    return replay.losses;
  }

  private void next(Call call) throws IOException {
    switch (call) {
      case Change change -> disk.change(change);
      case Acknowledged(var answer) -> acknowledged.add(answer);
      case Synced(var file) -> {
        // No moment since the last sync is worse: never was more acknowledged and more unsynced.
        cutPower();
        disk.sync(file);
      }
    }
  }

  private void cutPower() throws IOException {
    for (var remnant : Remnant.values()) {
      var image = disk.losePower(remnant, random);
      losses.add(new PowerLoss(remnant, acknowledged.size(), faults(image)));
    }
  }

  private List<Fault> faults(Path image) {
    var producer = image.resolve(RecordedProducer.DATABASE);
    try (var ignored = open(producer, ProducerSchema.SQLITE)) {
      return LedgerCheck.of(new LocalFile(producer), new LocalFile(consumer), acknowledged)
          .faults();
    } catch (DatabaseUnusable e) {
      return List.of(new Fault(Fault.Kind.DAMAGED_FILE, producer.toString(), e.toString()));
    }
  }

  private static Database open(Path file, Schema schema) {
    return SqliteDatabase.open(file, schema, InstantSource.system(), ignored -> {});
  }
}
