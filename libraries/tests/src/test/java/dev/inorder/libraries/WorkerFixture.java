package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.Handler;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * A subscription and a table of effects for each test. Events are named by flow and seq, like A1.
 */
abstract class WorkerFixture implements Worker.Listener {
  final String name = Stack.newName();
  final List<Integer> batches = new CopyOnWriteArrayList<>();
  final List<String> failed = new CopyOnWriteArrayList<>();
  final List<Throwable> retries = new CopyOnWriteArrayList<>();
  private final List<AutoCloseable> workers = new ArrayList<>();

  @BeforeEach
  void subscribe() {
    Stack.subscribe(name, "log." + name);
    Stack.execute("CREATE TABLE %s (position serial, event text)".formatted(name));
  }

  @AfterEach
  void unsubscribe() throws Exception {
    for (var worker : workers) {
      worker.close();
    }
    Stack.request(Stack.CONSUMER, "DELETE", "/subscriptions/" + name, "{\"force\":true}");
  }

  /** Queues one event for each flow. */
  void queue(String... flows) throws SQLException {
    Stack.queue(name, "log." + name, Arrays.stream(flows).map(flow -> name + ":" + flow).toList());
  }

  Worker.Builder worker(Handler handler) {
    return Worker.builder(Stack.POOL, name, handler)
        .batchSize(100)
        .listener(this)
        .pollInterval(Duration.ofMillis(20));
  }

  Worker start(Worker.Builder builder) {
    return closeLater(builder.start());
  }

  <T extends AutoCloseable> T closeLater(T worker) {
    workers.add(worker);
    return worker;
  }

  String label(ReceivedEvent event) {
    return event.flowId().substring(name.length() + 1) + event.seq();
  }

  void write(Connection connection, ReceivedEvent event) throws SQLException {
    Stack.execute(connection, "INSERT INTO %s (event) VALUES ('%s')".formatted(name, label(event)));
  }

  List<String> effects() throws SQLException {
    return Stack.query("SELECT event FROM %s ORDER BY position".formatted(name));
  }

  void awaitError(String... parts) {
    Stack.eventually(() ->
        assertThat(Stack.request(Stack.CONSUMER, "GET", "/subscriptions/" + name, "").toString())
            .contains(parts));
  }

  void awaitEffects(String... events) {
    Stack.eventually(() -> assertThat(effects()).containsExactlyInAnyOrder(events));
  }

  @Override
  public void handled(List<ReceivedEvent> events, Duration duration) {
    batches.add(events.size());
  }

  @Override
  public void failed(ReceivedEvent event, Throwable error) {
    failed.add(label(event));
  }

  @Override
  public void retrying(Throwable error) {
    retries.add(error);
  }
}
