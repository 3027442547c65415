package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.storage.service.Storage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a check found, and how much it looked at. */
public final class Report {
  /** Of each kind of fault this many are told one by one. */
  static final int TOLD = 20;

  /** Characters of a fault's description, which may quote large events. */
  private static final int LONGEST = 2_000;

  private final List<Fault> told = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Map<Kind, Long> found = new EnumMap<>(Kind.class);
  private final Map<Count, Long> counts = new EnumMap<>(Count.class);

  private final Set<Side> sides = EnumSet.noneOf(Side.class);
  private Optional<Storage> additionalSource = Optional.empty();

  /** Whose counts are shown. Without a relay, the producer marks nothing as accepted. */
  enum Side {
    PRODUCER,
    RELAY,
    CONSUMER
  }

  /** What is counted, by the words of the protocol. */
  public enum Count {
    FLOWS,
    COMMITTED,
    ACCEPTED,
    QUARANTINED,
    RECEIVED,
    PENDING,
    BLOCKED,
    APPLIED,
    VOIDED,
    ACKNOWLEDGED,
    /** Events that the producer's bases stand in for. */
    DELETED_AT_PRODUCER,
    /** The same at the consumer, which never had them if it started at a base. */
    DELETED_AT_CONSUMER
  }

  /** Several reports as one. */
  public static Report sum(List<Report> reports) {
    var sum = new Report();
    for (var each : reports) {
      sum.told.addAll(each.told);
      sum.warnings.addAll(each.warnings);
      sum.sides.addAll(each.sides);
      each.found.forEach((kind, number) -> sum.found.merge(kind, number, Long::sum));
      each.counts.forEach((what, number) -> sum.counts.merge(what, number, Long::sum));
    }
    return sum;
  }

  void add(Kind kind, String where, String what) {
    if (found.merge(kind, 1L, Long::sum) <= TOLD) {
      told.add(
          new Fault(
              kind, where, what.length() > LONGEST ? what.substring(0, LONGEST) + "…" : what));
    }
  }

  Report of(Storage source) {
    additionalSource = Optional.of(source);
    return this;
  }

  /** The consumer's database that was checked, if the producer is not its first source. */
  public Optional<Storage> additionalSource() {
    return additionalSource;
  }

  void cover(Side side) {
    sides.add(side);
  }

  void warn(String warning) {
    warnings.add(warning);
  }

  /**
   * What the check could not verify, and the events that subscriptions have missed. These are not
   * faults.
   */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  void count(Count what) {
    count(what, 1);
  }

  void count(Count what, long number) {
    counts.merge(what, number, Long::sum);
  }

  /** The faults that are told one by one. */
  public List<Fault> faults() {
    return List.copyOf(told);
  }

  public boolean isInOrder() {
    return found.isEmpty();
  }

  /** Whether the check got as far as comparing the two databases. */
  boolean isCompared() {
    return count(Kind.DAMAGED_FILE) + count(Kind.UNKNOWN_SOURCE) == 0;
  }

  public long count(Kind kind) {
    return found.getOrDefault(kind, 0L);
  }

  public long counted(Count what) {
    return counts.getOrDefault(what, 0L);
  }

  /** The whole report, for people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    warnings.forEach(warning -> lines.add("warning: " + warning));
    told.forEach(fault -> lines.add(fault.line()));
    found.forEach((kind, number) -> {
      if (number > TOLD) {
        lines.add("%s: and %d more".formatted(kind.label(), number - TOLD));
      }
    });
    if (isCompared()) {
      lines.addAll(counted());
    }
    if (counted(Count.VOIDED) + counted(Count.ACKNOWLEDGED) > 0) {
      lines.add(
          "operator actions: %d voided, %d acknowledged"
              .formatted(counted(Count.VOIDED), counted(Count.ACKNOWLEDGED)));
    }
    long faults = found.values().stream().mapToLong(Long::longValue).sum();
    lines.add(
        isInOrder()
            ? "No inconsistencies found."
            : faults + (faults == 1 ? " inconsistency found." : " inconsistencies found."));
    return lines;
  }

  private List<String> counted() {
    List<String> lines = new ArrayList<>();
    if (sides.contains(Side.PRODUCER)) {
      var line =
          "producer: %d flows, %d committed"
              .formatted(counted(Count.FLOWS), counted(Count.COMMITTED));
      var relay =
          ", %d accepted, %d quarantined"
              .formatted(counted(Count.ACCEPTED), counted(Count.QUARANTINED));
      lines.add(sides.contains(Side.RELAY) || counted(Count.ACCEPTED) > 0 ? line + relay : line);
      deleted("producer", Count.DELETED_AT_PRODUCER).ifPresent(lines::add);
    }
    if (sides.contains(Side.CONSUMER)) {
      lines.add(
          "consumer: %d in the inbox: %d applied, %d pending, %d blocked"
              .formatted(
                  counted(Count.RECEIVED),
                  counted(Count.APPLIED),
                  counted(Count.PENDING),
                  counted(Count.BLOCKED)));
      deleted("consumer", Count.DELETED_AT_CONSUMER).ifPresent(lines::add);
    }
    return lines;
  }

  private Optional<String> deleted(String side, Count count) {
    return Optional.of(counted(count))
        .filter(events -> events > 0)
        .map(events ->
            "%s: %d deleted; their flows are checked from their bases".formatted(side, events));
  }
}
