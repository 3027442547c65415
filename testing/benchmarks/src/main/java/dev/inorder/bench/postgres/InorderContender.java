package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.harness.Usage;
import dev.inorder.launcher.client.Service;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/** Replicas of the three services on shared databases. Callers are spread over the producers. */
final class InorderContender implements Contender {
  private final Databases databases;
  private final List<Stand> replicas = new ArrayList<>();
  private final FlowIds ids = FlowIds.ordered("m");

  InorderContender(Path checkout, Databases databases, int count) {
    this.databases = databases;
    for (int i = 0; i < count; i++) {
      var stand = Stand.prepare(checkout, databases);
      replicas.add(stand);
      List.of(Service.PRODUCER, Service.CONSUMER, Service.RELAY).forEach(stand::start);
    }
  }

  @Override
  public Databases databases() {
    return databases;
  }

  @Override
  public URI url() {
    return replicas.getFirst().url(Service.PRODUCER);
  }

  @Override
  public void advance(int callers, long flows) {
    var remaining = Clients.times(flows);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      replicas.stream()
          .map(stand -> new Clients(stand.url(Service.PRODUCER), callers / replicas.size(), ids))
          .map(clients -> executor.submit(() -> clients.advanceWhile(remaining)))
          .toList()
          .forEach(Clients::result);
    }
  }

  @Override
  public List<Long> pids() {
    return replicas.stream().flatMap(stand -> stand.pids().stream()).toList();
  }

  /** Of the first replica. */
  Usage usage(Service service) {
    return replicas.getFirst().usage(service);
  }

  @Override
  public void close() {
    replicas.forEach(Stand::close);
  }
}
