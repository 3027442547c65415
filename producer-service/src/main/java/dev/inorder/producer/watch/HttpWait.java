package dev.inorder.producer.watch;

import dev.inorder.event.Ledger;
import dev.inorder.event.Limits;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.kit.http.Request;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.Reader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads the query parameters that make a request wait: for which stage, and how long. */
public final class HttpWait {
  public static final String WAIT = "wait";
  public static final String TIMEOUT_MS = "timeout_ms";
  public static final String READER = "reader";
  public static final Set<String> PARAMETERS = Set.of(WAIT, TIMEOUT_MS, READER);

  private static final int LONGEST_MS = 30_000;
  private static final int DEFAULT_MS = 10_000;

  private HttpWait() {}

  /** A step that is waited for. */
  public record Target(Ledger ledger, long seq) {}

  /** The ledger that {@code wait=applied} names. */
  public static Optional<Ledger> ledger(Map<String, String> query) {
    requireWait(query);
    return HttpQueries.word(query, WAIT, Ledger.class);
  }

  /** The ledger and the step that {@code wait=applied:3} names. */
  public static Optional<Target> target(Map<String, String> query) {
    requireWait(query);
    return Optional.ofNullable(query.get(WAIT))
        .map(value ->
            target(value)
                .orElseThrow(() ->
                    Request.invalid(
                        WAIT,
                        Word.rule(Ledger.class)
                            + ", followed by a colon and a seq, like applied:3")));
  }

  /** Turns a flow's report into that of the reader that the query names, if it names one. */
  public static UnaryOperator<FlowReport> view(Request request, Supplier<List<Reader>> readers) {
    var name = request.query().get(READER);
    if (name == null) {
      return UnaryOperator.identity();
    }
    var names = readers.get().stream().map(Reader::name).toList();
    if (!names.contains(name)) {
      throw Request.invalid(
          READER, "must name a reader that has fetched from this producer: " + names);
    }
    return report -> report.atReaders(name::equals);
  }

  public static Duration longest(Request request) {
    return Duration.ofMillis(request.whole(TIMEOUT_MS, 0, LONGEST_MS).orElse(DEFAULT_MS));
  }

  private static void requireWait(Map<String, String> query) {
    if (query.containsKey(TIMEOUT_MS) && !query.containsKey(WAIT)) {
      throw Request.invalid(TIMEOUT_MS, "requires the wait parameter");
    }
  }

  private static Optional<Target> target(String value) {
    var parts = value.split(":", -1);
    if (parts.length != 2 || !parts[1].matches("[1-9][0-9]{0,15}")) {
      return Optional.empty();
    }
    long seq = Long.parseLong(parts[1]);
    return Word.parse(Ledger.class, parts[0])
        .filter(ignored -> seq <= Limits.LARGEST_INTEGER)
        .map(ledger -> new Target(ledger, seq));
  }
}
