-- Takes events of this schema's source, with the same few statements for a batch of any size (decision 0051). The lock on a
-- flow's first row keeps other workers away from the whole flow. Each search starts at a lower bound, so that it does not
-- read the rows that an old snapshot keeps.
-- A library's worker passes two more arguments as local settings (decision 0072). inorder.retakes = off leaves a rolled-back event
-- to the worker that has rolled it back. inorder.event = look returns an event without taking or locking it, and
-- inorder.event = SEQ SOURCE FLOW takes only that one.
CREATE OR REPLACE FUNCTION subscription_take(own bigint, wanted integer)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET jit = off
SET enable_indexscan = on SET enable_tidscan = on SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off AS $$
#variable_conflict use_column
DECLARE
  first_ready bigint;
  first_retry bigint;
  now_ms bigint;
  -- The position of a failed event whose turn it is.
  retried bigint;
  request constant pg_catalog.text := current_setting('inorder.event', true);
  -- The position of the requested event.
  requested bigint;
  -- The current row.
  is_first boolean;
  is_plain boolean;
  row_address pg_catalog.tid;
  effect_position bigint;
  attempt pg_catalog.text;
  commit_time pg_catalog.text;
  trace pg_catalog.text;
  replay pg_catalog.text;
  stored pg_catalog.bytea;
  opening pg_catalog.bytea;
  closing pg_catalog.bytea;
  -- What a round has taken, and the last flow that it had to cut short.
  addresses pg_catalog.tid[];
  flows pg_catalog.text[] COLLATE pg_catalog."C";
  first_seqs bigint[];
  last_seqs bigint[];
  stopped pg_catalog.text;
  rounds integer;
  -- See take_with_context and replay_of.
  contexts pg_catalog.text[];
  replays pg_catalog.text[];
  setting pg_catalog.text;
  damage pg_catalog.text;
BEGIN
  SELECT (
    SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= (SELECT * FROM subscription_lowest(own))
    ORDER BY position LIMIT 1
  ), (SELECT retry_at FROM subscription_event WHERE subscription = own AND retry_at IS NOT NULL ORDER BY retry_at LIMIT 1)
  INTO first_ready, first_retry;
  IF request <> '' THEN
    now_ms := subscription_now();
    source := (SELECT coalesce(name, source) FROM source AS origin WHERE one = 1);
    IF request = 'look' THEN
      -- The choice among a few keeps workers from all asking for the same event.
      SELECT flow_id, seq INTO flow_id, seq FROM (
        (SELECT flow_id, seq FROM subscription_head AS head WHERE subscription = own AND ready = 1 AND position >= first_ready AND NOT is_taken
          AND (SELECT abs(now_ms - failed_at) FROM subscription_event WHERE ctid = head.address AND attempts > 0) < 1000 IS NOT TRUE
          ORDER BY position LIMIT 4)
        UNION ALL
        (SELECT flow_id, seq FROM subscription_head WHERE subscription = own AND retry_at <= now_ms AND NOT is_taken ORDER BY retry_at LIMIT 1)
      ) AS few ORDER BY gen_random_uuid() LIMIT 1;
    ELSIF split_part(request, ' ', 2) = coalesce(source, '') THEN
      seq := split_part(request, ' ', 1);
      flow_id := substr(request, length(concat(seq, ' ', source, ' ')) + 1);
    END IF;
    SELECT position, attempts + 1, coalesce(is_history, 0)::text || replayed_at::text, retry_at INTO requested, attempt, replay, first_retry
    FROM subscription_event WHERE subscription = own AND flow_id = subscription_take.flow_id COLLATE "C" AND seq = subscription_take.seq;
    IF request = 'look' AND requested IS NOT NULL THEN
      SELECT * INTO event_id, kind, schema, payload FROM subscription_read(flow_id, seq, requested);
      -- The take below reports a damaged event.
      IF payload IS NOT NULL THEN
        SELECT committed_at, traceparent INTO commit_time, trace FROM inbox_log
        WHERE flow_id = subscription_take.flow_id COLLATE "C" AND seq = subscription_take.seq;
        setting := set_config('inorder.context', ARRAY[commit_time, trace, attempt]::text, true)
          || set_config('inorder.replays', coalesce(chr(10) || seq || ' ' || flow_id || chr(9) || replay, ''), true);
        RETURN NEXT;
        RETURN;
      END IF;
    END IF;
    IF first_retry <= now_ms THEN
      UPDATE subscription_event SET ready = 1, retry_at = NULL WHERE ctid = (
        SELECT address FROM subscription_head AS head WHERE subscription = own AND flow_id = subscription_take.flow_id COLLATE "C"
        AND seq = subscription_take.seq AND retry_at <= now_ms AND (NOT is_taken OR current_setting('inorder.retakes', true) = 'on')
        FOR UPDATE OF head SKIP LOCKED)
      RETURNING position INTO retried;
    END IF;
    first_ready := requested;
    first_retry := NULL;
  ELSIF first_retry IS NOT NULL THEN
    -- A failed event is taken alone, so that it cannot roll back others. It goes first in one call of four, which
    -- random() cannot decide, because the caller can set its seed.
    now_ms := subscription_now();
    IF first_retry <= now_ms AND (first_ready IS NULL OR gen_random_uuid() < '40000000-0000-0000-0000-000000000000') THEN
      retried := subscription_retry(own, now_ms);
    END IF;
  END IF;
  IF first_ready IS NULL AND retried IS NULL THEN
    RETURN;
  END IF;

  LOOP
    -- The nested loops stop at the limit, so no first row is locked without being taken, which would count as a rollback.
    FOR source, flow_id, seq, is_first, is_plain, row_address, effect_position, attempt, replay, kind, event_id, stored,
      commit_time, trace IN
      SELECT (SELECT coalesce(name, source) FROM source AS origin WHERE one = 1), head.flow_id, queued.seq, queued.seq = head.seq,
        queued.ctid = head.address OR queued.seq > head.seq AND retry_at IS NULL AND attempts < 2,
        queued.ctid, position, (attempts + 1)::text, coalesce(is_history, 0)::text || replayed_at::text,
        (SELECT kind FROM effect WHERE position = queued.position AND event_id = live.event_id), live.*
      FROM (
        SELECT flow_id, seq, address FROM subscription_head AS head
        WHERE subscription = own AND ready = 1 AND position BETWEEN coalesce(retried, first_ready) AND coalesce(requested, 9223372036854775807)
        AND CASE WHEN retried IS NULL AND current_setting('inorder.retakes', true) = 'off'
          -- The consumer may have counted the rollback just before fail.
          THEN NOT is_taken AND (SELECT abs(subscription_now() - failed_at) FROM subscription_event WHERE ctid = head.address AND attempts > 0) < 1000 IS NOT TRUE
          ELSE NOT is_taken OR (
            SELECT held_until > subscription_now() FROM subscription_bound WHERE subscription = own ORDER BY version DESC LIMIT 1
          ) IS NOT TRUE END
        ORDER BY position FOR UPDATE OF head SKIP LOCKED
      ) AS head CROSS JOIN LATERAL (
        SELECT ctid, seq, position, attempts, retry_at, replayed_at, is_history FROM subscription_event
        WHERE subscription = own AND flow_id = head.flow_id AND seq >= head.seq ORDER BY seq
      ) AS queued LEFT JOIN LATERAL (
        SELECT event_id, convert_to(body, 'UTF8'), committed_at::text, traceparent FROM inbox_log
        WHERE flow_id = head.flow_id AND seq = queued.seq OFFSET 0
      ) AS live ON true
      LIMIT CASE WHEN retried IS NULL THEN wanted ELSE 1 END
    LOOP
      IF NOT is_plain OR flow_id = stopped THEN
        -- A later row has failed before, or the first was rewritten after the query began. A replay does that when it
        -- adds rows, which the query cannot see.
        stopped := flow_id;
        CONTINUE WHEN NOT is_first;
        attempt := (
          SELECT attempts + 1 FROM subscription_event WHERE subscription = own AND flow_id = stopped AND seq = subscription_take.seq);
      END IF;

      -- This is the common case of subscription_read: IDs without escapes, and the schema version of the event before.
      schema := coalesce(schema, 1);
      opening := convert_to('{"event_id":"' || event_id || '","flow_id":"' || flow_id || '","kind":"' || kind || '","payload":{', 'UTF8');
      closing := ('},"schema":' || schema || ',"seq":' || seq || '}')::bytea;
      BEGIN
        payload := CASE WHEN substr(stored, 1, length(opening)) = opening AND substr(stored, length(stored) - length(closing) + 1) = closing
          THEN convert_from(substr(stored, length(opening), length(stored) - length(opening) - length(closing) + 2), 'UTF8')::json END;
      EXCEPTION WHEN data_exception THEN
        payload := NULL;
      END;
      IF payload IS NULL THEN
        SELECT * INTO event_id, kind, schema, payload FROM subscription_read(flow_id, seq, effect_position);
        IF payload IS NULL THEN
          stopped := flow_id;
          damage := subscription_damage(flow_id, seq);
          PERFORM subscription_fail(own, flow_id, seq, damage, NULL, true);
          CONTINUE;
        ELSIF stored IS NULL THEN
          SELECT committed_at, traceparent INTO commit_time, trace FROM (
            SELECT flow_id, seq, committed_at, traceparent FROM typed_archive
            UNION ALL SELECT flow_id, seq, committed_at, traceparent FROM archive
          ) AS old WHERE flow_id = subscription_take.flow_id AND seq = subscription_take.seq LIMIT 1;
        END IF;
      END IF;

      IF is_first THEN
        flows := flows || flow_id;
        first_seqs := first_seqs || seq;
      END IF;
      last_seqs[cardinality(flows)] := seq;
      addresses := addresses || row_address;
      -- An array grows in place only by one element at a time.
      contexts := contexts || commit_time;
      contexts := contexts || trace;
      contexts := contexts || attempt;
      IF replay IS NOT NULL THEN
        replays := replays || (chr(10) || seq || ' ' || flow_id || chr(9) || replay);
      END IF;
      RETURN NEXT;
    END LOOP;

    IF flows IS NOT NULL THEN
      DELETE FROM subscription_event WHERE ctid = ANY (addresses);
      DELETE FROM subscription_cursor WHERE ctid = ANY (ARRAY(
        SELECT (SELECT ctid FROM subscription_cursor WHERE subscription = own AND flow_id = flow ORDER BY seq DESC LIMIT 1)
        FROM unnest(flows) AS flow));
      -- The first flow's cursor queues subscription_guard.
      setting := set_config('inorder.guarded_flow', flows[1], true) || set_config('inorder.taken',
        (concat('0', current_setting('inorder.taken', true))::bigint + cardinality(addresses))::text, true);
      INSERT INTO subscription_cursor (subscription, flow_id, seq) SELECT own, unnest(flows), unnest(last_seqs);
      -- Few flows still have rows: later ones, or taken ones that the consumer has moved to another address meanwhile.
      PERFORM subscription_handled(own, flow, first, last, retried IS NOT NULL)
      FROM (SELECT unnest(flows), unnest(first_seqs), unnest(last_seqs)) AS taken (flow, first, last)
      WHERE (SELECT true FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq >= first ORDER BY seq LIMIT 1);
      EXIT WHEN stopped IS NULL;
      -- Each round may pass over a whole batch, so a shorter one is better than many rounds.
      rounds := coalesce(rounds, 0) + 1;
      EXIT WHEN rounds = 3;
      wanted := wanted - cardinality(addresses);
    END IF;

    -- Another round makes up for the rows that were passed over, or tries a failed event if nothing else could be taken.
    retried := CASE WHEN contexts IS NULL AND stopped IS NULL AND first_retry <= now_ms THEN subscription_retry(own, now_ms) END;
    EXIT WHEN stopped IS NULL AND retried IS NULL;
    SELECT NULL, NULL, NULL, NULL, NULL INTO addresses, flows, first_seqs, last_seqs, stopped;
  END LOOP;

  IF current_setting('transaction_isolation') <> 'read committed' THEN
    PERFORM snapshot_require('{subscription_event, subscription_cursor, subscription_bound, source, effect, inbox_log, typed_archive, archive}');
  END IF;
  IF contexts IS NOT NULL THEN
    setting := set_config('inorder.context', contexts::text, true)
      || set_config('inorder.replays', coalesce(array_to_string(replays, ''), ''), true);
    -- A library's worker confirms its batch by turning the guard off. That does not cover a further take by a handler.
    IF current_setting('inorder.guard', true) = 'on' AND current_setting('inorder.taken')::bigint * 3 = cardinality(contexts) THEN
      setting := set_config('inorder.done', current_setting('inorder.taken'), true);
    END IF;
  ELSIF damage IS NOT NULL THEN
    RAISE USING MESSAGE = damage, ERRCODE = 'data_corrupted';
  END IF;
END $$;
