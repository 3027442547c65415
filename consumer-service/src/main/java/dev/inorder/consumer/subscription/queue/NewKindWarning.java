package dev.inorder.consumer.subscription.queue;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The log line about the stored events of a subscription's new kinds. Its command names single
 * kinds and a time, because a wildcard or an open end would also repeat handled events.
 */
final class NewKindWarning {
  private static final int NAMED_KINDS = 100;

  private NewKindWarning() {}

  static String of(String subscription, Optional<String> source, List<KindCount> history) {
    var named = history.stream().limit(NAMED_KINDS).toList();
    long last = named.stream().mapToLong(KindCount::lastAppliedAt).max().orElseThrow();
    return "subscription %s has new kinds, whose stored events are not queued: at least %d%s; to preview their replay%s, run inorder subscriptions replay %s%s --kinds %s --until %s --dry-run"
        .formatted(
            subscription,
            named.stream().mapToLong(KindCount::events).sum(),
            named.size() < history.size() ? ", and those of further kinds" : "",
            named.stream().anyMatch(KindCount::hasNoEndInTime)
                ? ", which may repeat handled events of its last millisecond"
                : "",
            subscription,
            source.map(" --source "::concat).orElse(""),
            named.stream().map(KindCount::kind).collect(joining(",")),
            Instant.ofEpochMilli(last + 1));
  }
}
