package dev.inorder.consumer.program;

import dev.inorder.consumer.BlockReasons;
import dev.inorder.consumer.Overview;
import dev.inorder.consumer.Overview.Totals;
import dev.inorder.kit.operations.Gauges;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;

/** How the consumer stands now, as metrics. */
final class ConsumerGauges {
  private final MeterRegistry registry;
  private final InstantSource clock;

  ConsumerGauges(MeterRegistry registry, InstantSource clock) {
    this.registry = registry;
    this.clock = clock;
  }

  void show(Overview overview) {
    var gauges =
        new Gauges<>(registry, overview::totals)
            .show("inorder.events.accepted", "Events that were ever accepted", Totals::accepted)
            .show("inorder.events.applied", "Events that are applied", Totals::applied)
            .show("inorder.inbox.backlog", "Events that are not applied", Totals::toApply)
            .show(
                "inorder.inbox.kept.seconds",
                "Age of the oldest event that is not archived",
                totals -> Gauges.secondsSince(clock, totals.oldest()))
            .show(
                "inorder.inbox.oldest.seconds",
                "Age of the oldest event that is not applied",
                totals -> Gauges.secondsSince(clock, totals.oldestToApply()))
            .show("inorder.flows.gap", "Flows that wait for a missing step", Totals::gapFlows)
            .show(
                "inorder.gap.oldest.seconds",
                "How long a flow has waited for a missing step",
                totals -> Gauges.secondsSince(clock, totals.oldestGap()));
    for (var reason : BlockReasons.ALL) {
      gauges.show(
          "inorder.flows.blocked",
          "Flows whose next step cannot be applied",
          Tags.of("reason", reason.word()),
          totals -> totals.blocked().getOrDefault(reason, 0L));
    }
  }
}
