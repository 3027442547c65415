package dev.inorder.system.simulation;

import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.system.SampleFlow;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** A producer: its database, and what it has in memory until it is started again. */
final class ProducerSide implements AutoCloseable {
  private final Path file;
  private final Parts parts;
  private final InstantSource clock;
  private final RandomGenerator random;
  private Database database;
  private Flows flows;
  private Claims claims;

  ProducerSide(Path file, Parts parts, InstantSource clock, RandomGenerator random) {
    this.file = file;
    this.parts = parts;
    this.clock = clock;
    this.random = random;
    this.database = open();
    this.flows = parts.flows(database);
    this.claims = parts.claims(parts.outbox(database), clock, random);
  }

  Flows flows() {
    return flows;
  }

  Claims claims() {
    return claims;
  }

  void enableTypes() {
    SampleFlow.TYPES.forEach(
        new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.REFUSE, clock, ignored -> {})
            ::register);
  }

  /** Ends, whatever it was doing, and starts from what is on disk. */
  void restart() {
    database.close();
    database = open();
    flows = parts.flows(database);
    claims = parts.claims(parts.outbox(database), clock, random);
  }

  @Override
  public void close() {
    database.close();
  }

  private Database open() {
    return SqliteDatabase.open(file, ProducerSchema.SQLITE, clock, ignored -> {});
  }
}
