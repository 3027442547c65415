package dev.inorder.producer.model;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the parts of a reader's report have proven (decision 0039). The reader sends its text back
 * with the next part, so the producer stores nothing about a round.
 *
 * @param round the parts since the start of the round hold for the events up to this number
 * @param seenAt as written to the reader's row, which any other write changes
 */
public record ReportReceipt(long fetched, long proven, long round, Instant seenAt) {
  /** A part of the round is missing, so its end proves nothing. */
  private static final long BROKEN = -1;

  private static final Pattern TEXT =
      Pattern.compile("(N)\\.(N)\\.(N)\\.(N)".replace("N", "-?\\d{1,18}"));

  public static Optional<ReportReceipt> parse(String text) {
    var parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new ReportReceipt(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Instant.ofEpochMilli(Long.parseLong(parts.group(4)))))
        : Optional.empty();
  }

  /** Decides what a part adds to a reader's stored progress. */
  public static ReportReceipt of(
      Reader.Progress stored, Reader.Contact contact, ReaderReport.ReportRange part) {
    long fetched = contact.fetched();
    boolean isBack = fetched < stored.fetched();
    var last = part.receipt().filter(ignored -> contact.isContinued() && !isBack);
    // Whatever held up to this number now holds up to the cursor.
    long bridged =
        last.filter(ignored -> part.hasAllNew()).map(ReportReceipt::fetched).orElse(Long.MAX_VALUE);
    long round =
        part.after().isEmpty()
            ? fetched
            : last.filter(each -> each.describes(stored))
                .map(each -> Math.min(each.round, fetched))
                .orElse(BROKEN);
    long proven = Math.max(isBack ? 0 : stored.proven(), part.through().isEmpty() ? round : 0);
    var at = contact.at().truncatedTo(ChronoUnit.MILLIS);
    return new ReportReceipt(
        fetched,
        proven >= bridged ? fetched : proven,
        round >= bridged ? fetched : round,
        at.equals(stored.seenAt()) ? at.plusMillis(1) : at);
  }

  public String text() {
    return fetched + "." + proven + "." + round + "." + seenAt.toEpochMilli();
  }

  /** Whether the reader's progress has reached its cursor. */
  public boolean isCurrent() {
    return proven == fetched;
  }

  /** Whether only a new round can bring the progress up to the cursor. */
  public boolean needsNewRound() {
    return round == BROKEN && !isCurrent();
  }

  public Reader.Progress progress(long stalledFlows) {
    return new Reader.Progress(fetched, proven, stalledFlows, seenAt);
  }

  /** False after a restore, or a report that another replica of either service has made. */
  private boolean describes(Reader.Progress stored) {
    return progress(stored.stalledFlows()).equals(stored);
  }
}
