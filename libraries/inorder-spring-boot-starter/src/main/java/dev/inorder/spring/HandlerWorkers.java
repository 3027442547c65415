package dev.inorder.spring;

import dev.inorder.client.AroundTransaction;
import dev.inorder.client.Notifications;
import dev.inorder.client.Worker;
import java.text.MessageFormat;
import java.util.Collections;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;

/** One worker per subscription. They start after all other beans, and stop before them. */
final class HandlerWorkers implements SmartInitializingSingleton, SmartLifecycle {
  static final String RUNNING = "running";

  private final HandlerScanner scanner;
  private final SpringTransactions transactions;
  private final InorderProperties properties;
  private final Metrics metrics;
  private final Traces traces;
  private final ObjectProvider<AroundTransaction> around;
  private final Map<String, Worker.Builder> builders = new TreeMap<>();
  private final Set<String> kinds = new TreeSet<>();
  private final Set<String> fromNow = new TreeSet<>();
  private volatile Map<String, Worker> workers = Map.of();
  private volatile boolean isRunning;

  HandlerWorkers(
      HandlerScanner scanner,
      SpringTransactions transactions,
      InorderProperties properties,
      Metrics metrics,
      Traces traces,
      ObjectProvider<AroundTransaction> around) {
    this.around = around;
    this.scanner = scanner;
    this.transactions = transactions;
    this.properties = properties;
    this.metrics = metrics;
    this.traces = traces;
  }

  /** Validates all handlers and settings before any worker starts, also if they are disabled. */
  @Override
  public void afterSingletonsInstantiated() {
    var settings = properties.handlers();
    traces.findBeans();
    var subscriptions = settings.enabled() ? scanner.scanAll() : scanner.scanDeclared();
    subscriptions.values().forEach(subscription -> kinds.addAll(subscription.kinds()));
    subscriptions.forEach((name, subscription) -> builders.put(name, builder(name, subscription)));
    // An instance without workers renews nothing, so the kinds that it declares must not expire.
    if (settings.enabled()) {
      builders.values().forEach(Worker.Builder::removeUnusedKinds);
    }
  }

  private Worker.Builder builder(String name, Subscription subscription) {
    var settings = properties.handlers();
    var handler = new TracedHandler(name, transactions.isolate(subscription), traces);
    var builder =
        Worker.builder(transactions, name, handler)
            .schema(properties.inbox().schema())
            // The subscription selects a method by version.
            .payloadSchemas("*", InorderHandler.ANY_SCHEMA)
            .expect(subscription.kinds())
            .formerly(subscription.formerly())
            .concurrency(settings.concurrency())
            .batchSize(subscription.batchSize().orElse(settings.batchSize()))
            .timeLimit(subscription.timeLimit().orElse(settings.timeLimit()))
            .pollInterval(settings.pollInterval())
            .shutdownTimeout(settings.shutdownTimeout())
            .stuckAfter(settings.stuckAfter())
            .logger(new CommonsLogger(Worker.class))
            .listener(metrics.listener(name));
    around.ifAvailable(builder::around);
    if (settings.declare()) {
      builder.subscribe(subscription.kinds(), subscription.from());
    }
    if (subscription.from() == Worker.From.NOW) {
      fromNow.add(name);
    }
    return subscription.isExternal() ? builder.external() : builder;
  }

  boolean startsNow(String subscription) {
    return fromNow.contains(subscription);
  }

  Set<String> kinds() {
    return kinds;
  }

  /**
   * Without those under {@code inorder.subscriptions}, which the embedded node must create first.
   */
  Map<String, Worker.Builder> declarable() {
    Map<String, Worker.Builder> declarable = new TreeMap<>(builders);
    declarable
        .keySet()
        .removeIf(name ->
            !properties.handlers().declare() || properties.subscriptions().containsKey(name));
    return declarable;
  }

  @Override
  public void start() {
    if (properties.handlers().enabled()) {
      Map<String, Worker> started = new TreeMap<>();
      builders.forEach((name, builder) -> started.put(name, builder.start()));
      workers = Collections.unmodifiableMap(started);
    }
    transactions
        .wakeups()
        .set(
            workers,
            properties.notifications()
                ? Notifications.start(transactions.dataSource(), workers.values())
                : null);
    isRunning = !workers.isEmpty() || properties.notifications();
  }

  @Override
  public void stop() {
    workers.values().forEach(Worker::stop);
    workers.values().forEach(Worker::close);
    workers = Map.of();
    transactions.wakeups().set(workers, null);
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  /** For each running subscription, {@link #RUNNING} or why it cannot take events or is stuck. */
  Map<String, String> states() {
    Map<String, String> states = new TreeMap<>();
    workers.forEach((name, worker) ->
        states.put(name, worker.outage().map(Throwable::toString).orElse(RUNNING)));
    return states;
  }

  /**
   * Logs the way Spring does. The system logger goes through {@code java.util.logging}, which drops
   * everything once the JVM begins to exit.
   */
  static final class CommonsLogger implements System.Logger {
    private final String name;
    private final Log log;

    CommonsLogger(Class<?> owner) {
      this.name = owner.getName();
      this.log = LogFactory.getLog(name);
    }

    @Override
    public String getName() {
      return name;
    }

    @Override
    public boolean isLoggable(Level level) {
      return isWarning(level) ? log.isWarnEnabled() : log.isInfoEnabled();
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable error) {
      if (isWarning(level)) {
        log.warn(message, error);
      } else {
        log.info(message, error);
      }
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {
      var message = values == null ? format : MessageFormat.format(format, values);
      log(level, bundle, message, (Throwable) null);
    }

    private static boolean isWarning(Level level) {
      return level.getSeverity() >= Level.WARNING.getSeverity();
    }
  }
}
