package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Surroundings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The processes of Inorder that run beside a peer's application, with their default settings. */
final class PeerServices implements AutoCloseable {
  private final PeerBuild build;
  private final Stand stand;
  private final List<RunningService> running = new CopyOnWriteArrayList<>();

  PeerServices(PeerBuild build, String peer, Databases databases) {
    this.build = build;
    this.stand =
        Stand.prepare(
            build.checkout(),
            new Databases(
                databases.producer() + "&currentSchema=outbox",
                databases.all().getLast() + "&currentSchema=inbox"));
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::close));
    if (peer.endsWith("-append")) {
      startWithType(Service.PRODUCER); // only to create the schema
      stand.stop(Service.PRODUCER);
    } else if (peer.equals("relay")) {
      startRelayPath();
    } else if (peer.endsWith("node") && !databases.consumers().isEmpty()) {
      startNodes(databases);
    }
  }

  List<Long> pids() {
    return running.stream().map(RunningService::pid).toList();
  }

  private void startRelayPath() {
    startWithType(Service.PRODUCER);
    startWithType(Service.CONSUMER);
    stand.start(Service.RELAY);
    stand.send(Service.CONSUMER, "PUT", "/subscriptions/peers", "{}").require(201);
    Stream.of(Service.values()).map(stand::process).forEach(running::add);
  }

  private void startWithType(Service service) {
    stand.start(service);
    stand.send(service, "PUT", "/flow-types/step", build.flowType()).require(201);
  }

  private void startNodes(Databases databases) {
    var orders = startNode("orders", databases.producer(), "").producer();
    var reply = orders.put("/flow-types/step", build.flowType());
    if (reply.status() != 201) {
      throw new IllegalStateException("the node refused the flow type: " + reply);
    }
    var keys =
        """
        upstreams: { orders: { url: "%s", from: beginning } }
        subscriptions: { peers: { from: beginning } }
        """
            .formatted(orders.url());
    databases.consumers().forEach(url -> startNode("stock" + running.size(), url, keys));
  }

  private NodeProcess startNode(String name, String url, String keys) {
    var node =
        new NodeProcess(
            name, Surroundings.closed(build.checkout(), stand.folder().resolve(name)), stand::keep);
    node.configure("database: \"%s\"\n%s".formatted(url, keys));
    node.start(Map.of());
    running.add(node.process());
    try {
      node.awaitStart();
    } catch (IllegalStateException e) {
      throw new IllegalStateException("node %s did not start; %s".formatted(name, stand.log()), e);
    }
    return node;
  }

  @Override
  public void close() {
    running.forEach(RunningService::kill);
    stand.close();
  }
}
