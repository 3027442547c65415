package dev.inorder.spring.embedded;

import dev.inorder.client.internal.FastAppend.Validated;
import dev.inorder.event.EventId;
import dev.inorder.event.Limits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs an {@link AppendStatement}, with the transitions and timeouts of the event's kind. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
final class PlainAppend {
  /** Such an ID needs no escapes in the event's body. */
  private static final Pattern PLAIN_ID = Pattern.compile("[0-9A-Za-z][ !#-\\[\\]-~]{0,254}");

  /** With this many characters of three bytes each, the event cannot exceed its limit. */
  private static final int PAYLOAD_CHARACTERS = 86_000;

  /** A stream can have any number of kinds. */
  private static final int CACHED_STEPS = 10_000;

  private static final String STEP =
      """
      SELECT step ->> 'first' AS first, step ->> 'first_after' AS first_after, step ->> 'next' AS next, step ->> 'after' AS after
      FROM %s.flow_type, coalesce(jsonb_extract_path(rules, 'steps', ?), rules -> 'any_step') AS step
      WHERE type = ? AND digest = ? AND jsonb_exists(step -> 'versions', ?) IS NOT FALSE\
      """;

  private final Map<StepKey, Step> steps = new ConcurrentHashMap<>();

  private record StepKey(String digest, String kind, int schema) {}

  /**
   * A kind's part of {@code flow_type.rules}, which the function {@code append_rules} describes.
   */
  private record Step(
      @Nullable String first,
      @Nullable String firstAfter,
      @Nullable String next,
      @Nullable String after) {}

  static boolean covers(Validated event) {
    return event.schema() >= 1
        && event.schema() <= Limits.LARGEST_SCHEMA
        && event.payload().length() <= PAYLOAD_CHARACTERS
        && PLAIN_ID.matcher(event.flowId()).matches()
        && (event.eventId() == null || PLAIN_ID.matcher(event.eventId()).matches());
  }

  /**
   * Returns the seq, or nothing if a guard has failed.
   *
   * @param sequence the qualified name of the outbox's
   */
  OptionalLong run(Connection connection, Validated event, String sequence) throws SQLException {
    var key = new StepKey(event.type().digest(), event.kind(), event.schema());
    var step = Optional.ofNullable(steps.get(key));
    if (step.isEmpty()) {
      step = findStep(connection, event);
      if (steps.size() >= CACHED_STEPS) {
        steps.clear();
      }
      step.ifPresent(found -> steps.put(key, found));
    }
    return step.isEmpty() ? OptionalLong.empty() : run(connection, event, sequence, step.get());
  }

  private static OptionalLong run(
      Connection connection, Validated event, String sequence, Step step) throws SQLException {
    var expected = event.expectedSeq();
    boolean mayBeFirst = step.first != null && (expected == null || expected == 0);
    boolean mayBeNext = step.next != null && (expected == null || expected != 0);
    if (!mayBeFirst && !mayBeNext) {
      return OptionalLong.empty();
    }
    var schema = event.outbox();
    var append =
        AppendStatement.of(
            new AppendStatement.Variant(schema, mayBeFirst, mayBeNext, event.eventId() != null));
    var id =
        Objects.requireNonNullElseGet(
            event.eventId(), () -> EventId.timeOrdered(Instant.now()).value());
    try (var statement = connection.prepareStatement(append.sql())) {
      int index = 0;
      for (var name : append.parameters()) {
        statement.setString(
            ++index,
            switch (name) {
              case "flow" -> event.flowId();
              case "event" -> id;
              case "kind" -> event.kind();
              case "type" -> event.type().name();
              case "expected" -> Objects.toString(expected, null);
              case "trace" -> event.traceparent();
              case "head" -> head(event, id);
              case "digest" -> event.type().digest();
              case "first" -> step.first;
              case "firstAfter" -> step.firstAfter;
              case "next" -> step.next;
              case "after" -> step.after;
              case "sequence" -> sequence;
              case "path" -> schema + ", pg_temp";
              default -> throw new IllegalStateException("unknown parameter " + name);
            });
      }
      try (var row = statement.executeQuery()) {
        long seq = row.next() ? row.getLong(1) : 0;
        return seq > 0 ? OptionalLong.of(seq) : OptionalLong.empty();
      }
    }
  }

  private static Optional<Step> findStep(Connection connection, Validated event)
      throws SQLException {
    try (var query = connection.prepareStatement(STEP.formatted(event.outbox()))) {
      query.setString(1, event.kind());
      query.setString(2, event.type().name());
      query.setString(3, event.type().digest());
      query.setString(4, Integer.toString(event.schema()));
      try (var row = query.executeQuery()) {
        return row.next()
            ? Optional.of(
                new Step(
                    row.getString("first"),
                    row.getString("first_after"),
                    row.getString("next"),
                    row.getString("after")))
            : Optional.empty();
      }
    }
  }

  /** The event's canonical form up to its seq. */
  private static String head(Validated event, String id) {
    return "{\"event_id\":\""
        + id
        + "\",\"flow_id\":\""
        + event.flowId()
        + "\",\"kind\":\""
        + event.kind()
        + "\",\"payload\":"
        + event.payload()
        + ",\"schema\":"
        + event.schema()
        + ",\"seq\":";
  }
}
