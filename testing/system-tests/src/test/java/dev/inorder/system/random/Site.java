package dev.inorder.system.random;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.MixedStack;
import java.util.HashMap;
import java.util.Map;

/** A producer with its relay, and one of the consumer's replicas. */
final class Site implements AutoCloseable {
  private final Database database;
  private final Stack stack;
  private final Map<String, String> settings;

  /** Prepares the processes. The relay delivers to the balancer, and so to any replica. */
  Site(
      Surroundings surroundings,
      Database database,
      Database consumerDb,
      String balancer,
      Service... processes) {
    this.database = database;
    this.stack =
        new MixedStack(
            surroundings,
            (service, line) ->
                System.out.printf("%s %s | %s%n", database.name(), service.word(), line),
            processes);
    this.settings =
        Map.of(
            "PRODUCER_DB",
            database.serviceUrl(),
            "PRODUCER_LEASE_MS",
            "4000",
            "PRODUCER_RETENTION",
            Stage.RETENTION,
            "CONSUMER_RETENTION",
            Stage.RETENTION,
            "CONSUMER_DB",
            consumerDb.serviceUrl(),
            "RELAY_CONSUMER_URL",
            balancer);
  }

  /** The producer's. */
  Database database() {
    return database;
  }

  /** Does not wait for the service; {@link #client} does. */
  void start(Service service) {
    stack.start(service, settings);
  }

  /** Starts a service with further settings, which its next start no longer has. */
  void start(Service service, Map<String, String> more) {
    var all = new HashMap<>(settings);
    all.putAll(more);
    stack.start(service, all);
  }

  void kill(Service service) {
    stack.kill(service);
  }

  Client client(Service service) {
    return stack.client(service);
  }

  @Override
  public void close() {
    stack.close();
  }

  @Override
  public String toString() {
    return database.name();
  }
}
