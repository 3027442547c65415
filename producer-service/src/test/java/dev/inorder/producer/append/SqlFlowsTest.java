package dev.inorder.producer.append;

import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.producer.Samples;
import dev.inorder.producer.StoreFolder;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.storage.Database;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class SqlFlowsTest extends FlowsContract {
  private final Engine engine;
  private final Database database;

  SqlFlowsTest(Engine engine, @TempDir Path folder) {
    this.engine = engine;
    this.database = StoreFolder.open(engine, folder);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Override
  protected Flows flows() {
    return flows(database);
  }

  private static Flows flows(Database database) {
    return StoreFolder.flows(database, InstantSource.system());
  }

  @Override
  protected Outbox outbox() {
    return new SqlOutbox(database);
  }

  @Test
  void manyStepsAreOneCommit(@TempDir Path folder) {
    List<DatabaseEvent> events = new CopyOnWriteArrayList<>();
    try (var counted = StoreFolder.open(engine, folder, events::add)) {
      var steps = Stream.of(step("A", 1), step("A", 2), step("B", 1)).map(Samples::advance);
      flows(counted).advance(steps.toList(), 3);
    }
    assertThat(events).filteredOn(DatabaseEvent.Committed.class::isInstance).hasSize(1);
  }
}
