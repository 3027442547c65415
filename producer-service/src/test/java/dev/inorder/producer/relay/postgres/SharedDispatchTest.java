package dev.inorder.producer.relay.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.HeldCommit;
import dev.inorder.producer.relay.DispatchContract;
import dev.inorder.producer.relay.InFlightContract;
import dev.inorder.producer.relay.QuarantineContract;
import dev.inorder.producer.relay.RetryContract;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SharedDispatchTest {
  private final PostgresDispatchFixture fixture = new PostgresDispatchFixture();

  @Nested
  class Retry extends RetryContract {
    Retry() {
      super(fixture);
    }
  }

  @Nested
  class Quarantine extends QuarantineContract {
    Quarantine() {
      super(fixture);
    }
  }

  @Nested
  class InFlight extends InFlightContract {
    InFlight() {
      super(fixture);
    }
  }

  @Nested
  class Claims extends DispatchContract {
    Claims() {
      super(fixture);
    }

    /** The later position is committed, delivered and forgotten before the earlier one is there. */
    @Test
    void whatIsCommittedLateIsHandedOutAllTheSame() throws SQLException {
      CompletableFuture<Void> late;
      try (var held = new HeldCommit(fixture.place, "outbox_log", "A")) {
        late = CompletableFuture.runAsync(() -> commit("A", 1));
        await().until(held::isHolding);
        commit("B", 1);
        var claim = claim(MANY);
        assertThat(events(claim)).containsExactly("B-1");
        report(claim, entry -> delivered(entry));
        assertThat(claimed(MANY)).isEmpty();
      }
      late.join();
      assertThat(claimed(MANY)).containsExactly("A-1");
    }
  }
}
