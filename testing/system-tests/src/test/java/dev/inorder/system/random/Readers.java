package dev.inorder.system.random;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.system.handlers.Receiver;
import dev.inorder.system.handlers.ReceiverLog;
import dev.inorder.system.handlers.ReceiverLog.Entry;
import dev.inorder.system.handlers.RepeatRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The far ends of a node's subscriptions, each of which follows the manual's {@link RepeatRule}.
 */
final class Readers implements AutoCloseable {
  private final Map<String, Reader> readers = new LinkedHashMap<>();
  private final List<AutoCloseable> running = new ArrayList<>();
  private final Map<String, Integer> forgotten = new HashMap<>();
  private final String url;
  private volatile int longestMessage = Integer.MAX_VALUE;

  private record Reader(String destination, Callable<List<Entry>> log) {}

  /** The URL names a PostgreSQL database in which the rule can run. */
  Readers(String url) {
    this.url = url;
  }

  void addWebhook(Path log) throws IOException {
    int port = FreePort.find();
    running.add(new Receiver(port, log, body -> body.length() <= longestMessage));
    readers.put("webhook", new Reader("," + Receiver.webhook(port), () -> ReceiverLog.read(log)));
  }

  void addTopic(ScratchTopic topic) {
    var destination = ",\"kafka\":{\"topic\":\"%s\"}".formatted(topic.name());
    // Partitions have no common order, so this keeps the one in which the records were first read.
    List<Entry> log = new ArrayList<>();
    Callable<List<Entry>> readOn =
        () -> {
          var unread = new ArrayList<>(ReceiverLog.read(topic));
          log.forEach(unread::remove);
          log.addAll(unread);
          return log;
        };
    readers.put("kafka", new Reader(destination, readOn));
  }

  /** Adds a handler that forwards the values which the manual lists. */
  void addForwarder(Database database) {
    List<Entry> log = new CopyOnWriteArrayList<>();
    var source = new HikariDataSource();
    source.setJdbcUrl(database.url("service"));
    running.add(
        Worker.builder(source, "forward", (ignored, event) -> log.add(forwarded(event)))
            .external()
            .start());
    running.add(source);
    readers.put("forward", new Reader("", () -> List.copyOf(log)));
  }

  /** Makes the webhook and the forwarder fail at longer messages. */
  void limit(int length) {
    longestMessage = length;
  }

  /** Empties the readers' tables, after they have read all that they were given. */
  void empty() throws Exception {
    for (var name : subscriptions()) {
      forgotten.put(name, received(name).size());
    }
  }

  Set<String> subscriptions() {
    return readers.keySet();
  }

  String definition(String name, String kinds) {
    return "{\"from\":\"beginning\",\"kinds\":[%s]%s}"
        .formatted(kinds, requireNonNull(readers.get(name)).destination);
  }

  List<Entry> received(String name) throws Exception {
    return requireNonNull(readers.get(name)).log.call().stream()
        .filter(Entry::isAcknowledgement)
        .toList();
  }

  /** The payloads that a reader has processed in each flow. History is marked as such. */
  Map<String, List<String>> processed(String name) throws Exception {
    var log = received(name);
    int rebuiltAt = forgotten.getOrDefault(name, 0);
    return RepeatRule.processed(url, log.subList(0, rebuiltAt), log.subList(rebuiltAt, log.size()))
        .stream()
        .collect(groupingBy(Entry::flow, mapping(Readers::effect, toList())));
  }

  private static String effect(Entry entry) {
    return entry.body().at("/event/payload")
        + (entry.body().path("is_history").asBoolean() ? " as history" : "");
  }

  private Entry forwarded(ReceivedEvent event) throws IOException {
    var text =
        """
        {"source":"%s","event":{"event_id":"%s","flow_id":"%s","kind":"%s","payload":%s,"seq":%d},"replayed_at":"%s","is_history":%b}\
        """
            .formatted(
                event.source(),
                event.eventId(),
                event.flowId(),
                event.kind(),
                event.payload(),
                event.seq(),
                Objects.toString(event.replayedAt(), ""),
                event.isHistory());
    if (text.length() > longestMessage) {
      throw new IOException("the message is too long");
    }
    return new Entry(true, event.eventId(), text, new ObjectMapper().readTree(text));
  }

  @Override
  public void close() throws Exception {
    for (var each : running) {
      each.close();
    }
  }
}
