package dev.inorder.flowtypes;

import dev.inorder.event.Kind;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.Transaction.RowsLocked;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.Registration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The flow types in one database. */
public final class SqlFlowTypes implements FlowTypes {
  private static final String REGISTER = "register_flow_type";

  private final FlowTypeTable table = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;
  private final Consumer<Registration> outcomes;
  private final LateSchemas late;

  /** What becomes of a schema that comes too late for events that are already stored. */
  public enum LateSchemas {
    /** For the producer, whose committed events must stay valid. */
    REFUSE("outbox"),

    /**
     * For the consumer, which may have applied the kind's first events before the definition came.
     */
    OMIT("inbox");

    private final String ledger;

    LateSchemas(String ledger) {
      this.ledger = ledger;
    }
  }

  /**
   * Creates the store.
   *
   * @param outcomes told of each registration after its commit
   */
  public SqlFlowTypes(
      Database database, LateSchemas late, InstantSource clock, Consumer<Registration> outcomes) {
    this.database = database;
    this.late = late;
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
    return database.read(view -> plan(view, type).outcome);
  }

  @Override
  public Registration register(FlowType type) {
    try {
      var outcome = registerChecked(type);
      outcomes.accept(outcome);
      return outcome;
    } catch (RowsLocked e) {
      throw new StorageUnavailable(
          "flow type %s cannot change while an open transaction has appended the first event of one of its kinds; retry when that has ended"
              .formatted(type.name()),
          e);
    }
  }

  /** Stored events are searched before the transaction, so that writers do not wait for it. */
  private Registration registerChecked(FlowType type) {
    var violation =
        find(type.name())
            .filter(stored ->
                !type.changedSchemasSince(stored).isEmpty()
                    && database.read(view -> FlowTypeTable.isUsed(view, type))
                    && dryRun(type).isWritten())
            .flatMap(stored -> new SqlSchemaViolations(database, late.ledger).first(stored, type));
    if (violation.isEmpty()) {
      return database.writeReadCommitted(tx -> register(tx, type));
    }
    var found = violation.get();
    if (late == LateSchemas.REFUSE) {
      return new Registration(
          Registration.Result.INCOMPATIBLE,
          "flow type %s: %s; allow that value too, or add a new version"
              .formatted(type.name(), found.detail()));
    }
    var outcome =
        registerChecked(
            type.withSchemaOf(find(type.name()).orElseThrow(), found.kind(), found.version()));
    return new Registration(
        outcome.result(),
        outcome.detail() + "; a stored schema is kept, because " + found.detail());
  }

  private Registration register(Transaction tx, FlowType given) {
    var plan = plan(tx, given);
    if (plan.outcome.isWritten()) {
      // Locks only for a change, so that a restart does not wait for an application's transaction.
      FlowTypeTable.lock(tx, given);
      plan = plan(tx, given);
    }
    var type = plan.type;
    var outcome = plan.outcome;
    if (outcome.isWritten()) {
      FlowTypeTable.put(tx, type);
      AuditTable.add(tx, clock.instant(), new AuditTable.Entry(REGISTER, subject(type), "", ""));
    }
    return outcome;
  }

  private static String subject(FlowType type) {
    return "flow type " + type.name() + " " + type.digest();
  }

  private record Plan(FlowType type, Registration outcome) {}

  private Plan plan(Snapshot view, FlowType given) {
    List<Kind> omitted = late == LateSchemas.OMIT ? table.lateSchemas(view, given) : List.of();
    if (omitted.isEmpty()) {
      return new Plan(given, decide(view, given));
    }
    var type = given.withoutSchemas(omitted);
    var outcome = decide(view, type);
    var note =
        "; only the producer enforces the schemas of %s, because such events were already applied without a schema"
            .formatted(omitted);
    return new Plan(type, new Registration(outcome.result(), outcome.detail() + note));
  }

  /**
   * The producer tells a rollback from an edit by the definitions that it has had. A consumer
   * decides on no append, and may have skipped a definition. It fires no timeouts, and follows the
   * producer, whose definitions never say off.
   */
  private Registration decide(Snapshot view, FlowType type) {
    return switch (late) {
      case REFUSE ->
          table.decide(
              view, type, () -> AuditTable.subjects(view, REGISTER).contains(subject(type)));
      case OMIT -> table.decide(view, type.withOtherTimeoutsOff(), () -> true);
    };
  }
}
