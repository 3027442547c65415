package dev.inorder.spring;

import static java.util.Objects.requireNonNullElseGet;

import dev.inorder.client.AppendRefusedException;
import dev.inorder.client.EraseRefusedException;
import dev.inorder.client.Erasure;
import dev.inorder.client.FlowState;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.client.RecordedEvent;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Appends events in the current Spring transaction, JDBC or JPA, so that they commit or roll back
 * with it.
 *
 * <pre>
 * &#64;Transactional
 * public void place(Order order) {
 *   orders.save(order);
 *   outbox.append("order:" + order.id(), "order.placed", new OrderPlaced(order.total()));
 * }
 * </pre>
 *
 * <p>An event records the current trace, unless it has a {@code traceparent} of its own.
 *
 * <p>If an append fails, the transaction cannot commit, even if the exception is caught. To append
 * for an application event, use {@code @EventListener}. A {@code BEFORE_COMMIT} listener is
 * refused, because Spring may drop its call.
 */
public class InorderOutbox {
  private static final SQLExceptionTranslator TRANSLATOR = new SQLExceptionSubclassTranslator();

  private final Outbox outbox;
  private final SpringTransactions transactions;
  private final PayloadMapper mapper;
  private final Metrics metrics;
  private final Traces traces;

  InorderOutbox(
      Outbox outbox,
      SpringTransactions transactions,
      PayloadMapper mapper,
      Metrics metrics,
      Traces traces) {
    this.outbox = outbox;
    this.transactions = transactions;
    this.mapper = mapper;
    this.metrics = metrics;
    this.traces = traces;
  }

  /**
   * Appends an event to the end of a flow.
   *
   * @param flowId such as {@code order:42}
   * @param kind such as {@code order.placed}
   * @param payload anything that the application's mapper writes as a JSON object; a {@code String}
   *     is taken as JSON text
   * @return the event's seq in its flow
   * @throws EventRefusedException if the event is invalid or does not fit its flow
   * @throws IllegalTransactionStateException outside a transaction of the application's primary
   *     transaction manager
   */
  public long append(String flowId, String kind, Object payload) {
    return inTransaction(() -> event(flowId, kind, payload));
  }

  /**
   * Like {@link #append(String, String, Object)}, with options: {@code append(event(id, kind,
   * payload).withExpectedSeq(0))}.
   */
  public long append(NewEvent event) {
    return inTransaction(() -> event);
  }

  /**
   * Erases a flow if the transaction commits: its payloads are then deleted at every service, and
   * it takes no further event. Erasing a flow again changes nothing.
   *
   * @param flowId such as {@code order:42}
   * @param actor who asks, for the audit log
   * @param reason why, for the audit log; without personal data
   * @return the seq of the erasure, which is the flow's last event
   * @throws FlowNotErasedException if the request is invalid, or the flow is unknown or has no type
   * @throws IllegalTransactionStateException outside a transaction of the application's primary
   *     transaction manager
   */
  public long erase(String flowId, String actor, String reason) {
    return eraseInTransaction(() -> Erasure.of(flowId, actor, reason));
  }

  /**
   * Like {@link #erase(String, String, String)}, with options: {@code erase(Erasure.of(id, actor,
   * reason).asDryRun())}.
   */
  public long erase(Erasure erasure) {
    return eraseInTransaction(() -> erasure);
  }

  /**
   * Reads a flow's seq, state and legal next events, in the current transaction if there is one.
   *
   * @param type the flow's type, which gives a flow without events its state
   */
  public FlowState readFlow(String flowId, String type) {
    return read(connection -> outbox.readFlow(connection, flowId, type));
  }

  /**
   * Reads all of a flow's stored events after a seq, in the current transaction if there is one.
   */
  public List<RecordedEvent> readEvents(String flowId, long afterSeq) {
    return read(connection -> outbox.readEvents(connection, flowId, afterSeq));
  }

  private <T> T read(SpringTransactions.Read<T> read) {
    try {
      return transactions.read(read);
    } catch (SQLException e) {
      throw translate("Inorder read", e);
    }
  }

  /** Converts a payload to JSON, and appends nothing. */
  public NewEvent event(String flowId, String kind, Object payload) {
    return NewEvent.of(flowId, kind, payload instanceof String json ? json : mapper.write(payload));
  }

  private long inTransaction(Supplier<NewEvent> event) {
    var result = "error";
    try {
      long seq =
          transactions.append(
              "append", connection -> outbox.append(connection, traced(event.get())));
      result = "appended";
      return seq;
    } catch (AppendRefusedException e) {
      result = e.reason().name().toLowerCase(Locale.ROOT);
      throw new EventRefusedException(e);
    } catch (SQLException e) {
      throw translate("Inorder append", e);
    } finally {
      metrics.appended(result);
    }
  }

  private NewEvent traced(NewEvent event) {
    return event.traceparent() == null ? event.withTraceparent(traces.current()) : event;
  }

  private long eraseInTransaction(Supplier<Erasure> erasure) {
    try {
      return transactions.append("erase", connection -> outbox.erase(connection, erasure.get()));
    } catch (EraseRefusedException e) {
      throw new FlowNotErasedException(e);
    } catch (SQLException e) {
      throw translate("Inorder erase", e);
    }
  }

  private static DataAccessException translate(String task, SQLException error) {
    // Spring would replace the message of these, and with it the remedy, by "bad SQL grammar".
    if (String.valueOf(error.getSQLState()).matches("(3F|42)...")) {
      return new InvalidDataAccessResourceUsageException(error.getMessage(), error);
    }
    return requireNonNullElseGet(
        TRANSLATOR.translate(task, null, error),
        () -> new UncategorizedSQLException(task, null, error));
  }
}
