package dev.inorder.consumer.store;

import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.ChangesContract;
import dev.inorder.consumer.InboxLimits;
import dev.inorder.consumer.Store;
import dev.inorder.event.FlowId;
import dev.inorder.scratch.Engine;
import dev.inorder.scratch.HeldCommit;
import dev.inorder.scratch.PostgresServer;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** On a server of its own: what is open anywhere on a server holds back what comes behind it. */
@EnabledIf("dev.inorder.scratch.PostgresServer#isInstalled")
class SharedChangesTest extends ChangesContract {
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off", "autovacuum=off");

  private final String place = SERVER.place();
  private final SqlStores stores = new SqlStores(Engine.POSTGRES, place);

  @AfterAll
  static void stopServer() {
    SERVER.close();
  }

  @Override
  protected Store open(InstantSource clock, InboxLimits limits) {
    return stores.open(clock, limits);
  }

  @Test
  void whatIsCommittedLateIsNotPassedByWhoFollows() throws SQLException {
    given(step("A", 1));
    given(step("B", 1));
    var start = changes().read("", MANY);
    CompletableFuture<Void> late;
    try (var held = new HeldCommit(place, "effect", "A")) {
      late = CompletableFuture.runAsync(() -> applyAll("A"));
      await().until(held::isHolding);
      applyAll("B");
      assertThat(changes().read(start.next(), MANY).applied()).isEmpty();
    }
    late.join();
    assertThat(changes().read(start.next(), MANY).applied().sequencedKeySet())
        .containsExactly(new FlowId("A"), new FlowId("B"));
  }

  /** The numbers of transactions soon have one more digit. */
  @Test
  @Tag("proof")
  void changesComeInTheirOrderHoweverManyTransactionsThereWere() {
    List<String> flows = new ArrayList<>();
    List<String> told = new ArrayList<>();
    var next = "";
    for (int i = 0; i < 500; i++) {
      flows.add("F" + i);
      givenApplied(step("F" + i, 1));
    }
    for (var page = changes().read(next, 7);
        !page.applied().isEmpty();
        page = changes().read(next, 7)) {
      page.applied().keySet().forEach(flow -> told.add(flow.value()));
      next = page.next();
    }
    assertThat(told).isEqualTo(flows);
  }

  @Test
  void whatWasBroughtHereFromAnotherServerIsToldAsWell() {
    givenApplied(step("A", 1), step("B", 2));
    try (var database = stores.database()) {
      var _ =
          database.write(tx ->
              tx.change("UPDATE effect SET transaction = '123456789'")
                  + tx.change("UPDATE stall SET transaction = '123456789'"));
    }
    reopen();
    var page = changes().read("", MANY);
    assertThat(page.applied()).containsOnlyKeys(new FlowId("A"));
    assertThat(page.stalls()).hasSize(1);

    givenApplied(step("C", 1));
    reopen();
    givenApplied(step("D", 1));

    assertThat(changes().read(page.next(), MANY).applied())
        .containsOnlyKeys(new FlowId("C"), new FlowId("D"));
    assertThat(page.next()).as("restored rows are not rewritten").contains(".123456789-");
  }
}
