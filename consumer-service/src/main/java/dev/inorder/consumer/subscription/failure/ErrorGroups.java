package dev.inorder.consumer.subscription.failure;

import static java.util.Comparator.comparingLong;

import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.consumer.subscription.queue.FailureStore;
import dev.inorder.event.FlowId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts failing flows by their error, in bounded time and memory. */
public final class ErrorGroups {
  static final int COUNTED_FLOWS = 100_000;
  private static final int COUNTED_GROUPS = 1_000;
  private static final int LISTED_GROUPS = 50;
  private static final int READ_AT_ONCE = 2_000;

  private final Map<String, ErrorGroup> groups = new HashMap<>();
  private long flows;
  private boolean isComplete = true;

  /** Adds the failing flows of one source. */
  public ErrorGroups add(FailureStore source) {
    Optional<FlowId> after = Optional.empty();
    do {
      var page = source.list(after, READ_AT_ONCE);
      for (var failure : page) {
        if (flows == COUNTED_FLOWS) {
          isComplete = false;
          return this;
        }
        add(failure);
      }
      after = page.size() < READ_AT_ONCE ? Optional.empty() : Optional.of(page.getLast().flow());
    } while (after.isPresent());
    return this;
  }

  private void add(Failure failure) {
    flows++;
    var group = ErrorGroup.of(failure);
    if (groups.size() < COUNTED_GROUPS || groups.containsKey(group.pattern())) {
      groups.merge(group.pattern(), group, ErrorGroup::plus);
    }
  }

  /** All that were counted, also those of groups that are not listed. */
  public long flows() {
    return flows;
  }

  public boolean isComplete() {
    return isComplete;
  }

  public List<ErrorGroup> largest() {
    return groups.values().stream()
        .sorted(comparingLong(ErrorGroup::flows).reversed().thenComparing(ErrorGroup::pattern))
        .limit(LISTED_GROUPS)
        .toList();
  }

  Optional<ErrorGroup> find(String id) {
    return groups.values().stream().filter(group -> group.id().equals(id)).findAny();
  }
}
