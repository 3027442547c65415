package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.spring.InorderHandler;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What workers and handler methods declare about their subscription. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class DeclarationIT extends WorkerFixture {
  record Renamed(List<ReceivedEvent> seen) {
    @InorderHandler(subscription = "${name}_new", formerly = "${name}", kinds = "renamed.*")
    void handle(ReceivedEvent event) {
      seen.add(event);
    }
  }

  static class Contradictory {
    @InorderHandler(subscription = "${name}", kinds = "log.a", from = Worker.From.NOW)
    void one() {}

    @InorderHandler(subscription = "${name}", kinds = "log.b", from = Worker.From.BEGINNING)
    void other() {}
  }

  @Test
  void newNameIsAnOutageUntilTheHandlerStatesItsFormerName() throws SQLException {
    Stack.register("renamed", "{\"type\":\"renamed\"}");
    Stack.subscribe(name, "renamed.*");
    Stack.queue(name, "renamed.sent", List.of(name + ":A"));
    try (var _ = worker(this::write).start()) {
      awaitEffects("A1");
    }
    Stack.queue(name, "renamed.sent", List.of(name + ":A"));

    // The application's role may not subscribe.
    var owner = new DriverManagerDataSource(Stack.POSTGRES.url());
    var builder = Worker.builder(owner, name + "_new", this::write);
    try (var unaware = builder.subscribe(List.of("renamed.*")).start()) {
      Stack.eventually(() ->
          assertThat(unaware.outage().toString()).contains("2 stored events", name, "formerly"));
    }
    List<ReceivedEvent> seen = new CopyOnWriteArrayList<>();
    try (var context = Adapter.context(Adapter.SPRING_JDBC.manager(owner), name)) {
      context.registerBean(Renamed.class, () -> new Renamed(seen));
      context.refresh();
      Stack.eventually(() -> assertThat(seen).isNotEmpty());
      Stack.awaitLag(name + "_new", 0);
    }

    assertThat(seen).map(this::label).containsExactly("A2");
    Stack.request(Stack.CONSUMER, "DELETE", "/subscriptions/" + name + "_new", "");
  }

  @Test
  void kindThatTheSubscriptionLacksIsAnOutageWhileOthersAreHandled() throws SQLException {
    var kinds = List.of("log." + name, "log.lacking");
    queue("A");
    var worker = start(worker(this::write).expect(kinds));

    awaitEffects("A1");
    assertThat(worker.outage().toString()).contains("log.lacking is never called");
    Stack.subscribe(name, kinds.toArray(String[]::new));
    Stack.eventually(() -> assertThat(worker.outage()).isEmpty());
  }

  @Test
  void methodsMustAgreeOnTheStart() {
    try (var context = Adapter.context(Adapter.SPRING_JDBC.manager(Stack.POOL), name)) {
      context.register(Contradictory.class);
      assertThatThrownBy(context::refresh).hasStackTraceContaining("keep one of them");
    }
  }
}
