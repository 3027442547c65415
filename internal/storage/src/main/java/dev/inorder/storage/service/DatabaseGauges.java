package dev.inorder.storage.service;

import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.storage.Database;
import dev.inorder.storage.Database.DiskUse;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The write queue and disk usage, summed over a service's databases. */
public final class DatabaseGauges {
  private DatabaseGauges() {}

  public static void register(KitTelemetry kit, Supplier<List<Database>> databases) {
    new Gauges<>(
            kit.registry(), () -> databases.get().stream().mapToInt(Database::waitingWrites).sum())
        .show("inorder.database.queue", "Queued writes", Integer::doubleValue);
    if (diskUse(databases.get()).isPresent()) {
      new Gauges<>(kit.registry(), () -> diskUse(databases.get()).orElseThrow())
          .show("inorder.database.bytes", "Size of the database", DiskUse::database)
          .show("inorder.database.wal.bytes", "Size of the write-ahead log", DiskUse::log)
          .show(
              "inorder.database.disk.free.bytes",
              "Free space on the database's disk",
              DiskUse::free);
    }
  }

  private static Optional<DiskUse> diskUse(List<Database> databases) {
    return databases.stream()
        .flatMap(database -> database.diskUse().stream())
        .reduce(DiskUse::with);
  }
}
