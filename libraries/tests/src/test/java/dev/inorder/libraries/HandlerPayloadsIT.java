package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** A handler gets only the versions that it names, and no error quotes a payload. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
@ExtendWith(OutputCaptureExtension.class)
class HandlerPayloadsIT extends WorkerFixture {
  private static final String IBAN = "DE89370400440532013000";
  private static final String PAYLOAD = "{\"lines\":[{\"iban\":\"" + IBAN + "\"}]}";

  private final List<Integer> seen = new CopyOnWriteArrayList<>();

  record Line(long iban) {}

  record Order(List<Line> lines) {}

  record Checked(List<Object> lines) {
    Checked {
      if (!lines.isEmpty()) {
        throw new IllegalStateException("unexpected " + lines);
      }
    }
  }

  static class Typed {
    @InorderHandler(subscription = "${name}")
    void handle(Order order) {}
  }

  static class Checking {
    @InorderHandler(subscription = "${name}")
    void handle(Checked order) {}
  }

  record AllVersions(List<Integer> seen) {
    @InorderHandler(subscription = "${name}", schema = InorderHandler.ANY_SCHEMA)
    void others(ReceivedEvent event) {
      seen.add(event.schema());
    }

    @InorderHandler(subscription = "${name}", schema = 2)
    void second() {
      seen.add(-2);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "SPRING_JDBC"})
  void handlerWithoutAVersionGetsOnlyTheFirst(Adapter adapter) throws Exception {
    append("{}", 1, 2, 3);
    var first = adapter.start(Stack.POOL, name, (connection, event) -> seen.add(event.schema()));
    try (first) {
      awaitError("ANY_SCHEMA");
    }
    assertThat(seen).containsOnly(1);

    seen.clear();
    start(
        worker((connection, event) -> seen.add(event.schema()))
            .payloadSchemas("log." + name, 2, 3));
    Stack.awaitLag(name, 0);
    assertThat(seen).containsExactly(2, 3);
  }

  @Test
  void methodOfAllVersionsGetsThoseThatNoOtherNames() throws SQLException {
    append("{}", 1, 2, 3);
    startBean(new AllVersions(seen));
    Stack.eventually(() -> assertThat(seen).containsExactly(1, -2, 3));
  }

  @Test
  void parameterThatCannotBeReadIsNamedByPathAndType(CapturedOutput log) throws SQLException {
    append(PAYLOAD, 1);
    startBean(new Typed());
    assertHidden("the payload as JSON at /lines/0/iban: InvalidFormatException for long", log);
  }

  @Test
  void errorOfAParametersConstructorLosesItsMessage(CapturedOutput log) throws SQLException {
    append(PAYLOAD, 1);
    startBean(new Checking());
    assertHidden("caused by java.lang.IllegalStateException", log);
  }

  @ParameterizedTest
  @EnumSource(names = {"PLAIN", "SPRING_JDBC"})
  void handlersOwnDecodingErrorLosesItsValues(Adapter adapter, CapturedOutput log)
      throws SQLException {
    append(PAYLOAD, 1);
    var mapper = new ObjectMapper();
    closeLater(
        adapter.start(
            Stack.POOL,
            name,
            (connection, event) -> mapper.readValue(event.payload(), Order.class)));
    awaitError("at /lines/0/iban: InvalidFormatException");
    assertThat(Stack.subscription(name) + log.getAll()).doesNotContain(IBAN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"a\":%s}", "{\"a\" \"%s\"}", "{\"a\":\"%s}", "{} \"%s\""})
  void sqlAppendDoesNotQuoteMalformedJson(String payload) {
    var append =
        "SELECT outbox.append('A', 'log.a', '%s'::text)".formatted(payload.formatted(IBAN));
    assertThatThrownBy(() -> Stack.query(append))
        .hasMessageContaining("the payload is not valid JSON")
        .hasMessageNotContaining(IBAN);
  }

  private void assertHidden(String error, CapturedOutput log) {
    awaitError(error);
    Stack.eventually(() -> assertThat(log.getAll()).contains(error));
    assertThat(Stack.subscription(name) + log.getAll()).doesNotContain(IBAN);
  }

  private void awaitError(String text) {
    Stack.eventually(() -> assertThat(Stack.subscription(name).toString()).contains(text));
  }

  private void startBean(Object bean) {
    var context = closeLater(Adapter.context(new JdbcTransactionManager(Stack.POOL), name));
    context.getBeanFactory().registerSingleton("handlers", bean);
    context.refresh();
  }

  private void append(String payload, int... schemas) throws SQLException {
    try (var connection = Stack.transaction()) {
      for (int schema : schemas) {
        new Outbox()
            .append(connection, NewEvent.of(name, "log." + name, payload).withSchema(schema));
      }
      connection.commit();
    }
  }
}
