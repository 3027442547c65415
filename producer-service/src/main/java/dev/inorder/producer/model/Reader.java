package dev.inorder.producer.model;

import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.producer.model.FeedCursor.FeedPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A consumer that reads the feed.
 *
 * @param consumer the identity of its database
 * @param url where its consumer listens, as seen from here
 * @param pastTypes every type that it has ever read, and so gets the erasures of
 * @param isNarrowed whether its token has taken away a type that it still requests, or whose
 *     erasures it lacks
 * @param copy empty for a reader of release 0.3
 */
public record Reader(
    String name,
    String consumer,
    TypeFilter filter,
    Optional<String> url,
    Start start,
    Progress progress,
    Optional<Comparison> comparison,
    TypeFilter pastTypes,
    boolean isNarrowed,
    Optional<Copy> copy) {
  /**
   * A consumer that another database has displaced holds back deletion this long, in case it
   * returns.
   */
  public static final Duration RETURN_PERIOD = Duration.ofMinutes(30);

  public static final String BOOKMARK_RULE = "must be 1 to 200 letters, digits or dots";
  public static final Predicate<String> IS_BOOKMARK =
      Pattern.compile("[A-Za-z0-9.]{1,200}").asMatchPredicate();

  /**
   * The copy of the reader's database whose progress this is.
   *
   * @param bookmark the text that it last sent, from which it can tell that it was rolled back
   */
  public record Copy(ReaderInstance instance, Instant since, String bookmark) {}

  public boolean isAt(ReaderInstance instance) {
    return copy.filter(own -> own.instance.id().equals(instance.id())).isPresent();
  }

  /** Whether this row also has the database's current location and host. */
  public boolean hasAdmitted(ReaderInstance instance) {
    return copy.filter(own -> own.instance.equals(instance)).isPresent();
  }

  /** When this copy first fetched. */
  public Instant since() {
    return copy.map(Copy::since).orElse(start.at);
  }

  /**
   * Whether two copies have both fetched since the later one appeared, which a restore does not
   * explain.
   */
  public boolean overlaps(Reader other) {
    return !progress.seenAt.isBefore(other.since()) && !other.progress.seenAt.isBefore(since());
  }

  /**
   * The reader reads the events after a number. Its row was created at that time, in whole
   * milliseconds.
   */
  public record Start(long number, Instant at) {}

  /**
   * What it last reported.
   *
   * @param fetched the number of its cursor
   * @param proven it has applied the events up to this number, except for its {@link BehindFlow}s
   */
  public record Progress(long fetched, long proven, long stalledFlows, Instant seenAt) {}

  /** Whether it has events that the producer lost in the restore that was detected at that time. */
  public record Comparison(Instant restoredAt, boolean isAhead) {}

  /** Empty unless the producer is restored, and the reader has fetched since. */
  public Optional<Boolean> isAhead(Epoch epoch) {
    return epoch
        .restored()
        .flatMap(restored ->
            comparison
                .filter(each -> each.restoredAt.equals(restored.since()))
                .map(Comparison::isAhead));
  }

  /**
   * A fetch after a number of the feed.
   *
   * @param isContinued whether that is the number of the reader's cursor, so it is not sent back
   * @param lacksErasures whether its token withholds those of a type that it has stored
   */
  public record Contact(
      String name,
      TypeFilter filter,
      Optional<String> url,
      long fetched,
      boolean isContinued,
      FeedPoint anchor,
      ReaderReport report,
      Instant at,
      Optional<ReaderInstance> instance,
      Optional<String> bookmark,
      TypeFilter pastTypes,
      boolean requestsAllTypes,
      boolean lacksErasures) {}

  /**
   * The flow types that a reader gets.
   *
   * @param types empty for all
   */
  public record TypeFilter(SortedSet<String> types) {
    public static TypeFilter of(Collection<String> types) {
      return new TypeFilter(new TreeSet<>(types));
    }

    public static TypeFilter parse(String text) {
      return of(text.isEmpty() ? List.of() : List.of(text.split(",", -1)));
    }

    public boolean matches(String type) {
      return types.isEmpty() || types.contains(type);
    }

    /** Whether this matches every type that the other does. */
    public boolean covers(TypeFilter other) {
      return types.isEmpty() || (!other.types.isEmpty() && types.containsAll(other.types));
    }

    /** The types that either matches. It is all types if they are too many for a cursor. */
    public TypeFilter union(TypeFilter other) {
      var both = of(Stream.concat(types.stream(), other.types.stream()).toList());
      return types.isEmpty()
              || other.types.isEmpty()
              || both.toString().length() > FeedCursor.LONGEST
          ? of(List.of())
          : both;
    }

    @Override
    public String toString() {
      return String.join(",", types);
    }
  }

  /**
   * How far one reader has come with one flow. It may lag, and never overstates.
   *
   * @param stalled why the reader does not go on by itself
   * @param voided the seqs that an operator skipped there
   * @param acknowledged the seqs at which an operator let another event stand there
   */
  public record ReaderProgress(
      String name,
      long accepted,
      long applied,
      Optional<BehindFlow> stalled,
      List<Long> voided,
      List<Long> acknowledged) {
    public static final String VOID = "void";
    public static final String ACKNOWLEDGE = "acknowledge";
    public static final Set<String> ACTS = Set.of(VOID, ACKNOWLEDGE);
  }
}
