package dev.inorder.consumer.subscription.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;

import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Retries or skips many failing flows, a page at a time, with one audit entry. It keeps no state,
 * so any replica can continue it from a {@link Progress}. Flows are visited in the order of their
 * IDs, and so at most once: a flow's next event is never skipped too.
 *
 * @param group the ID of an {@link ErrorGroup}; empty for all failing flows
 */
public record BulkAction(
    What what,
    Optional<String> group,
    Signature by,
    Subscription subscription,
    List<QueueStore> sources,
    SubscriptionStore store) {

  public BulkAction {
    sources = inOrder(sources);
  }

  /** The order in which every replica counts and visits the sources. */
  public static List<QueueStore> inOrder(List<QueueStore> sources) {
    return sources.stream().sorted(comparing(QueueStore::identity)).toList();
  }

  /**
   * The flows that an action covers.
   *
   * @param id names their failed events, so that a repeated skip does not drop the next ones
   * @param lastAt their latest failure; a skip leaves alone what fails later, whose error was not
   *     counted
   */
  public record Plan(String id, long flows, long lastAt, boolean isComplete) {}

  /**
   * How far an action has come.
   *
   * @param entry the position of its audit entry
   * @param source the identity of the source that is next; empty once the action has ended
   */
  public record Progress(
      long entry,
      long flows,
      long lastAt,
      long startedAt,
      long done,
      long held,
      String source,
      Optional<FlowId> after) {

    public boolean hasEnded() {
      return source.isEmpty();
    }

    public String cursor() {
      var text =
          "%d %d %d %d %d %d %s %s"
              .formatted(
                  entry,
                  flows,
                  lastAt,
                  startedAt,
                  done,
                  held,
                  source,
                  after.map(FlowId::value).orElse(""));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
    }

    public static Optional<Progress> parse(String cursor) {
      try {
        var text = new String(Base64.getUrlDecoder().decode(cursor), UTF_8);
        var parts = text.split(" ", 8);
        return text.matches("(?s)([0-9]{1,15} ){6}\\S+ .*")
            ? Optional.of(
                new Progress(
                    Long.parseLong(parts[0]),
                    Long.parseLong(parts[1]),
                    Long.parseLong(parts[2]),
                    Long.parseLong(parts[3]),
                    Long.parseLong(parts[4]),
                    Long.parseLong(parts[5]),
                    parts[6],
                    FlowId.parse(parts[7])))
            : Optional.empty();
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }
  }

  public Plan plan() {
    if (group.isEmpty()) {
      return new Plan(
          "",
          sources.stream().mapToLong(each -> each.backlog(subscription).failingFlows()).sum(),
          0,
          true);
    }
    var groups = new ErrorGroups();
    sources.forEach(each -> groups.add(each.failures(subscription)));
    return groups
        .find(group.get())
        .map(found ->
            new Plan(
                found.events(), found.flows(), found.lastAt().toEpochMilli(), groups.isComplete()))
        .orElseGet(() -> new Plan("0-00000000", 0, 0, groups.isComplete()));
  }

  /** Audits the action before it takes effect in any source. */
  public Progress begin(Plan plan) {
    long entry = store.audit(auditedAs(), subscription, subject(plan.flows, plan.lastAt), by);
    return new Progress(
        entry,
        plan.flows,
        plan.lastAt,
        store.now().toEpochMilli(),
        0,
        0,
        sources.getFirst().identity(),
        Optional.empty());
  }

  /** Whether this same action was begun, so that nothing is done without an audit entry. */
  public boolean canContinue(Progress progress) {
    return indexOf(progress.source) >= 0
        && store.isAudited(
            progress.entry,
            auditedAs(),
            subscription,
            subject(progress.flows, progress.lastAt),
            by);
  }

  /** Does one page. */
  public Progress advance(Progress from) {
    int index = indexOf(from.source);
    long left =
        what == What.SKIP ? Math.max(0, from.flows - from.done - from.held) : Long.MAX_VALUE;
    var page =
        sources
            .get(index)
            .failures(subscription)
            .actOnPage(
                what,
                from.after,
                Instant.ofEpochMilli(from.startedAt),
                found -> found.stream().filter(each -> covers(each, from)).limit(left).toList(),
                by);
    int next = page.last().isPresent() ? index : index + 1;
    boolean hasEnded = next == sources.size() || page.changed() + page.held() == left;
    return new Progress(
        from.entry,
        from.flows,
        from.lastAt,
        from.startedAt,
        from.done + page.changed(),
        from.held + page.held(),
        hasEnded ? "" : sources.get(next).identity(),
        page.last());
  }

  private boolean covers(Failure failure, Progress progress) {
    return (what == What.RETRY || failure.at().toEpochMilli() <= progress.lastAt)
        && group.map(id -> id.equals(ErrorGroup.idOf(ErrorGroup.patternOf(failure)))).orElse(true);
  }

  private int indexOf(String identity) {
    return sources.stream().map(QueueStore::identity).toList().indexOf(identity);
  }

  private String auditedAs() {
    return what.word() + "_flows";
  }

  /** The error itself is left out, because it may quote personal data. */
  private String subject(long flows, long lastAt) {
    return flows
        + " failing flows"
        + group.map(" of error group "::concat).orElse("")
        + (what == What.SKIP ? " that had failed by " + Instant.ofEpochMilli(lastAt) : "");
  }
}
