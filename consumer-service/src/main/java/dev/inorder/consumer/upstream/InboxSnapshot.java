package dev.inorder.consumer.upstream;

import dev.inorder.consumer.continuity.KindChangeTable;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.upstream.UpstreamStore.Report;
import dev.inorder.event.SourceId;
import java.util.List;
import java.util.Optional;

/**
 * One snapshot of the inbox.
 *
 * @param consumer the identity of its database
 * @param place its schema or file
 * @param from whether the reader began at the feed's beginning or from now; empty before the first
 *     page
 * @param version counts the stored pages, and the operator actions that change what to fetch
 * @param kindChange see {@link KindChangeTable#LATEST}
 * @param mayLackErasures whether the cursor may have passed those of a dropped type
 * @param actions the operator actions that the producer has yet to hear of
 * @param due the parked flows whose backoff is over
 */
public record InboxSnapshot(
    String consumer,
    String place,
    Optional<SourceId> source,
    Optional<Definition.From> from,
    String cursor,
    long version,
    long kindChange,
    boolean mayLackErasures,
    Report report,
    List<OperatorAction> actions,
    List<ParkedFlow> due) {
  InboxSnapshot with(List<OperatorAction> fewer) {
    return with(cursor, version, fewer);
  }

  private InboxSnapshot with(String next, long pages, List<OperatorAction> toTell) {
    return new InboxSnapshot(
        consumer,
        place,
        source,
        from,
        next,
        pages,
        kindChange,
        mayLackErasures,
        report,
        toTell,
        due);
  }

  /**
   * The snapshot after a page whose events were all applied, which saves reading it. It is empty if
   * more than the cursor may have changed.
   */
  Optional<InboxSnapshot> movedTo(String next) {
    boolean isPlain =
        from.isPresent() && report.isWhole() && report.behind().isEmpty() && actions.isEmpty();
    return isPlain ? Optional.of(with(next, version + 1, actions)) : Optional.empty();
  }
}
