package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** What the libraries' workers ask of {@code take} by settings, and what shows while they run. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeRequestTest extends TakeFixture {
  private static final String TAKE =
      "SELECT concat_ws(' ', seq, coalesce(source, ''), flow_id, attempt) FROM $.take_with_context('stock', 1)";

  @Test
  void rolledBackEventIsLeftToItsWorkerUntilTheConsumerHasCountedIt() throws SQLException {
    queue("", logged("A", 1));
    var dying = worker();
    var idle = worker();
    assertThat(query(dying, TAKE)).singleElement().asString().endsWith("A 1");
    dying.rollback();

    var taken = new ArrayList<String>();
    eventually(() -> {
      idle.rollback();
      taken.addAll(takeWith(idle, "inorder.retakes", "off"));
      assertThat(taken).isNotEmpty();
    });

    assertThat(taken).singleElement().asString().endsWith("A 2");
  }

  @Test
  void lookLocksNothingAndItsEventIsTakenOnlyInItsSource() throws SQLException {
    var second = addSecondSource();
    applyTo(second, logged("A b", 1), logged("A b", 2));
    var worker = worker();
    eventually(() -> assertThat(takeWith(worker, "inorder.event", "look")).isNotEmpty());
    var looked = takeWith(worker(), "inorder.event", "look");
    var request = looked.getFirst().replaceFirst(" 1$", "");
    queue("?source=" + SOURCE, logged("A b", 1));

    assertThat(takeWith(worker, "inorder.event", request.replaceFirst("^1", "2"))).isEmpty();
    assertThat(takeWith(worker, "inorder.event", request)).isEqualTo(looked);
    assertThat(takeWith(worker(), "inorder.event", request)).isEmpty();
  }

  @Test
  void failedEventIsLookedAtAndTakenAfterItsBackoff() throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    query(worker, "SELECT $.fail('stock', 'A', 1, 'no')");
    worker.commit();
    eventually(() -> assertThat(takeWith(worker, "inorder.event", "look")).isNotEmpty());
    var looked = takeWith(worker, "inorder.event", "look").getFirst();

    assertThat(looked).endsWith("A 2");
    assertThat(takeWith(worker, "inorder.event", looked.replaceFirst(" 2$", "")))
        .containsExactly(looked);
    assertThat(status("stock").at("/running/0/attempt").asInt()).isEqualTo(2);
  }

  @Test
  void eventShowsAsRunningOnlyWhileItsTransactionIsOpen() throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("B", 1));
    var worker = worker();
    assertThat(status("stock").has("running")).isFalse();

    assertThat(take(worker, 2)).containsExactly("A1", "A2");

    var running = status("stock").path("running");
    assertThat(running.findValuesAsText("flow_id")).containsExactly("A");
    assertThat(consumer.get("/projection/A").body().at("/subscriptions/0/running"))
        .isEqualTo(running);
    assertThat(consumer.get("/projection/B").body().findPath("running").isMissingNode()).isTrue();
    worker.rollback();
    assertThat(status("stock").has("running")).isFalse();
  }

  @Test
  void runningEventNamesItsSourceAndNotTheSameFlowOfAnother() throws SQLException {
    applyTo(addSecondSource(), logged("A", 1));
    var worker = worker();
    var taken = new ArrayList<String>();
    eventually(() -> {
      taken.addAll(query(worker, "SELECT source FROM $.take('stock', 1)"));
      assertThat(taken).isNotEmpty();
    });
    queue("?source=" + SOURCE, logged("A", 1));

    assertThat(status("stock").path("running").findValuesAsText("source")).isEqualTo(taken);
    assertThat(consumer.get("/projection/A?source=" + SOURCE).body().findValues("running"))
        .isEmpty();
  }

  private List<String> takeWith(Connection worker, String setting, String value)
      throws SQLException {
    query(worker, "SELECT set_config('%s', '%s', true)".formatted(setting, value));
    return query(worker, TAKE);
  }
}
