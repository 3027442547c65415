-- Takes events of this schema's source. The lock on a flow's first row keeps other workers away from the whole flow.
-- Statements name rows by key, so that they follow a row that the consumer has updated meanwhile. Each starts at a
-- lower bound, so that it does not read the rows that an old snapshot keeps.
CREATE OR REPLACE FUNCTION subscription_take(own bigint, wanted integer)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET jit = off
SET enable_indexscan = on SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  heads pg_catalog.refcursor;
  first bigint;
  last bigint;
  queued pg_catalog.record;
  damage pg_catalog.text;
  taken integer := 0;
  -- See take_with_context.
  wants_context constant boolean := current_setting('inorder.context', true) = 'wanted';
  contexts pg_catalog.text[];
  event pg_catalog.record;
  now_ms constant bigint := subscription_now();
  may_retake boolean;
  has_due boolean;
BEGIN
  SELECT (SELECT coalesce(origin.name, origin.source) FROM source AS origin WHERE one = 1),
    (SELECT true FROM subscription_event WHERE subscription = own AND retry_at <= now_ms ORDER BY retry_at LIMIT 1),
    (SELECT held_until > now_ms FROM subscription_bound WHERE subscription = own ORDER BY version DESC LIMIT 1) IS NOT TRUE
  INTO source, has_due, may_retake;
  -- A failed event is taken alone, so that it cannot roll back others. It goes first in one call of four, which
  -- random() cannot decide, because the caller can set its seed.
  <<turns>>
  FOR turn IN (CASE WHEN has_due AND gen_random_uuid() < '40000000-0000-0000-0000-000000000000' THEN 0 ELSE 1 END)
    .. (CASE WHEN has_due THEN 2 ELSE 1 END)
  LOOP
    IF turn = 1 THEN
      OPEN heads FOR SELECT head.flow_id, head.seq FROM subscription_head AS head
      WHERE subscription = own AND ready = 1 AND (may_retake OR NOT is_taken) AND position >= (SELECT least(
        coalesce((SELECT position FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1), 0),
        (SELECT position FROM subscription_bound WHERE subscription = own AND version = 0 ORDER BY position LIMIT 1)))
      ORDER BY position FOR UPDATE OF head SKIP LOCKED;
    ELSE
      OPEN heads FOR SELECT head.flow_id, head.seq FROM subscription_head AS head
      WHERE subscription = own AND retry_at <= now_ms AND NOT is_taken
      ORDER BY retry_at FOR UPDATE OF head SKIP LOCKED;
    END IF;
    WHILE taken < (CASE WHEN turn = 1 THEN wanted ELSE 1 END) LOOP
      FETCH heads INTO flow_id, first;
      EXIT WHEN NOT FOUND;
      last := NULL;
      FOR queued IN
        SELECT e.seq, e.position, e.attempts, e.retry_at IS NOT NULL OR e.attempts > 1 AS has_failed,
          (SELECT ARRAY[committed_at::text, traceparent] FROM inbox_log AS live
            WHERE wants_context AND live.flow_id = e.flow_id AND live.seq = e.seq) AS context
        FROM subscription_event AS e
        WHERE e.subscription = own AND e.flow_id = subscription_take.flow_id COLLATE "C" AND e.seq >= first
        ORDER BY e.seq LIMIT (CASE WHEN turn = 1 THEN wanted - taken ELSE 1 END)
      LOOP
        EXIT WHEN last IS NOT NULL AND queued.has_failed;
        seq := queued.seq;
        event := subscription_read(flow_id, seq, queued.position);
        event_id := event.event_id;
        kind := event.kind;
        schema := event.schema;
        payload := event.payload;
        IF payload IS NULL THEN
          damage := subscription_damage(flow_id, seq);
          PERFORM subscription_fail(own, flow_id, seq, damage, NULL, true);
          EXIT;
        END IF;
        IF wants_context THEN
          IF queued.context IS NULL THEN
            SELECT ARRAY[committed_at::text, traceparent] INTO queued.context FROM (
              SELECT e.flow_id, e.seq, committed_at, traceparent FROM typed_archive AS e
              UNION ALL SELECT e.flow_id, e.seq, committed_at, traceparent FROM archive AS e
            ) AS stored WHERE stored.flow_id = subscription_take.flow_id COLLATE "C" AND stored.seq = queued.seq LIMIT 1;
          END IF;
          contexts[3 * taken + 1] := queued.context[1];
          contexts[3 * taken + 2] := queued.context[2];
          contexts[3 * taken + 3] := queued.attempts + 1;
        END IF;
        last := seq;
        taken := taken + 1;
        RETURN NEXT;
      END LOOP;
      IF last IS NOT NULL THEN
        PERFORM subscription_handled(own, flow_id, first, last, turn <> 1);
      END IF;
    END LOOP;
    CLOSE heads;
    EXIT turns WHEN taken > 0;
  END LOOP;
  IF damage IS NOT NULL AND taken = 0 THEN
    RAISE USING MESSAGE = damage, ERRCODE = 'data_corrupted';
  ELSIF contexts IS NOT NULL THEN
    PERFORM set_config('inorder.context', contexts::text, true);
  END IF;
END $$;
