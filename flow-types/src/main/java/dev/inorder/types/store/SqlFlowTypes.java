package dev.inorder.types.store;

import dev.inorder.kit.database.AuditTable;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Transaction;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.Registration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The flow types in one database. */
public final class SqlFlowTypes implements FlowTypes {
  private final FlowTypeTable table = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;
  private final Consumer<Registration> outcomes;

  /**
   * Creates the store.
   *
   * @param outcomes told of each registration after its commit
   */
  public SqlFlowTypes(Database database, InstantSource clock, Consumer<Registration> outcomes) {
    this.database = database;
    this.clock = clock;
    this.outcomes = outcomes;
  }

  @Override
  public Optional<FlowType> find(String name) {
    return database.read(view -> table.find(view, Optional.of(name)));
  }

  @Override
  public Optional<FlowType> findCached(String name) {
    return table.cached(name).or(() -> find(name));
  }

  @Override
  public List<FlowType> list() {
    return database.read(table::list);
  }

  /** What {@link #register} would return now. */
  public Registration dryRun(FlowType type) {
    return database.read(view -> table.decide(view, type));
  }

  @Override
  public Registration register(FlowType type) {
    var outcome = database.write(tx -> register(tx, type));
    outcomes.accept(outcome);
    return outcome;
  }

  private Registration register(Transaction tx, FlowType type) {
    var outcome = table.decide(tx, type);
    if (outcome.isWritten()) {
      FlowTypeTable.put(tx, type);
      var subject = "flow type " + type.name() + " " + type.digest();
      AuditTable.add(
          tx, clock.instant(), new AuditTable.Entry("register_flow_type", subject, "", ""));
    }
    return outcome;
  }
}
