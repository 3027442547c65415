package dev.inorder.spring.internal;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Transactions;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** The application's handlers and mapper, for the test kit to call without a worker. */
public interface Handlers {
  /** The kinds of each subscription. */
  Map<String, List<String>> kinds();

  /** The subscriptions that have a method for a kind. */
  List<String> subscriptionsOf(String kind);

  /** The sources that are named by subscriptions that do not handle a kind from every source. */
  Set<String> requiredSources(String kind);

  /** Runs work in the current transaction of the primary manager, or else in a new one. */
  void run(Transactions.Work work) throws Exception;

  /** Calls an event's transaction inside the application's hook, if it has one. */
  void around(ReceivedEvent event, Callable<?> transaction) throws Exception;

  /** Flushes and clears the current transaction's JPA context, if it has one. */
  void flush();

  /** Handles an event as a worker does, in the current transaction. */
  void handle(String subscription, Connection connection, ReceivedEvent event) throws Exception;

  /** Converts a payload to JSON. */
  String write(Object payload);

  /** Converts JSON to a payload. */
  Object read(String json, Class<?> type) throws Exception;
}
