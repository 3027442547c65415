-- take and fail are for applications; the functions named subscription_* are internal. At each start the consumer sets
-- the search_path of those that have one to their own schema.

CREATE FUNCTION subscription_now() RETURNS bigint LANGUAGE sql
AS 'SELECT CAST(date_part(''epoch'', clock_timestamp()) * 1000 AS bigint)';

-- When to retry after so many attempts: the same backoff as for webhooks.
CREATE FUNCTION subscription_retry_at(attempts integer) RETURNS bigint LANGUAGE sql
AS 'SELECT subscription_now() + CAST(least(1000 * 2 ^ least(attempts - 1, 8), 180000) * (1 - random() / 4) AS bigint)';

-- The schema of each source. Another role could create a schema with such a name, so the owner must match too.
CREATE FUNCTION subscription_schemas() RETURNS SETOF name LANGUAGE sql STABLE AS $$
  SELECT nspname FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace
  WHERE proname = 'subscription_take' AND proowner = to_regrole(quote_ident(current_user))
  AND starts_with(nspname, current_schema())
  AND substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
$$;

CREATE FUNCTION subscription_for_workers(wanted text) RETURNS subscription LANGUAGE plpgsql STABLE AS $$
DECLARE
  found_one subscription;
BEGIN
  SELECT * INTO found_one FROM subscription WHERE name = wanted;
  IF NOT FOUND THEN
    RAISE 'subscription % does not exist', quote_nullable(wanted)
    USING ERRCODE = 'undefined_object', HINT = 'Create it at the consumer with PUT /subscriptions/{name}.';
  ELSIF found_one.definition::json -> 'webhook' IS NOT NULL THEN
    RAISE 'subscription % is delivered by webhook', quote_literal(wanted)
    USING ERRCODE = 'wrong_object_type', HINT = 'Create another subscription without "webhook".';
  END IF;
  RETURN found_one;
END $$;

-- An event as take returns it. The payload is cut out of the canonical text, because the JSON operators reject \u0000.
CREATE FUNCTION subscription_read(flow text, number bigint, effect_position bigint,
  OUT event_id text, OUT kind text, OUT schema integer, OUT payload json)
LANGUAGE plpgsql STABLE AS $$
DECLARE
  stored text;
  first integer;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, coalesce(
    (SELECT body FROM inbox_log WHERE flow_id = flow AND seq = number),
    (SELECT body FROM archived WHERE flow_id = flow AND seq = number))
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  first := strpos(stored, ',"payload":{') + 11;
  last := length(stored) - strpos(reverse(right(stored, 48)), ':"amehcs",}') - 9;
  IF (starts_with(stored, '{"event_id":' || to_json(event_id) || ',"flow_id":' || to_json(flow) || ',"kind":"' || kind || '","payload":{')
    AND right(stored, length(number::text) + 8) = ',"seq":' || number || '}') IS NOT TRUE
  THEN
    RAISE 'the stored body of seq % of flow % is damaged', number, quote_literal(flow)
    USING ERRCODE = 'data_corrupted', HINT = 'Evict the event, so that the producer''s copy replaces it.';
  END IF;
  schema := split_part(substr(stored, last + 11), ',', 1);
  payload := substr(stored, first, last - first + 1);
END $$;

-- Takes events of this schema's source. The lock on a flow's first row keeps other workers away from the whole flow.
-- Statements name rows by key, so that they follow a row that the consumer has updated meanwhile.
CREATE FUNCTION subscription_take(own bigint, wanted integer)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET jit = off
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  heads refcursor;
  queued record;
  taken integer := 0;
  may_retake boolean := NOT EXISTS (
    SELECT FROM subscription_feed WHERE subscription = own AND held_until > subscription_now());
BEGIN
  source := (SELECT origin.source FROM source AS origin WHERE one = 1);
  -- A failed event is taken alone, so that it cannot roll back others. It goes first in one call of four.
  <<turns>>
  FOR turn IN (CASE WHEN random() < 0.25 THEN 0 ELSE 1 END) .. 2 LOOP
    IF turn = 1 THEN
      OPEN heads FOR SELECT head.flow_id FROM subscription_event AS head
      WHERE subscription = own AND ready = 1 AND (may_retake OR head.xmax = '0' OR head.xmax = head.xmin) AND head.seq = (
        SELECT e.seq FROM subscription_event AS e WHERE e.subscription = own AND e.flow_id = head.flow_id ORDER BY 1 LIMIT 1)
      ORDER BY position FOR UPDATE SKIP LOCKED;
    ELSE
      OPEN heads FOR SELECT head.flow_id FROM subscription_event AS head
      WHERE subscription = own AND retry_at <= (SELECT subscription_now()) AND (head.xmax = '0' OR head.xmax = head.xmin)
      AND head.seq = (
        SELECT e.seq FROM subscription_event AS e WHERE e.subscription = own AND e.flow_id = head.flow_id ORDER BY 1 LIMIT 1)
      ORDER BY retry_at FOR UPDATE SKIP LOCKED;
    END IF;
    WHILE taken < (CASE WHEN turn = 1 THEN wanted ELSE 1 END) LOOP
      FETCH heads INTO flow_id;
      EXIT WHEN NOT FOUND;
      seq := NULL;
      FOR queued IN
        SELECT e.seq, e.position, e.retry_at FROM subscription_event AS e
        WHERE e.subscription = own AND e.flow_id = subscription_take.flow_id COLLATE "C"
        ORDER BY e.seq LIMIT (CASE WHEN turn = 1 THEN wanted - taken ELSE 1 END)
      LOOP
        EXIT WHEN seq IS NOT NULL AND queued.retry_at IS NOT NULL;
        seq := queued.seq;
        SELECT * INTO event_id, kind, schema, payload FROM subscription_read(flow_id, seq, queued.position);
        taken := taken + 1;
        RETURN NEXT;
      END LOOP;
      PERFORM subscription_handled(own, flow_id, seq);
    END LOOP;
    CLOSE heads;
    EXIT turns WHEN taken > 0;
  END LOOP;
END $$;

CREATE FUNCTION subscription_handled(own bigint, flow text, last bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH removed AS (DELETE FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq <= last)
  INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (own, flow, last)
  ON CONFLICT (subscription, flow_id) DO UPDATE SET seq = excluded.seq;
  -- A statement of its own, to see rows that were queued while the DELETE waited.
  UPDATE subscription_event SET ready = 1 WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1);
END $$;

-- Backs off an event if this schema has it. Without may_write it only tells whether it does.
CREATE FUNCTION subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean)
RETURNS boolean LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off
SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  taker xid;
BEGIN
  SELECT xmax INTO taker FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq = number
  AND (origin IS NULL OR origin = (SELECT source FROM source WHERE one = 1));
  IF FOUND AND may_write THEN
    -- The rest of the batch is not to blame for the rollback. Rewriting its rows clears their xmax.
    UPDATE subscription_event SET ready = 1 WHERE taker <> '0' AND ctid = ANY (ARRAY(
      SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000))
      AND xmax = taker FOR UPDATE SKIP LOCKED));
    -- The consumer may have counted the rollback before this call.
    UPDATE subscription_event
    SET attempts = attempts + (error IS DISTINCT FROM subscription_rollback_error())::integer,
      retry_at = subscription_retry_at(attempts + (error IS DISTINCT FROM subscription_rollback_error())::integer),
      ready = 0, error = left(coalesce(why, ''), 1000), failed_at = subscription_now()
    WHERE subscription = own AND flow_id = flow AND seq = number;
  END IF;
  RETURN FOUND;
END $$;

CREATE FUNCTION subscription_rollback_error() RETURNS text LANGUAGE sql IMMUTABLE
AS $$ SELECT 'a worker took the event and did not commit or call fail' $$;

-- A worker that dies cannot call fail, but its rolled-back transaction leaves its ID in the xmax of the rows it took.
-- The consumer counts that as an attempt, and backs an event off from the second one. (A transaction that locks a row
-- and then updates it leaves xmax = xmin.)
CREATE FUNCTION subscription_count_rollbacks(own bigint) RETURNS void LANGUAGE plpgsql
SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  flow text;
  oldest bigint;
  taker text;
BEGIN
  FOR flow IN
    SELECT flow_id FROM subscription_event WHERE ctid = ANY (ARRAY(
      (SELECT ctid FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000)
      UNION ALL
      (SELECT ctid FROM subscription_event WHERE subscription = own AND retry_at <= (SELECT subscription_now())
        ORDER BY retry_at LIMIT 5000)))
    AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED
  LOOP
    UPDATE subscription_event
    SET attempts = attempts + 1, error = subscription_rollback_error(), failed_at = subscription_now(),
      ready = CASE WHEN attempts = 0 THEN ready ELSE 0 END,
      retry_at = CASE WHEN attempts > 0 THEN subscription_retry_at(attempts) END
    WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE subscription = own AND flow_id = flow ORDER BY seq LIMIT 1000))
      AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED));
  END LOOP;
  -- A worker that takes the same events again at once keeps them locked. If the oldest taken row has a new taker since
  -- the last call, take leaves rolled-back rows alone until they are counted.
  SELECT position, xmax::text INTO oldest, taker FROM (
    SELECT position, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000
  ) AS first WHERE xmax <> '0' AND xmax <> xmin LIMIT 1;
  UPDATE subscription_feed SET watched = oldest, watched_xmax = taker, held_until = CASE
    WHEN watched = oldest AND (watched_xmax <> taker OR held_until IS NOT NULL) THEN subscription_now() + 5000 END
  WHERE subscription = own AND coalesce(watched, oldest) IS NOT NULL;
END $$;

CREATE FUNCTION take(subscription text, max_events integer DEFAULT 100)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  own record := subscription_for_workers(subscription);
  place name;
  taken bigint;
BEGIN
  IF (max_events BETWEEN 1 AND 1000) IS NOT TRUE THEN
    RAISE 'max_events is %, but must be from 1 to 1000', max_events USING ERRCODE = 'invalid_parameter_value';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() WHERE own.paused_at IS NULL ORDER BY random() LOOP
    RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own.id, max_events;
    GET DIAGNOSTICS taken = ROW_COUNT;
    IF taken > 0 THEN
      PERFORM set_config('inorder.taken_' || own.id, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $$;

CREATE FUNCTION fail(subscription text, flow_id text, seq bigint, error text, source text DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  own record := subscription_for_workers(subscription);
  call constant text := 'SELECT %I.subscription_fail($1, $2, $3, $4, $5, $6)';
  place name;
  holder name;
  has_it boolean;
BEGIN
  IF current_setting('inorder.taken_' || own.id, true) = 'on' THEN
    RAISE 'fail was called in the transaction that took the events; a commit would mark them as handled'
    USING ERRCODE = 'invalid_transaction_state', HINT = 'Roll back first, then call fail.';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() LOOP
    EXECUTE format(call, place) INTO has_it USING own.id, flow_id, seq, error, source, false;
    IF has_it AND holder IS NOT NULL THEN
      RAISE 'several sources have seq % of flow %', seq, quote_literal(flow_id)
      USING ERRCODE = 'ambiguous_parameter', HINT = 'Pass the source that take returned as the fifth argument.';
    ELSIF has_it THEN
      holder := place;
    END IF;
  END LOOP;
  IF holder IS NOT NULL THEN
    EXECUTE format(call, holder) INTO has_it USING own.id, flow_id, seq, error, source, true;
  END IF;
  RETURN holder IS NOT NULL AND has_it;
END $$;

REVOKE ALL ON FUNCTION take, fail FROM PUBLIC;
