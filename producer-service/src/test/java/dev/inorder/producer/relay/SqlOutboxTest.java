package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Event;
import dev.inorder.fixtures.Engine;
import dev.inorder.producer.Samples;
import dev.inorder.producer.StoreFolder;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.storage.Database;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class SqlOutboxTest extends OutboxContract {
  private final Database database;

  SqlOutboxTest(Engine engine, @TempDir Path folder) {
    this.database = StoreFolder.open(engine, folder);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Override
  protected Outbox outbox() {
    return new SqlOutbox(database);
  }

  @Override
  protected void commit(Event event) {
    assertThat(StoreFolder.flows(database, InstantSource.system()).advance(Samples.advance(event)))
        .isInstanceOf(Committed.class);
  }
}
