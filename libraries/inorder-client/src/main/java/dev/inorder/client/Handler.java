package dev.inorder.client;

import java.sql.Connection;

/**
 * Your code for the events of a subscription. With a concurrency above 1 it must be thread-safe.
 */
@FunctionalInterface
public interface Handler {
  /** In place of a payload version, states that the handler reads all, also future ones. */
  int ANY_SCHEMA = -1;

  /**
   * Handles one event. Writes on the connection take effect exactly once. Anything else that the
   * method does may be repeated, because its transaction can fail afterwards; see {@link
   * Worker.Builder#external}.
   *
   * @param connection the transaction that took the event; {@code close} is ignored, and {@code
   *     commit} and {@code rollback} throw, but savepoints work; the database refuses a commit that
   *     is sent in another way
   * @param event the next event of its flow
   * @throws Exception to have the event retried with backoff; its flow waits meanwhile
   */
  void handle(Connection connection, ReceivedEvent event) throws Exception;
}
