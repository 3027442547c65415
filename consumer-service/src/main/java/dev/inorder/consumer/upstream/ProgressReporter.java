package dev.inorder.consumer.upstream;

import static java.util.Comparator.comparing;

import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Fits what a reader has to say into its fetches. A report that is too large for one is sent in
 * parts, round after round (decision 0039).
 */
final class ProgressReporter {
  /**
   * Fetches in a row with no capacity for a part, after which the round and its lists are dropped.
   */
  private static final int UNRECORDED_LIMIT = 3;

  private static final int NEWS_PERCENT = 70;

  /** The flows that have had an event since the receipt. */
  private final Set<FlowId> fetched = new HashSet<>();

  /** The flows that are likely to move soon, and should not wait for their turn in the round. */
  private final Set<FlowId> watched = new LinkedHashSet<>();

  private Optional<String> receipt = Optional.empty();
  private Optional<FlowId> after = Optional.empty();
  private int unrecorded;
  private boolean hasFinishedRound;
  private boolean isUrgent;

  UpstreamStore.Scope scope() {
    return new UpstreamStore.Scope(
        after, Stream.concat(watched.stream(), fetched.stream()).distinct().toList());
  }

  /** Whether the producer needs further parts before its progress is up to date. */
  boolean isUrgent() {
    return isUrgent;
  }

  /** Somebody else has changed the inbox, so flows may have had events that were not seen here. */
  void interrupt() {
    receipt = Optional.empty();
    hasFinishedRound = false;
  }

  /**
   * Makes a request of as much as fits.
   *
   * @param due the flows to fetch by seq, of which at least one is taken
   */
  Feed.Fetch request(
      InboxSnapshot state,
      List<ParkedFlow> due,
      Collection<String> definitions,
      Function<Feed.Fetch, Feed.Spare> beyond) {
    var none = new Feed.Report(List.of(), false, state.report().stalledFlows(), Optional.empty());
    var bare = new Feed.Fetch(state.with(List.of()), none, List.of(), definitions, Duration.ZERO);
    var spare = beyond.apply(bare);
    var capacity = new ReportBudget(spare);
    var actions = capacity.take(state.actions(), spare.ofAction(), 100);
    var flows =
        due.subList(
            0,
            Math.clamp(
                capacity.take(due, spare.ofParked(), 50).size(),
                Math.min(1, due.size()),
                due.size()));
    var report =
        whole(state.report(), capacity.copy())
            .or(() -> part(state.report(), capacity.copy(), NEWS_PERCENT))
            .or(() -> part(state.report(), capacity, 0))
            .orElse(none);
    return new Feed.Fetch(state.with(actions), report, flows, definitions, Duration.ZERO);
  }

  /** Notes the response to a request, before its page is stored. */
  void served(Feed.Fetch request, Feed.Page page) {
    var part = request.report().part();
    isUrgent = false;
    if (part.isPresent() && page.receipt().isPresent()) {
      recorded(request.report(), part.get(), page.receipt().get());
    } else if (request.report().isComplete()
        || page.isReread()
        || ++unrecorded >= UNRECORDED_LIMIT) {
      interrupt();
      after = Optional.empty();
      unrecorded = 0;
    }
    if (receipt.isEmpty()) {
      fetched.clear();
      watched.clear();
    } else if (request.flows().isEmpty()) {
      page.entries().forEach(entry -> fetched.add(entry.flow()));
    }
    if (page.receipt().isPresent()) {
      request.flows().forEach(flow -> watched.add(flow.flow()));
      request.state().actions().forEach(action -> action.flow().ifPresent(watched::add));
    }
  }

  private void recorded(Feed.Report report, Feed.ReportRange part, Feed.Receipt given) {
    var moving =
        report.behind().stream()
            .filter(flow -> !flow.isStalled())
            .map(BehindFlow::flow)
            .filter(flow -> fetched.contains(flow) || watched.contains(flow))
            .toList();
    fetched.clear();
    watched.clear();
    watched.addAll(moving);
    unrecorded = 0;
    receipt = Optional.of(given.text());
    after = given.needsNewRound() ? Optional.empty() : part.through();
    hasFinishedRound |= part.through().isEmpty();
    isUrgent = !given.isCurrent() || !hasFinishedRound;
  }

  /** Flows that are merely unhandled may be left out. */
  private static Optional<Feed.Report> whole(UpstreamStore.Report found, ReportBudget capacity) {
    if (!found.isWhole()) {
      return Optional.empty();
    }
    var taken = capacity.takeFlows(found.behind(), 100);
    return found.behind().stream().skip(taken.size()).anyMatch(BehindFlow::boundsProgress)
        ? Optional.empty()
        : Optional.of(
            new Feed.Report(
                capacity.takeDetails(taken), true, found.stalledFlows(), Optional.empty()));
  }

  /**
   * Empty if not even one flow of the range fits, or the request is too large without a part.
   *
   * @param percent of the capacity for the flows that have had events; the other named flows get
   *     half as much of the rest
   */
  private Optional<Feed.Report> part(
      UpstreamStore.Report found, ReportBudget capacity, int percent) {
    var news = named(found, fetched.stream());
    var listed = new LinkedHashSet<>(capacity.takeFlows(news, percent));
    boolean hasAllNew = listed.size() == news.size();
    listed.addAll(
        capacity.takeFlows(
            named(found, watched.stream().filter(flow -> !fetched.contains(flow))), percent / 2));
    var idle = scope().named().stream().filter(flow -> !found.named().containsKey(flow));
    var settled = capacity.takeSettled(idle.limit(FeedLimits.SETTLED_FLOWS).toList(), percent / 2);
    var range =
        found.behind().stream()
            .filter(flow -> !listed.contains(flow))
            .sorted(comparing(BehindFlow::flow))
            .toList();
    var taken = capacity.takeFlows(range, 100);
    if (taken.isEmpty() && (!range.isEmpty() || capacity.isExceeded())) {
      return Optional.empty();
    }
    var through =
        taken.size() < range.size() ? Optional.of(taken.getLast().flow()) : found.through();
    listed.addAll(taken);
    var part = new Feed.ReportRange(found.after(), through, receipt, hasAllNew, settled);
    return Optional.of(
        new Feed.Report(
            capacity.takeDetails(new ArrayList<>(listed)),
            false,
            found.stalledFlows(),
            Optional.of(part)));
  }

  private static List<BehindFlow> named(UpstreamStore.Report found, Stream<FlowId> flows) {
    return flows.map(found.named()::get).filter(Objects::nonNull).toList();
  }

  /** The bytes that are left in a request, and the flows that its report may still list. */
  static final class ReportBudget {
    private final Feed.Spare spare;
    private int bytes;
    private int flows = FeedLimits.REPORTED_FLOWS;

    ReportBudget(Feed.Spare spare) {
      this(spare, spare.bytes());
    }

    private ReportBudget(Feed.Spare spare, int bytes) {
      this.spare = spare;
      this.bytes = bytes;
    }

    ReportBudget copy() {
      return new ReportBudget(spare, bytes);
    }

    boolean isExceeded() {
      return bytes < 0;
    }

    List<FlowId> takeSettled(List<FlowId> settled, int percent) {
      return take(settled, spare.ofSettled(), percent);
    }

    /** Takes the leading items that fit into a percentage of what is left. */
    <T> List<T> take(List<T> items, ToIntFunction<T> size, int percent) {
      int kept = bytes - bytes * percent / 100;
      int count = 0;
      while (count < items.size() && take(size.applyAsInt(items.get(count)), kept)) {
        count++;
      }
      return items.subList(0, count);
    }

    /** The same for flows of the report, without their details. */
    List<BehindFlow> takeFlows(List<BehindFlow> behind, int percent) {
      var allowed = behind.subList(0, Math.min(behind.size(), flows * percent / 100));
      var taken = take(allowed, flow -> bytesOf(flow.withoutDetail()), percent);
      flows -= taken.size();
      return taken;
    }

    /** Returns flows that were taken, with those of their details that still fit. */
    List<BehindFlow> takeDetails(List<BehindFlow> taken) {
      List<BehindFlow> listed = new ArrayList<>();
      for (var flow : taken) {
        boolean fits =
            flow.detail().isEmpty() || take(bytesOf(flow) - bytesOf(flow.withoutDetail()), 0);
        listed.add(fits ? flow : flow.withoutDetail());
      }
      return listed;
    }

    private int bytesOf(BehindFlow flow) {
      return spare.ofBehind().applyAsInt(flow);
    }

    private boolean take(int size, int kept) {
      boolean fits = bytes - size >= Math.max(0, kept);
      bytes -= fits ? size : 0;
      return fits;
    }
  }
}
