package dev.inorder.client;

import static java.util.Objects.requireNonNull;

import dev.inorder.client.internal.InvalidPayloads;
import dev.inorder.event.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Handles the events of a subscription in your own PostgreSQL transactions, in order within each
 * flow. Any number of workers, in any number of processes, may share a subscription.
 *
 * <pre>{@code
 * Worker worker = Worker.builder(dataSource, "stock", (connection, event) -> reserve(connection, event)).start();
 * }</pre>
 *
 * <p>One transaction takes an event, calls the handler, and marks the event as handled by
 * committing. If the handler throws or exceeds its time limit, the transaction rolls back, and the
 * event's flow is retried with backoff. While the database or the subscription is missing, the
 * worker logs that once and keeps trying.
 *
 * <p>The worker's threads keep the JVM alive until {@link #close}.
 */
public final class Worker implements AutoCloseable {
  private final WorkerLoop.Shared shared;
  private final String subscription;
  private final WorkerThreads threads;

  private Worker(Builder builder) {
    subscription = builder.subscription;
    shared =
        new WorkerLoop.Shared(
            builder.transactions,
            new Inbox(builder.schema, builder.subscription),
            builder.declaration(),
            new KindCheck(builder.schema, builder.subscription, builder.kinds),
            checked(builder.handler, builder.payloadSchemas),
            Optional.ofNullable(builder.around),
            builder.batchLimit(),
            new BatchPolicy(),
            builder.log(),
            builder.pollInterval,
            new Wakeup(),
            new Shutdown(builder.shutdownTimeout));
    threads = new WorkerThreads(shared, subscription, builder.stuckAfter, builder.timeLimit);
  }

  private static Handler checked(Handler handler, PayloadSchemas schemas) {
    return (connection, event) -> {
      var refusal = schemas.refusal(event);
      if (refusal.isPresent()) {
        throw new IllegalStateException(refusal.get());
      }
      try {
        handler.handle(connection, event);
      } catch (Exception e) {
        throw InvalidPayloads.withoutValues(e);
      }
    };
  }

  /** Prepares a worker that borrows a connection for each transaction, so pass a pool. */
  public static Builder builder(DataSource dataSource, String subscription, Handler handler) {
    return builder(
        new JdbcTransactions(requireNonNull(dataSource, "dataSource")), subscription, handler);
  }

  /** Prepares a worker whose transactions a framework manages. */
  public static Builder builder(Transactions transactions, String subscription, Handler handler) {
    return new Builder(transactions, subscription, handler);
  }

  /**
   * Why events cannot be taken at present, which batch is stuck, or which kind never arrives;
   * otherwise empty. A failing event is no outage.
   */
  public Optional<Throwable> outage() {
    return shared.log().outage().or(threads::findStuck).or(shared.kindCheck()::fault);
  }

  /**
   * Has an idle thread look for events now instead of at its next poll, and returns at once. {@link
   * Notifications} calls it.
   */
  public void wake() {
    shared.wakeup().signal();
  }

  String subscription() {
    return subscription;
  }

  /** Starts the shutdown timeout and no further batch, and returns at once. */
  public void stop() {
    shared.shutdown().begin();
    shared.wakeup().close();
  }

  /**
   * Stops, and waits for the running batches to commit. One that cannot finish within the shutdown
   * timeout is rolled back and logged, and its thread is interrupted. A handler that wants to end
   * its own worker calls {@link #stop}.
   */
  @Override
  public void close() {
    stop();
    threads.awaitEnd();
  }

  /** Where a subscription starts when it is created, or a kind when it is added. */
  public enum From {
    /** With all events that the consumer has applied and not deleted. */
    BEGINNING,
    /** With the next event that the consumer applies. */
    NOW,
    /**
     * With the stored events if all were applied in the last hour and, for a new subscription, no
     * other one has handled them. Otherwise the declaration is refused.
     */
    UNSTATED
  }

  /** Observes a worker, for metrics. It is called on the worker's threads, outside transactions. */
  public interface Listener {
    /** A batch has committed, after running for the given time. */
    default void handled(List<ReceivedEvent> events, Duration duration) {}

    /** An event has failed, and will be retried with backoff. */
    default void failed(ReceivedEvent event, Throwable error) {}

    /** A batch was rolled back without blaming an event, for example after a deadlock. */
    default void retrying(Throwable error) {}
  }

  /** The settings of a worker. A value out of range throws {@link IllegalArgumentException}. */
  public static final class Builder {
    private static final Pattern SUBSCRIPTION = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    private static final int THREADS = 256;
    private static final Duration LONGEST = Duration.ofHours(1);

    private final Transactions transactions;
    private final String subscription;
    private final Handler handler;
    private SchemaName schema = new SchemaName("inbox");
    private List<String> kinds = List.of();
    private From from = From.UNSTATED;
    private String formerly = "";
    private boolean subscribes;
    private boolean removesUnusedKinds;
    private boolean isExternal;
    private PayloadSchemas payloadSchemas = PayloadSchemas.FIRST;
    private int concurrency = 1;
    private int batchSize = 1;
    private @Nullable AroundTransaction around;
    private Duration timeLimit = Duration.ofMinutes(1);
    private Duration pollInterval = Duration.ofMillis(100);
    private Duration shutdownTimeout = Duration.ofSeconds(20);
    private Duration stuckAfter = Duration.ofSeconds(20);
    private Listener listener = new Listener() {};
    private System.Logger logger = WorkerLog.DEFAULT;

    private Builder(Transactions transactions, String subscription, Handler handler) {
      if (!SUBSCRIPTION.matcher(subscription).matches()) {
        throw new IllegalArgumentException(
            "The subscription name \"%s\" must have 1 to 64 letters, digits, _ or -"
                .formatted(subscription));
      }
      this.transactions = requireNonNull(transactions, "transactions");
      this.subscription = subscription;
      this.handler = requireNonNull(handler, "handler");
    }

    /** The consumer's schema, case-sensitive and not quoted. Default: {@code inbox}. */
    public Builder schema(String name) {
      schema = new SchemaName(name);
      return this;
    }

    /**
     * Makes the worker create its subscription with these kinds, or add them to one that was
     * created this way. By itself it never removes a kind, and does nothing unless the role may
     * execute the consumer's function {@code subscribe}. Default: the subscription is defined at
     * the consumer.
     */
    public Builder subscribe(List<String> kinds, From from) {
      this.subscribes = true;
      this.from = requireNonNull(from, "from");
      return expect(kinds);
    }

    /** Subscribes with the start {@link From#UNSTATED}. */
    public Builder subscribe(List<String> kinds) {
      return subscribe(kinds, From.UNSTATED);
    }

    /**
     * States the handler's kinds without subscribing. It is an {@linkplain Worker#outage outage} if
     * the subscription lacks one, or if one is a misspelling of a registered kind.
     */
    public Builder expect(List<String> kinds) {
      this.kinds = List.copyOf(kinds);
      return this;
    }

    /**
     * States the name that the subscription had before. If {@link #subscribe} creates the
     * subscription while one of that name exists, it takes over its progress.
     */
    public Builder formerly(String name) {
      this.formerly = requireNonNull(name, "name");
      return this;
    }

    /**
     * States that the handler needs no kinds but those of {@link #subscribe}. The worker renews
     * them every minute, and the subscription loses a kind that only such workers have declared,
     * once none of them has renewed it for 5 minutes. Waiting events of that kind that fail are
     * then recorded as missed.
     */
    public Builder removeUnusedKinds() {
      removesUnusedKinds = true;
      return this;
    }

    /**
     * Declares the kinds of {@link #subscribe} now, without starting a worker. With {@link
     * From#NOW}, call it before you append. A started worker declares them too, and keeps trying.
     *
     * @throws Exception if the database fails, or refuses them
     */
    public void declare() throws Exception {
      declaration().runIfDue(transactions, log());
    }

    private Declaration declaration() {
      var start = new StringJoiner(",");
      if (!formerly.isEmpty()) {
        start.add("formerly:" + formerly);
      }
      if (from != From.UNSTATED) {
        start.add(from.name().toLowerCase(Locale.ROOT));
      }
      var declaration =
          new Declaration(schema, subscription, subscribes ? kinds : List.of(), start.toString());
      return removesUnusedKinds ? declaration.renewed() : declaration;
    }

    private WorkerLog log() {
      return new WorkerLog(subscription, listener, logger);
    }

    /**
     * States which versions of a kind's payload the handler reads, or {@link Handler#ANY_SCHEMA}.
     * The kind {@code *} stands for those that no other call names. An event of another version
     * fails, and its flow waits. Default: version 1.
     */
    public Builder payloadSchemas(String kind, int... versions) {
      payloadSchemas = payloadSchemas.with(kind, versions);
      return this;
    }

    /** Threads, each with a connection while it runs a batch: 1 to 256. Default: 1. */
    public Builder concurrency(int threads) {
      concurrency = Ranges.require("concurrency", threads, 1, THREADS);
      return this;
    }

    /**
     * The limit of events in one transaction: 1 to 1,000. Default: 1. Raise it only for a handler
     * that does nothing but write in its transaction, because one event's failure repeats the
     * others of its batch. Batches grow while the handler needs less than 100 ms for them.
     */
    public Builder batchSize(int events) {
      batchSize = Ranges.require("batch size", events, 1, Limits.BATCH_EVENTS);
      return this;
    }

    /**
     * States that the handler calls something outside its transaction. Each transaction then has
     * one event, whatever the batch size, so that a failure repeats no earlier event's call. Send
     * {@link ReceivedEvent#idempotencyKey} with each call, because the failed event's own is
     * repeated.
     */
    public Builder external() {
      isExternal = true;
      return this;
    }

    private int batchLimit() {
      return isExternal || around != null ? 1 : batchSize;
    }

    /** Sets the hook around each event's transaction, which then has one event. */
    public Builder around(AroundTransaction hook) {
      around = requireNonNull(hook, "hook");
      return this;
    }

    /**
     * How long the handler may take for an event: 1 ms to 1 day. Then its connection is closed, its
     * thread is interrupted and replaced, and the event fails. Default: 1 minute.
     */
    public Builder timeLimit(Duration limit) {
      timeLimit = Ranges.require("time limit", limit, Duration.ofMillis(1), Duration.ofDays(1));
      return this;
    }

    /** The longest wait between two polls while idle: 1 ms to 1 hour. Default: 100 ms. */
    public Builder pollInterval(Duration interval) {
      pollInterval = Ranges.require("poll interval", interval, Duration.ofMillis(1), LONGEST);
      return this;
    }

    /** How long {@link Worker#close} waits for running batches: up to 1 hour. Default: 20 s. */
    public Builder shutdownTimeout(Duration timeout) {
      shutdownTimeout = Ranges.require("shutdown timeout", timeout, Duration.ZERO, LONGEST);
      return this;
    }

    /**
     * How long a batch may run before it is logged and counts as an {@link Worker#outage}: 1 ms to
     * 1 hour. Default: 20 s.
     */
    public Builder stuckAfter(Duration time) {
      stuckAfter = Ranges.require("stuck-after time", time, Duration.ofMillis(1), LONGEST);
      return this;
    }

    /** Where the worker logs. Default: the system logger that is named after {@link Worker}. */
    public Builder logger(System.Logger logger) {
      this.logger = requireNonNull(logger, "logger");
      return this;
    }

    /** Sets the listener. Failures are logged with or without one. */
    public Builder listener(Listener listener) {
      this.listener = requireNonNull(listener, "listener");
      return this;
    }

    /** Starts a worker. It does not wait for the database. */
    public Worker start() {
      var worker = new Worker(this);
      worker.threads.start(concurrency);
      return worker;
    }
  }
}
