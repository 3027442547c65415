package dev.inorder.consumer;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.event.BlockReason;
import dev.inorder.kit.operations.Gauges;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** How the consumer stands now, as metrics. */
record ConsumerGauges(MeterRegistry registry, InstantSource clock) {

  void show(Supplier<InboxTotals> source, IntSupplier unusableSources) {
    new Gauges<>(registry, unusableSources::getAsInt)
        .show(
            "inorder.sources.unusable",
            "Additional sources whose database fails; the other gauges leave them out",
            count -> count);
    var gauges =
        new Gauges<>(registry, source)
            .show("inorder.events.accepted", "Total events accepted", InboxTotals::accepted)
            .show("inorder.events.applied", "Total events applied", InboxTotals::applied)
            .show("inorder.inbox.backlog", "Accepted events not yet applied", InboxTotals::toApply)
            .show(
                "inorder.inbox.kept.seconds",
                "Age of the oldest event not yet archived",
                totals -> Gauges.secondsSince(clock, totals.oldest()))
            .show(
                "inorder.inbox.oldest.seconds",
                "Age of the oldest event not yet applied",
                totals -> Gauges.secondsSince(clock, totals.oldestToApply()))
            .show("inorder.flows.gap", "Flows waiting for a missing event", InboxTotals::gapFlows)
            .show(
                "inorder.gap.oldest.seconds",
                "Age of the oldest gap",
                totals -> Gauges.secondsSince(clock, totals.oldestGap()));
    for (var reason : BlockReason.withDamage()) {
      gauges.show(
          "inorder.flows.blocked",
          "Flows whose next event cannot be applied",
          Tags.of("reason", reason.word()),
          totals -> totals.blocked().getOrDefault(reason, 0L));
    }
  }
}
