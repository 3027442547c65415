package dev.inorder.spring.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The common case of the function {@code append_validated} as one plain statement, with the same
 * guards and rows. It has only the parts that an event can need, because starting them is most of
 * its cost (decision 0060).
 *
 * @param parameters the name of each, in their order
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
record AppendStatement(String sql, List<String> parameters) {
  /**
   * This has no row if a guard fails. It comes first, because a migration locks {@code flow_type}
   * first. CASE keeps its conditions in order: at SERIALIZABLE the reads would cause conflicts, and
   * a relay that closes {@code outbox_unqueued} waits only for transactions that have an ID.
   */
  private static final String GUARD =
      """
      guard AS MATERIALIZED (
        SELECT counter, given, (date_part('epoch', clock_timestamp()) * 1000)::bigint AS now_ms, :head::text AS head,
          current_setting('search_path') AS path
        FROM (
          SELECT to_regclass(:sequence) AS counter, pg_sequence_last_value(to_regclass(:sequence)) AS given,
            set_config('inorder.has_position', 'on', true)
        ) AS own
        WHERE CASE WHEN current_setting('transaction_isolation') <> 'serializable' AND pg_current_xact_id() IS NOT NULL THEN
          :digest = (SELECT digest FROM {schema}.flow_type WHERE type = (SELECT type FROM {schema}.flow_type_event WHERE kind = :kind LIMIT 1))
          AND (SELECT restored_at IS NULL AND stamp = {schema}.epoch_stamp(xmin, tableoid) FROM {schema}.epoch ORDER BY number DESC LIMIT 1)
          AND given >= (SELECT position FROM {schema}.outbox_log ORDER BY position DESC LIMIT 1)
          AND given >= (SELECT after_position FROM {schema}.outbox_unqueued WHERE one = 1 AND xmax = '0' AND NOT is_closed) %s END
      )\
      """;

  /** An older snapshot may lack the rows of a rewritten table, which only the function checks. */
  private static final String ID_IS_NEW =
      """
      AND current_setting('transaction_isolation') = 'read committed'
      AND (SELECT true FROM {schema}.outbox_log WHERE event_id = :event) IS NULL
      AND (SELECT true FROM {schema}.typed_archive WHERE event_id = :event) IS NULL\
      """;

  /**
   * A self-transition keeps the due time. EXISTS keeps it from reading flows after a failed guard.
   */
  private static final String NEXT =
      """
      UPDATE {schema}.flow_state SET seq = seq + 1, state = :next::jsonb ->> state, history = {schema}.append_history(history, head, seq),
        due_at = CASE WHEN :next::jsonb ->> state = state THEN due_at ELSE now_ms + (:after::jsonb -> state)::bigint END
      FROM guard WHERE EXISTS (TABLE guard) AND flow_id = :flow AND type = :type
        AND jsonb_exists(:next::jsonb, state) AND seq = coalesce(:expected::bigint, seq) %s
      RETURNING flow_id, seq, history, nextval(counter) AS taken\
      """;

  /** If the flow moves before it is locked, the event that moved it may be this one. */
  private static final String IS_UNMOVED =
      "AND seq = (SELECT seq FROM {schema}.flow_state WHERE flow_id = :flow)";

  private static final String FIRST =
      """
      INSERT INTO {schema}.flow_state (flow_id, seq, state, amount, history, type, due_at)
      SELECT :flow, 1, :first, 0, {schema}.append_history('', head, 0), :type, now_ms + :firstAfter::bigint FROM guard %s
      ON CONFLICT ON CONSTRAINT flow_pkey DO NOTHING RETURNING flow_id, seq, history, nextval(to_regclass(:sequence)) AS taken\
      """;

  /**
   * A position that is not above all earlier ones, as from a cached sequence, is replaced by {@code
   * append_position}, which needs the schema on the search path.
   */
  private static final String ADD =
      """
      added AS (
        INSERT INTO {schema}.outbox_log (position, event_id, flow_id, seq, body, traceparent, committed_at, history)
        SELECT CASE WHEN taken > given THEN taken ELSE (ARRAY[
            set_config('search_path', :path, true), {schema}.append_position()::text, set_config('search_path', path, true)])[2]::bigint END,
          :event, flow_id, seq, concat(head, seq, '}'), :trace, now_ms, history
        FROM guard, moved %s RETURNING seq
      )\
      """;

  /**
   * Reading the guard first turns the trigger outbox_position off before the insert starts. That
   * trigger would run even if nothing is inserted, and affect the application's transaction.
   */
  private static final String RESULT = "SELECT (TABLE added) FROM guard";

  /** Another flow may have just taken the ID. The refusal then rolls back this flow's move. */
  private static final String RESULT_WITH_ID =
      """
      SELECT (
        SELECT coalesce((TABLE added), {schema}.append_refuse(409, format('event %s was just committed in another flow', :event::text))::bigint)
        FROM moved
      ) FROM guard\
      """;

  private static final Pattern PARAMETER = Pattern.compile("(?<![:\\w]):(\\w+)");
  private static final Map<Variant, AppendStatement> BUILT = new ConcurrentHashMap<>();

  /**
   * What an event can be.
   *
   * @param schema the producer's, in quotes
   * @param hasId whether the caller chose it, so that it may be taken
   */
  record Variant(String schema, boolean mayBeFirst, boolean mayBeNext, boolean hasId) {}

  static AppendStatement of(Variant variant) {
    return BUILT.computeIfAbsent(variant, AppendStatement::build);
  }

  private static AppendStatement build(Variant variant) {
    boolean hasId = variant.hasId;
    var next = NEXT.formatted(hasId ? IS_UNMOVED : "");
    var moved =
        variant.mayBeFirst && variant.mayBeNext
            ? "next AS (%s), first AS (%s), moved AS (TABLE next UNION ALL TABLE first)"
                .formatted(next, FIRST.formatted("WHERE NOT EXISTS (TABLE next)"))
            : "moved AS (%s)".formatted(variant.mayBeNext ? next : FIRST.formatted(""));
    var named =
        "WITH %s, %s, %s %s"
            .formatted(
                GUARD.formatted(hasId ? ID_IS_NEW : ""),
                moved,
                ADD.formatted(
                    hasId ? "ON CONFLICT ON CONSTRAINT outbox_event_is_once DO NOTHING" : ""),
                hasId ? RESULT_WITH_ID : RESULT);
    List<String> parameters = new ArrayList<>();
    var sql =
        PARAMETER
            .matcher(named)
            .replaceAll(found -> {
              parameters.add(found.group(1));
              return "?";
            });
    return new AppendStatement(sql.replace("{schema}", variant.schema), List.copyOf(parameters));
  }
}
