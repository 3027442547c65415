package dev.inorder.consumer.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.continuity.ReaderDatabase;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressReporterTest {
  private static final HttpFeed.Caller CALLER =
      new HttpFeed.Caller(
          "mail",
          new Upstream("orders", Optional.empty(), Set.of(), Definition.From.BEGINNING),
          1,
          false);

  /** The report stays complete. */
  @ParameterizedTest
  @CsvSource({"1, 500", "250, 100"})
  void failingFlowsLoseTheirErrorsAndThenTheirPlacesToFitIntoAFetch(int idLength, int leastListed) {
    var failing =
        IntStream.range(0, 500).mapToObj(i -> failing("😀".repeat(idLength) + i)).toList();
    var report =
        new UpstreamStore.Report(Optional.empty(), Optional.empty(), failing, Map.of(), 500);
    var state = state(report);

    var request =
        new ProgressReporter()
            .request(
                state,
                List.of(),
                List.of(),
                bare -> FetchJson.spare(FeedLimits.REQUEST_BYTES - bytes(bare)));

    assertThat(bytes(request)).isLessThanOrEqualTo(256 * 1024);
    assertThat(request.report().isComplete()).isTrue();
    assertThat(request.report().stalledFlows()).isEqualTo(500);
    assertThat(request.report().behind()).hasSizeGreaterThanOrEqualTo(leastListed);
  }

  /** A request that can shrink is repeated at once after status 413, and no failure is shown. */
  @Test
  void emptyLastPartIsLeftOutWhenNothingFits() {
    var rest =
        new UpstreamStore.Report(
            Optional.of(new FlowId("Z")), Optional.empty(), List.of(), Map.of(), 500);
    var state = state(rest);

    var request =
        new ProgressReporter().request(state, List.of(), List.of(), ignored -> FetchJson.spare(-1));

    assertThat(request.canShrink()).isFalse();
    assertThat(request.report().isComplete()).isFalse();
  }

  private static InboxSnapshot state(UpstreamStore.Report report) {
    return new InboxSnapshot(
        "c", "", Optional.empty(), Optional.empty(), "", 0, 0, false, report, List.of(), List.of());
  }

  private static int bytes(Feed.Fetch request) {
    return FetchJson.bytes(
        FetchJson.write(
            CALLER,
            request,
            new Feed.Replica(
                new ReaderDatabase("a.b.c.d", Optional.empty()), List.of(), List.of())));
  }

  private static BehindFlow failing(String flow) {
    return new BehindFlow(
        new FlowId(flow),
        1,
        BehindFlow.UNBOUNDED,
        BehindFlow.UNBOUNDED,
        BehindFlow.Cause.UNHANDLED,
        "failing",
        Optional.empty(),
        Optional.of("\u0001".repeat(300)),
        Instant.EPOCH);
  }
}
