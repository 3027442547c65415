package dev.inorder.bench.network;

import static java.util.stream.Collectors.joining;

import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.Surroundings;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** A node with the default settings, and the benchmark's session in its database. */
final class Member implements AutoCloseable {
  private static final int EVENTS_PER_FLOW = 4;
  private static final long POLL_NANOS = 200_000_000;

  /** Each flow gets its events a hundred positions apart. */
  private static final int OPEN_FLOWS = 100;

  private final String url;
  private final NodeProcess node;
  private final Session session;
  private volatile String lastLine = "";
  private boolean isStarted;
  private long events;

  Member(String name, String url, Surroundings surroundings) {
    this.url = url;
    this.node = new NodeProcess(name, surroundings, line -> lastLine = line);
    this.session = new Session(url);
    session.execute("SET jit = off");
  }

  /** Starts it as a reader of other nodes, and does not wait. */
  Member start(List<Member> upstreams, String moreKeys) {
    var entries =
        upstreams.stream()
            .map(each -> "%s: { url: \"%s\", from: beginning }".formatted(each, each.producerUrl()))
            .collect(joining(", "));
    node.configure(
        "database: \"%s\"\nupstreams: { %s }\n%s"
            .formatted(url.replaceFirst("user=.*", "user=" + Network.ROLE), entries, moreKeys));
    node.start(Map.of());
    isStarted = true;
    return this;
  }

  /** Waits for its start, and registers a type that is named like it and takes any event. */
  Member ready() {
    try {
      node.awaitStart();
    } catch (IllegalStateException e) {
      throw new IllegalStateException("node %s did not start: %s".formatted(this, lastLine), e);
    }
    var reply = node.producer().put("/flow-types/" + this, "{\"type\":\"%s\"}".formatted(this));
    if (reply.status() / 100 != 2) {
      throw new IllegalStateException("node %s refused its type: %s".formatted(this, reply));
    }
    return this;
  }

  URI producerUrl() {
    return node.producer().url();
  }

  Client producer() {
    return node.producer();
  }

  Client consumer() {
    return node.consumer();
  }

  String databaseUrl() {
    return url;
  }

  Session session() {
    return session;
  }

  long pid() {
    return node.process().pid();
  }

  /** The events that {@link #nextFlow} has been called for. */
  long events() {
    return events;
  }

  /** Counts one more event, and returns the number of its flow. */
  long nextFlow() {
    long number = events++;
    return number / (OPEN_FLOWS * EVENTS_PER_FLOW) * OPEN_FLOWS + number % OPEN_FLOWS;
  }

  /** Calls SQL {@code append} at a fixed rate, each time in a transaction of its own. */
  void append(int perSecond, int count) {
    var call =
        "SELECT 'seq', outbox.append('flow-' || ?, '%s.changed', '{\"total\":12.5}')"
            .formatted(this);
    long begin = System.nanoTime();
    for (int i = 0; i < count; i++) {
      FixedRate.sleepUntil(begin + i * 1_000_000_000L / perSecond);
      session.numbers(call, nextFlow());
    }
  }

  /** Returns when it has applied all events of an upstream, whose effects are numbered from 1. */
  void awaitApplied(Member upstream) {
    await("SELECT count(*) FROM pg_namespace WHERE nspname = 'inbox_%s'".formatted(upstream), 1);
    await("SELECT max(position) FROM inbox_%s.effect".formatted(upstream), upstream.events);
  }

  /** Polls a count in its database until that reaches a target. */
  void await(String count, long target) {
    Stand.await(
        () -> session.number(count),
        target,
        POLL_NANOS,
        () -> "node %s last logged: %s".formatted(this, lastLine));
  }

  /** Fails unless each event of an upstream took effect once and in its flow's order. */
  void verify(Member upstream) {
    long inOrder =
        session.number(
            """
            SELECT count(*) FILTER (WHERE seq = place) FROM (
              SELECT seq, row_number() OVER (PARTITION BY flow_id ORDER BY position) AS place FROM inbox_%s.effect) AS effects
            """
                .formatted(upstream));
    if (inOrder != upstream.events) {
      throw new IllegalStateException(
          "%s has %d events, but %s applied %d in order"
              .formatted(upstream, upstream.events, this, inOrder));
    }
  }

  /** Also ends a suspended process. */
  void kill() {
    if (isStarted) {
      node.process().kill();
    }
  }

  @Override
  public void close() {
    kill();
    session.close();
  }

  @Override
  public String toString() {
    return node.name();
  }
}
