package dev.inorder.producer.relay.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.FlowId;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.relay.DispatchContract;
import dev.inorder.producer.relay.DispatchFixture;
import dev.inorder.producer.relay.DispatchTestBase;
import dev.inorder.producer.relay.InFlightContract;
import dev.inorder.producer.relay.QuarantineContract;
import dev.inorder.producer.relay.RetryContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class LocalDispatchTest {
  private final DispatchFixture fixture = new LocalDispatchFixture();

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

    @Test
    void aReadThatFailsLosesNothing() {
      commit("A", 1, "B", 1);
      report(claim(MANY), DispatchTestBase::returned);
      fixture.failAfter(0);
      assertThatThrownBy(() -> claim(MANY)).isInstanceOf(StorageUnavailable.class);
      assertThat(claimed(1)).containsExactly("A-1");
      fixture.failAfter(1);
      assertThatThrownBy(() -> claim(MANY)).isInstanceOf(StorageUnavailable.class);
      assertThat(claimed(MANY)).containsExactly("B-1");
    }

    @Test
    void aRepeatedAcceptanceFromKafkaDoesNotResetTheAttempts() {
      commit("A", 1);
      var accepted = claim(MANY);
      report(accepted, DispatchTestBase::delivered);
      commit("A", 2);
      var sent = claim(MANY);
      report(sent, DispatchTestBase::sent);
      hear(delivered(accepted.entries().getFirst()), deferred(sent.entries().getFirst()));
      assertThat(dispatch.delivery(new FlowId("A")).attempts()).isOne();
    }

    @Test
    void aClockThatIsSetBackProlongsNeitherALeaseNorAPause() {
      commit("leased", 1, "deferred", 1);
      claim(1);
      report(claim(1), DispatchTestBase::deferred);
      clock.pass(Duration.ofHours(-1));
      assertThat(claimed(MANY)).isEmpty();
      clock.pass(LEASE);
      assertThat(claimed(MANY)).containsExactlyInAnyOrder("leased-1", "deferred-1");
    }

    @Test
    void aFlowWhoseShareWasCutShortGoesOnBehindTheOthers() {
      commit("A", 1, "A", 2, "A", 3, "B", 1);
      report(claim(MANY), DispatchTestBase::returned);
      List<String> delivered = new ArrayList<>();
      for (var claim = claim(2); !claim.entries().isEmpty(); claim = claim(2)) {
        delivered.addAll(events(claim));
        report(claim, DispatchTestBase::delivered);
      }
      assertThat(delivered).containsExactly("A-1", "B-1", "A-2", "A-3");
    }

    @Test
    void flowsThatWaitForTheirTurnAndNewOnesShareAClaim() {
      for (int i = 0; i < 20; i++) {
        commit("old" + i, 1);
      }
      report(claim(20), DispatchTestBase::returned);
      for (int i = 0; i < 20; i++) {
        commit("new" + i, 1);
      }
      var events = claimed(10);
      assertThat(events).filteredOn(event -> event.startsWith("old")).hasSize(5);
      assertThat(events).filteredOn(event -> event.startsWith("new")).hasSize(5);
    }

    @Test
    void aClaimForASingleEventIsForReadyFlowsAndForNewOnesInTurn() {
      commit("old", 1);
      report(claim(1), DispatchTestBase::returned);
      commit("new1", 1, "new2", 1);
      List<String> claimed = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        claimed.addAll(claimed(1));
      }
      assertThat(claimed).containsExactlyInAnyOrder("old-1", "new1-1", "new2-1");
      assertThat(claimed.subList(0, 2)).contains("old-1");
    }

    @Test
    void aFlowWithWhichRelaysDisappearIsCarriedAloneAndThenWaits() {
      commit("killer", 1, "A", 1, "B", 1);
      for (int i = 0; i < 2; i++) {
        assertThat(claimed(MANY)).hasSize(3);
        clock.pass(LEASE);
      }
      commit("C", 1);
      List<List<String>> claims = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        var claim = claim(MANY);
        claims.add(events(claim));
        if (!events(claim).contains("killer-1")) {
          report(claim, DispatchTestBase::delivered);
        }
      }
      assertThat(claims)
          .contains(List.of("killer-1"), List.of("A-1"), List.of("B-1"), List.of("C-1"));
      clock.pass(LEASE);
      assertThat(claimed(MANY)).isEmpty();
      assertThat(dispatch.delivery(new FlowId("killer")).attempts()).isEqualTo(3);
      clock.pass(Duration.ofMillis(200));
      assertThat(claimed(MANY)).containsExactly("killer-1");
    }
  }
}
