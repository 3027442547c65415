package dev.inorder.spring;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import dev.inorder.client.AroundTransaction;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Transactions;
import dev.inorder.spring.internal.Handlers;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/** Calls handlers for the test kit. It looks for them only when it is first used. */
final class DirectHandlers implements Handlers {
  private final SpringTransactions transactions;
  private final Traces traces;
  private final ObjectProvider<AroundTransaction> around;
  private final SingletonSupplier<Map<String, Subscription>> subscriptions;
  private final SingletonSupplier<PayloadMapper> mapper;

  DirectHandlers(
      ConfigurableListableBeanFactory beans, SpringTransactions transactions, Traces traces) {
    this.transactions = transactions;
    this.traces = traces;
    this.around = beans.getBeanProvider(AroundTransaction.class);
    this.subscriptions =
        SingletonSupplier.of(() -> new HandlerScanner(beans, transactions).scanAll());
    this.mapper = SingletonSupplier.of(() -> PayloadMapper.of(beans));
  }

  @Override
  public Map<String, List<String>> kinds() {
    Map<String, List<String>> kinds = new TreeMap<>();
    subscriptions.obtain().forEach((name, subscription) -> kinds.put(name, subscription.kinds()));
    return kinds;
  }

  @Override
  public List<String> subscriptionsOf(String kind) {
    return subscriptions.obtain().entrySet().stream()
        .filter(each -> each.getValue().covers(kind))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public Set<String> requiredSources(String kind) {
    return subscriptions.obtain().values().stream()
        .flatMap(subscription -> subscription.requiredSources(kind).stream())
        .collect(toSet());
  }

  @Override
  public void run(Transactions.Work work) throws Exception {
    transactions.run(work);
  }

  @Override
  public void around(ReceivedEvent event, Callable<?> transaction) throws Exception {
    around.getIfAvailable(() -> (_, own) -> own.call()).run(event, transaction);
  }

  @Override
  public void flush() {
    transactions.flush();
  }

  @Override
  public void handle(String subscription, Connection connection, ReceivedEvent event)
      throws Exception {
    var methods = requireNonNull(subscriptions.obtain().get(subscription));
    new TracedHandler(subscription, transactions.isolate(methods), traces)
        .handle(connection, event);
  }

  @Override
  public String write(Object payload) {
    return mapper.obtain().write(payload);
  }

  @Override
  public Object read(String json, Class<?> type) throws Exception {
    return mapper.obtain().discreetReader(type).read(json);
  }
}
