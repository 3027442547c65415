package dev.inorder.test;

import static java.util.Objects.requireNonNullElseGet;
import static java.util.stream.Collectors.joining;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Transactions;
import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.TraceParent;
import dev.inorder.spring.internal.Handlers;
import dev.inorder.test.EventLog.StoredEvent;
import dev.inorder.types.FlowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Shows what the application has appended, and hands events to its handlers. Inject it into a test
 * that has {@link AutoConfigureInorder}.
 *
 * <pre>{@code
 * inorder.deliver("order:42", "order.placed", new OrderPlaced(total));
 * assertThat(inorder.appended()).extracting(ReceivedEvent::kind).containsExactly("payment.charged");
 * }</pre>
 *
 * <p>Handlers run on the calling thread. What they throw is thrown as it is, even if checked.
 */
public final class InorderTester {
  private static final int FOLLOW_UP_LIMIT = 1_000;
  private static final String OWN_EVENTS = "inorder.embedded.own-events";

  private final KnownTypes types;
  private final MemoryOutbox outbox;
  private final Handlers handlers;
  private final HandlerRuns runs;
  private final boolean hasOwnEvents;
  private final Map<Flow, Long> deliveredSeqs = new ConcurrentHashMap<>();
  private final Map<Task, Integer> failures = new ConcurrentHashMap<>();
  private final Set<Task> handled = ConcurrentHashMap.newKeySet();

  private record Flow(String source, String id) {}

  /** An appended event, for one subscription. */
  private record Task(String subscription, StoredEvent event) {}

  InorderTester(KnownTypes types, MemoryOutbox outbox, Handlers handlers, Environment environment) {
    this.hasOwnEvents = Binder.get(environment).bind(OWN_EVENTS, Boolean.class).orElse(true);
    this.types = types;
    this.outbox = outbox;
    this.handlers = handlers;
    this.runs = new HandlerRuns(handlers, outbox.log());
  }

  /** This test's committed events in commit order, and then those of the current transaction. */
  public List<ReceivedEvent> appended() {
    return outbox.log().visible().stream().map(each -> each.received(outbox.source(), 1)).toList();
  }

  /** Like {@link #appended()}, for one flow. */
  public List<ReceivedEvent> appended(String flowId) {
    return appended().stream().filter(event -> event.flowId().equals(flowId)).toList();
  }

  /** Reads an event's payload with the application's mapper, as a handler's parameter is read. */
  public <T> T payload(ReceivedEvent event, Class<T> type) {
    try {
      return type.cast(
          type == String.class ? event.payload() : handlers.read(event.payload(), type));
    } catch (Exception e) {
      throw new IllegalArgumentException(
          "Cannot read the payload of %s as %s: %s"
              .formatted(event.kind(), type.getName(), e.getMessage()),
          e);
    }
  }

  /** Short for {@link #deliver(Delivery)} with {@link Delivery#of}. */
  public void deliver(String flowId, String kind, Object payload) {
    deliver(Delivery.of(flowId, kind, payload));
  }

  /**
   * Hands an event from another service to every subscription that covers its kind, and returns
   * when it is handled. If a handler fails, its writes and appends roll back, the other
   * subscriptions still get the event, and the first exception is thrown.
   *
   * @throws IllegalArgumentException if no handler covers the kind, or the event is malformed, or
   *     its flow type is known and has no such event or refuses the payload
   */
  public void deliver(Delivery delivery) {
    var flow =
        new Flow(requireNonNullElseGet(delivery.source, () -> source(delivery)), delivery.flowId);
    var event = checked(delivery, deliveredSeqs.getOrDefault(flow, 0L) + 1);
    var subscriptions = handlers.subscriptionsOf(delivery.kind);
    if (subscriptions.isEmpty()) {
      throw new IllegalArgumentException(
          "No @InorderHandler method covers %s; the subscriptions have the kinds %s. A slice such as @DataJpaTest finds a handler only if the test @Imports its class"
              .formatted(delivery.kind, handlers.kinds()));
    }
    var received = received(delivery, flow, event);
    List<Throwable> errors = new ArrayList<>();
    for (var subscription : subscriptions) {
      Optional.ofNullable(runs.run(subscription, received)).ifPresent(errors::add);
    }
    throwFirst(errors);
    deliveredSeqs.put(flow, event.seq());
  }

  private String source(Delivery delivery) {
    var required = handlers.requiredSources(delivery.kind);
    return required.size() == 1 ? required.iterator().next() : "upstream";
  }

  private Event checked(Delivery delivery, long seq) {
    var kind = new Kind(delivery.kind);
    var payload =
        Data.of(delivery.payload instanceof String json ? json : handlers.write(delivery.payload));
    kind.type()
        .flatMap(types::ofDelivery)
        .ifPresent(type -> validate(type, kind, delivery.schema, payload));
    var id =
        delivery.eventId == null
            ? EventId.timeOrdered(Instant.now())
            : new EventId(delivery.eventId);
    return new Event(id, new FlowId(delivery.flowId), seq, kind, delivery.schema, payload);
  }

  private static void validate(FlowType type, Kind kind, int schema, Data payload) {
    if (!kind.isErasure() && !type.shape().knows(kind)) {
      throw new IllegalArgumentException(
          "Flow type %s has no event %s, only %s"
              .formatted(type.name(), kind, type.shape().kinds()));
    }
    var faults = type.validate(kind, schema, payload).faults();
    if (!faults.isEmpty()) {
      throw new IllegalArgumentException(
          faults.stream()
              .map(fault -> fault.pointer() + " " + fault.detail())
              .collect(joining("; ", "The event " + kind + " is invalid: ", "")));
    }
  }

  private static ReceivedEvent received(Delivery delivery, Flow flow, Event event) {
    return new ReceivedEvent(
        flow.source(),
        flow.id(),
        event.seq(),
        event.eventId().value(),
        delivery.kind,
        delivery.schema,
        event.data().text(),
        Instant.now(),
        delivery.traceparent == null ? null : new TraceParent(delivery.traceparent).value(),
        1);
  }

  /**
   * Hands the application's own events to its own handlers, and then what those append, until none
   * is left. Events that no handler covers are passed over, and so are all if {@code
   * inorder.embedded.own-events} is false. If a handler fails, its flow waits in that subscription,
   * the others continue, and the first exception is thrown at the end. The next call retries the
   * failed event.
   *
   * @throws IllegalStateException if the handlers append more than 1,000 events meanwhile
   */
  public void deliverAppended() {
    int limit = outbox.log().visible().size() + FOLLOW_UP_LIMIT;
    List<Throwable> errors = new ArrayList<>();
    Set<List<String>> stalled = new HashSet<>();
    for (var tasks = waiting(stalled); !tasks.isEmpty(); tasks = waiting(stalled)) {
      if (outbox.log().visible().size() > limit) {
        throw new IllegalStateException(
            "The handlers have appended more than %d events, and do not stop; the next is %s"
                .formatted(FOLLOW_UP_LIMIT, tasks.getFirst().event().event().kind()));
      }
      for (var task : tasks) {
        if (!stalled.contains(queueOf(task)) && !handle(task, errors)) {
          stalled.add(queueOf(task));
        }
      }
    }
    throwFirst(errors);
  }

  private List<Task> waiting(Set<List<String>> stalled) {
    return outbox.log().visible().stream()
        .flatMap(event ->
            handlers.subscriptionsOf(event.event().kind().value()).stream()
                .filter(subscription -> hasOwnEvents)
                .map(subscription -> new Task(subscription, event)))
        .filter(task -> !handled.contains(task) && !stalled.contains(queueOf(task)))
        .toList();
  }

  private static List<String> queueOf(Task task) {
    return List.of(task.subscription(), task.event().flowId());
  }

  private boolean handle(Task task, List<Throwable> errors) {
    var event = task.event().received(outbox.source(), failures.getOrDefault(task, 0) + 1);
    var error = runs.run(task.subscription(), event);
    if (error == null) {
      handled.add(task);
    } else {
      failures.merge(task, 1, Integer::sum);
      errors.add(error);
    }
    return error == null;
  }

  /** Short for {@link #appendTimeout} and then {@link #deliverAppended}. */
  public void fireTimeout(String flowId) {
    appendTimeout(flowId);
    deliverAppended();
  }

  /**
   * Appends the event of the timeout of a flow's state, as if its time had passed. No handler gets
   * it yet, so a reply can overtake it.
   *
   * @throws IllegalStateException if the flow has no timeout running
   */
  public void appendTimeout(String flowId) {
    try {
      // Joining the test's transaction would mark it rollback-only after a refusal.
      if (TransactionSynchronizationManager.isActualTransactionActive()) {
        outbox.fireTimeout(flowId);
      } else {
        handlers.run(connection -> outbox.fireTimeout(flowId));
      }
    } catch (Exception e) {
      throwFirst(List.of(e));
    }
  }

  /** Forgets all events. This happens before each test. */
  void reset() {
    outbox.log().clear();
    deliveredSeqs.clear();
    failures.clear();
    handled.clear();
  }

  @SuppressWarnings("unchecked")
  private static <E extends Throwable> void throwFirst(List<Throwable> errors) throws E {
    if (!errors.isEmpty()) {
      errors.stream().distinct().skip(1).forEach(errors.getFirst()::addSuppressed);
      throw (E) errors.getFirst();
    }
  }

  /**
   * Runs a handler in a transaction of its own. Inside the test's transaction it uses a savepoint
   * instead, so that the handler sees the test's rows.
   */
  record HandlerRuns(Handlers handlers, EventLog log) {
    /** Returns what the handler or its commit threw, after the rollback; null if it succeeded. */
    @Nullable Throwable run(String subscription, ReceivedEvent event) {
      var failure = new AtomicReference<@Nullable Throwable>();
      Transactions.Work work =
          TransactionSynchronizationManager.isActualTransactionActive()
              ? connection -> failure.set(runNested(subscription, connection, event))
              : connection -> handlers.handle(subscription, connection, event);
      try {
        handlers.around(
            event,
            () -> {
              handlers.run(work);
              return true;
            });
        return failure.get();
      } catch (Exception | Error e) {
        return e;
      }
    }

    /** Spring's own nested transactions do not work with Hibernate. */
    private @Nullable Throwable runNested(
        String subscription, Connection connection, ReceivedEvent event) throws SQLException {
      handlers.flush();
      var rows = connection.setSavepoint();
      var events = log.savepoint();
      var marked = holders().stream().filter(ConnectionHolder::isRollbackOnly).toList();
      marked.forEach(ConnectionHolder::resetRollbackOnly);
      try {
        handlers.handle(subscription, connection, event);
        // Hibernate's rollback-only mark cannot be reset, so an earlier failure would hide this
        // one.
        if (log.savepoint().failures() > events.failures()) {
          throw new UnexpectedRollbackException(
              "The handler returned normally, but one of its appends failed; did it catch an exception?");
        }
        return null;
      } catch (Exception | Error e) {
        connection.rollback(rows);
        log.rollBackTo(events);
        holders().forEach(ConnectionHolder::resetRollbackOnly);
        return e;
      } finally {
        marked.forEach(ConnectionHolder::setRollbackOnly);
      }
    }

    private static List<ConnectionHolder> holders() {
      return TransactionSynchronizationManager.getResourceMap().values().stream()
          .filter(ConnectionHolder.class::isInstance)
          .map(ConnectionHolder.class::cast)
          .toList();
    }
  }
}
