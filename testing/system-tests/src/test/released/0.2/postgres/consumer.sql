SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA inbox;
CREATE SCHEMA inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8;
CREATE FUNCTION inbox.fail(subscription text, flow_id text, seq bigint, error text, source text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $_$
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
END $_$;
CREATE FUNCTION inbox.inbox_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  EXECUTE format(
    'DELETE FROM %I.inbox_pending WHERE (flow_id, seq) IN (SELECT flow_id, seq FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
CREATE FUNCTION inbox.inbox_insert() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.position := coalesce(NEW.position, nextval(pg_get_serial_sequence('inbox_log', 'position')));
  INSERT INTO inbox_log (position, event_id, flow_id, seq, body, traceparent, received_at, voided)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.received_at,
    coalesce(NEW.voided, 0));
  IF NEW.state IS DISTINCT FROM 'applied' THEN
    INSERT INTO inbox_pending VALUES (NEW.position, NEW.seq, NEW.flow_id, coalesce(NEW.state, 'pending'), NEW.reason);
  END IF;
  RETURN NEW;
END $$;
CREATE FUNCTION inbox.json_each(list text) RETURNS TABLE(value text)
    LANGUAGE sql IMMUTABLE
    AS $$SELECT json_array_elements_text(list::json)$$;
CREATE FUNCTION inbox.json_extract(element text, path text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> '{}'$$;
CREATE FUNCTION inbox.subscription_count_rollbacks(own bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE FUNCTION inbox.subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE inbox.subscription (
    name text NOT NULL COLLATE pg_catalog."C",
    id bigint NOT NULL,
    definition text NOT NULL,
    declared smallint NOT NULL,
    starts text NOT NULL,
    paused_at bigint,
    paused_reason text,
    down_at bigint,
    down_reason text,
    lease_owner text,
    lease_until timestamp with time zone
);
CREATE FUNCTION inbox.subscription_for_workers(wanted text) RETURNS inbox.subscription
    LANGUAGE plpgsql STABLE
    AS $$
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
CREATE FUNCTION inbox.subscription_handled(own bigint, flow text, last bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  WITH removed AS (DELETE FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq <= last)
  INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (own, flow, last)
  ON CONFLICT (subscription, flow_id) DO UPDATE SET seq = excluded.seq;
  -- A statement of its own, to see rows that were queued while the DELETE waited.
  UPDATE subscription_event SET ready = 1 WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1);
END $$;
CREATE FUNCTION inbox.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
CREATE FUNCTION inbox.subscription_read(flow text, number bigint, effect_position bigint, OUT event_id text, OUT kind text, OUT schema integer, OUT payload json) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  stored bytea;
  head bytea;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, (SELECT convert_to(body, 'UTF8') FROM inbox_log WHERE flow_id = flow AND seq = number)
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  IF stored IS NULL THEN
    stored := (SELECT convert_to(body, 'UTF8') FROM archived WHERE flow_id = flow AND seq = number);
  END IF;
  head := convert_to(concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow), ',"kind":"', kind, '","payload":{'), 'UTF8');
  schema := substring(encode(substr(stored, length(stored) - 47), 'escape') FROM '},"schema":([0-9]{1,5}),"seq":');
  last := length(stored) - length(concat(',"schema":', schema, ',"seq":', number, '}'));
  IF (substr(stored, 1, length(head)) = head AND substr(stored, last) = concat('},"schema":', schema, ',"seq":', number, '}')::bytea) IS NOT TRUE THEN
    RAISE 'the stored body of seq % of flow % is damaged', number, quote_literal(flow)
    USING ERRCODE = 'data_corrupted', HINT = 'Evict the event, so that the producer''s copy replaces it.';
  END IF;
  payload := convert_from(substr(stored, length(head), last - length(head) + 1), 'UTF8');
END $$;
CREATE FUNCTION inbox.subscription_retry_at(attempts integer) RETURNS bigint
    LANGUAGE sql
    AS $$SELECT subscription_now() + CAST(least(1000 * 2 ^ least(attempts - 1, 8), 180000) * (1 - random() / 4) AS bigint)$$;
CREATE FUNCTION inbox.subscription_rollback_error() RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT 'a worker took the event and did not commit or call fail' $$;
CREATE FUNCTION inbox.subscription_schemas() RETURNS SETOF name
    LANGUAGE sql STABLE
    AS $_$
  SELECT nspname FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace
  WHERE proname = 'subscription_take' AND proowner = to_regrole(quote_ident(current_user))
  AND starts_with(nspname, current_schema())
  AND substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
$_$;
CREATE FUNCTION inbox.subscription_take(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE FUNCTION inbox.take(subscription text, max_events integer DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $_$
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
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.fail(subscription text, flow_id text, seq bigint, error text, source text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $_$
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
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  EXECUTE format(
    'DELETE FROM %I.inbox_pending WHERE (flow_id, seq) IN (SELECT flow_id, seq FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_insert() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.position := coalesce(NEW.position, nextval(pg_get_serial_sequence('inbox_log', 'position')));
  INSERT INTO inbox_log (position, event_id, flow_id, seq, body, traceparent, received_at, voided)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.received_at,
    coalesce(NEW.voided, 0));
  IF NEW.state IS DISTINCT FROM 'applied' THEN
    INSERT INTO inbox_pending VALUES (NEW.position, NEW.seq, NEW.flow_id, coalesce(NEW.state, 'pending'), NEW.reason);
  END IF;
  RETURN NEW;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.json_each(list text) RETURNS TABLE(value text)
    LANGUAGE sql IMMUTABLE
    AS $$SELECT json_array_elements_text(list::json)$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.json_extract(element text, path text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> '{}'$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_count_rollbacks(own bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription (
    name text NOT NULL COLLATE pg_catalog."C",
    id bigint NOT NULL,
    definition text NOT NULL,
    declared smallint NOT NULL,
    starts text NOT NULL,
    paused_at bigint,
    paused_reason text,
    down_at bigint,
    down_reason text,
    lease_owner text,
    lease_until timestamp with time zone
);
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_for_workers(wanted text) RETURNS inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription
    LANGUAGE plpgsql STABLE
    AS $$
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_handled(own bigint, flow text, last bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  WITH removed AS (DELETE FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq <= last)
  INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (own, flow, last)
  ON CONFLICT (subscription, flow_id) DO UPDATE SET seq = excluded.seq;
  -- A statement of its own, to see rows that were queued while the DELETE waited.
  UPDATE subscription_event SET ready = 1 WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1);
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_read(flow text, number bigint, effect_position bigint, OUT event_id text, OUT kind text, OUT schema integer, OUT payload json) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  stored bytea;
  head bytea;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, (SELECT convert_to(body, 'UTF8') FROM inbox_log WHERE flow_id = flow AND seq = number)
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  IF stored IS NULL THEN
    stored := (SELECT convert_to(body, 'UTF8') FROM archived WHERE flow_id = flow AND seq = number);
  END IF;
  head := convert_to(concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow), ',"kind":"', kind, '","payload":{'), 'UTF8');
  schema := substring(encode(substr(stored, length(stored) - 47), 'escape') FROM '},"schema":([0-9]{1,5}),"seq":');
  last := length(stored) - length(concat(',"schema":', schema, ',"seq":', number, '}'));
  IF (substr(stored, 1, length(head)) = head AND substr(stored, last) = concat('},"schema":', schema, ',"seq":', number, '}')::bytea) IS NOT TRUE THEN
    RAISE 'the stored body of seq % of flow % is damaged', number, quote_literal(flow)
    USING ERRCODE = 'data_corrupted', HINT = 'Evict the event, so that the producer''s copy replaces it.';
  END IF;
  payload := convert_from(substr(stored, length(head), last - length(head) + 1), 'UTF8');
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_retry_at(attempts integer) RETURNS bigint
    LANGUAGE sql
    AS $$SELECT subscription_now() + CAST(least(1000 * 2 ^ least(attempts - 1, 8), 180000) * (1 - random() / 4) AS bigint)$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_rollback_error() RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT 'a worker took the event and did not commit or call fail' $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_schemas() RETURNS SETOF name
    LANGUAGE sql STABLE
    AS $_$
  SELECT nspname FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace
  WHERE proname = 'subscription_take' AND proowner = to_regrole(quote_ident(current_user))
  AND starts_with(nspname, current_schema())
  AND substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
$_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_take(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take(subscription text, max_events integer DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $_$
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
END $_$;
CREATE TABLE inbox.act (
    "position" bigint NOT NULL,
    at bigint NOT NULL,
    act text NOT NULL,
    flow_id text COLLATE pg_catalog."C",
    schema integer,
    actor text NOT NULL,
    reason text NOT NULL,
    event_id text COLLATE pg_catalog."C",
    seq bigint,
    digest text,
    subscription text COLLATE pg_catalog."C",
    CONSTRAINT act_has_a_subject CHECK (((subscription IS NOT NULL) OR ((flow_id IS NULL) <> (schema IS NULL)))),
    CONSTRAINT act_is_a_word CHECK ((act = ANY (ARRAY['apply'::text, 'support_schema'::text, 'end_schema_support'::text, 'void'::text, 'evict'::text, 'pause'::text, 'resume'::text, 'retry'::text, 'skip'::text])))
);
ALTER TABLE inbox.act ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.act_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox.archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    received_at bigint
);
CREATE VIEW inbox.builtin_archived AS
 SELECT archive."position",
    archive.event_id,
    archive.flow_id,
    archive.seq,
    archive.body,
    NULL::text AS traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    archive.received_at
   FROM inbox.archive;
CREATE TABLE inbox.typed_archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    received_at bigint,
    body text NOT NULL
);
CREATE VIEW inbox.typed_archived AS
 SELECT typed_archive."position",
    typed_archive.event_id,
    typed_archive.flow_id,
    typed_archive.seq,
    typed_archive.body,
    NULL::text AS traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    typed_archive.received_at
   FROM inbox.typed_archive;
CREATE VIEW inbox.archived AS
 SELECT builtin_archived."position",
    builtin_archived.event_id,
    builtin_archived.flow_id,
    builtin_archived.seq,
    builtin_archived.body,
    builtin_archived.traceparent,
    builtin_archived.state,
    builtin_archived.reason,
    builtin_archived.received_at
   FROM inbox.builtin_archived
UNION ALL
 SELECT typed_archived."position",
    typed_archived.event_id,
    typed_archived.flow_id,
    typed_archived.seq,
    typed_archived.body,
    typed_archived.traceparent,
    typed_archived.state,
    typed_archived.reason,
    typed_archived.received_at
   FROM inbox.typed_archived;
CREATE TABLE inbox.audit (
    "position" bigint NOT NULL,
    entry text NOT NULL,
    digest text NOT NULL
);
CREATE TABLE inbox.effect (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    kind text NOT NULL,
    held bigint NOT NULL,
    at bigint,
    transaction xid8,
    voided_to text,
    moved_to text
);
ALTER TABLE inbox.effect ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.effect_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox.evicted (
    "position" bigint NOT NULL,
    inbox_position bigint NOT NULL,
    state text NOT NULL,
    body text NOT NULL
);
CREATE TABLE inbox.flow_type (
    type text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL,
    definition text NOT NULL
);
CREATE TABLE inbox.flow_type_event (
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox.identity (
    one integer NOT NULL,
    id text NOT NULL,
    cluster text NOT NULL,
    service integer NOT NULL,
    version integer NOT NULL,
    is_whole smallint NOT NULL,
    opening bigint,
    created_at text NOT NULL,
    CONSTRAINT identity_is_one_row CHECK ((one = 1)),
    CONSTRAINT identity_is_whole_is_a_flag CHECK ((is_whole = ANY (ARRAY[0, 1])))
);
CREATE TABLE inbox.inbox_log (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    traceparent text,
    received_at bigint,
    voided smallint DEFAULT 0 NOT NULL,
    CONSTRAINT inbox_seq_counts_from_one CHECK ((seq >= 1))
);
CREATE TABLE inbox.inbox_pending (
    "position" bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    state text DEFAULT 'pending'::text NOT NULL,
    reason text,
    CONSTRAINT inbox_pending_has_a_state CHECK ((((state = 'pending'::text) AND (reason IS NULL)) OR ((state = 'blocked'::text) AND (reason IS NOT NULL))))
);
CREATE VIEW inbox.inbox AS
 SELECT own."position",
    own.event_id,
    own.flow_id,
    own.seq,
    own.body,
    own.traceparent,
    COALESCE(( SELECT inbox_pending.state
           FROM inbox.inbox_pending
          WHERE ((inbox_pending.flow_id = own.flow_id) AND (inbox_pending.seq = own.seq))), 'applied'::text) AS state,
    ( SELECT inbox_pending.reason
           FROM inbox.inbox_pending
          WHERE ((inbox_pending.flow_id = own.flow_id) AND (inbox_pending.seq = own.seq))) AS reason,
    own.received_at,
    own.voided
   FROM inbox.inbox_log own;
ALTER TABLE inbox.inbox_log ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.inbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE VIEW inbox.inbox_unapplied AS
 SELECT own."position",
    ( SELECT inbox_log.event_id
           FROM inbox.inbox_log
          WHERE (inbox_log."position" = own."position")) AS event_id,
    own.flow_id,
    own.seq,
    ( SELECT inbox_log.body
           FROM inbox.inbox_log
          WHERE (inbox_log."position" = own."position")) AS body,
    own.state
   FROM inbox.inbox_pending own;
CREATE VIEW inbox.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox.inbox_pending) left_over;
CREATE TABLE inbox.projection (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    last_seq bigint NOT NULL,
    state text NOT NULL,
    held bigint NOT NULL,
    amount bigint NOT NULL,
    history text,
    type text COLLATE pg_catalog."C",
    CONSTRAINT projection_has_a_step CHECK ((last_seq >= 1)),
    CONSTRAINT projection_holds_no_debt CHECK ((held >= 0))
)
WITH (fillfactor='80');
CREATE TABLE inbox.projection_data (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    data text
);
CREATE TABLE inbox.schema_support (
    schema integer NOT NULL,
    supported smallint NOT NULL,
    CONSTRAINT schema_supported_is_a_flag CHECK ((supported = ANY (ARRAY[0, 1])))
);
CREATE TABLE inbox.source (
    one integer NOT NULL,
    source text,
    epoch bigint,
    "position" bigint,
    event_id text COLLATE pg_catalog."C",
    CONSTRAINT source_is_in_the_first_row CHECK (((one = 1) OR (source IS NULL))),
    CONSTRAINT source_mark_is_whole_or_none CHECK ((((epoch IS NULL) = ("position" IS NULL)) AND ((epoch IS NULL) = (event_id IS NULL))))
);
CREATE TABLE inbox.stall (
    "position" bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text COLLATE pg_catalog."C",
    reason text,
    since text NOT NULL,
    schema integer,
    CONSTRAINT stall_by_an_event_has_a_reason CHECK (((event_id IS NULL) = (reason IS NULL)))
);
ALTER TABLE inbox.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox.subscription_cursor (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='80');
CREATE TABLE inbox.subscription_event (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    "position" bigint NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    ready smallint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    error text,
    failed_at bigint,
    retry_at bigint,
    CONSTRAINT subscription_event_is_ready_or_failed CHECK (((ready = 0) OR (retry_at IS NULL)))
);
CREATE TABLE inbox.subscription_feed (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    incarnation text NOT NULL,
    watched bigint,
    watched_xmax text,
    held_until bigint
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act (
    "position" bigint NOT NULL,
    at bigint NOT NULL,
    act text NOT NULL,
    flow_id text COLLATE pg_catalog."C",
    schema integer,
    actor text NOT NULL,
    reason text NOT NULL,
    event_id text COLLATE pg_catalog."C",
    seq bigint,
    digest text,
    subscription text COLLATE pg_catalog."C",
    CONSTRAINT act_has_a_subject CHECK (((subscription IS NOT NULL) OR ((flow_id IS NULL) <> (schema IS NULL)))),
    CONSTRAINT act_is_a_word CHECK ((act = ANY (ARRAY['apply'::text, 'support_schema'::text, 'end_schema_support'::text, 'void'::text, 'evict'::text, 'pause'::text, 'resume'::text, 'retry'::text, 'skip'::text])))
);
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    received_at bigint
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.builtin_archived AS
 SELECT archive."position",
    archive.event_id,
    archive.flow_id,
    archive.seq,
    archive.body,
    NULL::text AS traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    archive.received_at
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive;
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    received_at bigint,
    body text NOT NULL
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archived AS
 SELECT typed_archive."position",
    typed_archive.event_id,
    typed_archive.flow_id,
    typed_archive.seq,
    typed_archive.body,
    NULL::text AS traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    typed_archive.received_at
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive;
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archived AS
 SELECT builtin_archived."position",
    builtin_archived.event_id,
    builtin_archived.flow_id,
    builtin_archived.seq,
    builtin_archived.body,
    builtin_archived.traceparent,
    builtin_archived.state,
    builtin_archived.reason,
    builtin_archived.received_at
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.builtin_archived
UNION ALL
 SELECT typed_archived."position",
    typed_archived.event_id,
    typed_archived.flow_id,
    typed_archived.seq,
    typed_archived.body,
    typed_archived.traceparent,
    typed_archived.state,
    typed_archived.reason,
    typed_archived.received_at
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archived;
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit (
    "position" bigint NOT NULL,
    entry text NOT NULL,
    digest text NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    kind text NOT NULL,
    held bigint NOT NULL,
    at bigint,
    transaction xid8,
    voided_to text,
    moved_to text
);
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.evicted (
    "position" bigint NOT NULL,
    inbox_position bigint NOT NULL,
    state text NOT NULL,
    body text NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type (
    type text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL,
    definition text NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event (
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.identity (
    one integer NOT NULL,
    id text NOT NULL,
    cluster text NOT NULL,
    service integer NOT NULL,
    version integer NOT NULL,
    is_whole smallint NOT NULL,
    opening bigint,
    created_at text NOT NULL,
    CONSTRAINT identity_is_one_row CHECK ((one = 1)),
    CONSTRAINT identity_is_whole_is_a_flag CHECK ((is_whole = ANY (ARRAY[0, 1])))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    traceparent text,
    received_at bigint,
    voided smallint DEFAULT 0 NOT NULL,
    CONSTRAINT inbox_seq_counts_from_one CHECK ((seq >= 1))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending (
    "position" bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    state text DEFAULT 'pending'::text NOT NULL,
    reason text,
    CONSTRAINT inbox_pending_has_a_state CHECK ((((state = 'pending'::text) AND (reason IS NULL)) OR ((state = 'blocked'::text) AND (reason IS NOT NULL))))
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox AS
 SELECT own."position",
    own.event_id,
    own.flow_id,
    own.seq,
    own.body,
    own.traceparent,
    COALESCE(( SELECT inbox_pending.state
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending
          WHERE ((inbox_pending.flow_id = own.flow_id) AND (inbox_pending.seq = own.seq))), 'applied'::text) AS state,
    ( SELECT inbox_pending.reason
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending
          WHERE ((inbox_pending.flow_id = own.flow_id) AND (inbox_pending.seq = own.seq))) AS reason,
    own.received_at,
    own.voided
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log own;
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_unapplied AS
 SELECT own."position",
    ( SELECT inbox_log.event_id
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log
          WHERE (inbox_log."position" = own."position")) AS event_id,
    own.flow_id,
    own.seq,
    ( SELECT inbox_log.body
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log
          WHERE (inbox_log."position" = own."position")) AS body,
    own.state
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending own;
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending) left_over;
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    last_seq bigint NOT NULL,
    state text NOT NULL,
    held bigint NOT NULL,
    amount bigint NOT NULL,
    history text,
    type text COLLATE pg_catalog."C",
    CONSTRAINT projection_has_a_step CHECK ((last_seq >= 1)),
    CONSTRAINT projection_holds_no_debt CHECK ((held >= 0))
)
WITH (fillfactor='80');
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection_data (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    data text
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.schema_support (
    schema integer NOT NULL,
    supported smallint NOT NULL,
    CONSTRAINT schema_supported_is_a_flag CHECK ((supported = ANY (ARRAY[0, 1])))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source (
    one integer NOT NULL,
    source text,
    epoch bigint,
    "position" bigint,
    event_id text COLLATE pg_catalog."C",
    CONSTRAINT source_is_in_the_first_row CHECK (((one = 1) OR (source IS NULL))),
    CONSTRAINT source_mark_is_whole_or_none CHECK ((((epoch IS NULL) = ("position" IS NULL)) AND ((epoch IS NULL) = (event_id IS NULL))))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall (
    "position" bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text COLLATE pg_catalog."C",
    reason text,
    since text NOT NULL,
    schema integer,
    CONSTRAINT stall_by_an_event_has_a_reason CHECK (((event_id IS NULL) = (reason IS NULL)))
);
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
)
WITH (fillfactor='80');
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    "position" bigint NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    ready smallint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    error text,
    failed_at bigint,
    retry_at bigint,
    CONSTRAINT subscription_event_is_ready_or_failed CHECK (((ready = 0) OR (retry_at IS NULL)))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    incarnation text NOT NULL,
    watched bigint,
    watched_xmax text,
    held_until bigint
);
INSERT INTO inbox.act VALUES (1, 1763469773979, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'ledger');
INSERT INTO inbox.act VALUES (2, 1763469775164, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'audit');
INSERT INTO inbox.act VALUES (3, 1763729083662, 'void', 'parcel:voided', NULL, 'anna', 'ticket 42', 'voided1', 1, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', NULL);
INSERT INTO inbox.audit VALUES (1, '{"at":"2025-11-18T12:42:52.131954219Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', 'a7cfca7199e9be3904fe5ddce899bf399f150a140b56b03e91f21bf205c33b3f');
INSERT INTO inbox.audit VALUES (2, '{"at":"2025-11-18T12:42:52.352405238Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', 'b0a707a300584642901c54e89f36f8d93b49dcea844fffcb668209af29f35b71');
INSERT INTO inbox.audit VALUES (3, '{"at":"2025-11-18T12:42:52.664408634Z","act":"create","subject":"subscription mail","actor":"","reason":""}', '7f06d98be1fe3ae7a68a4cebb39e65c4baeb734dfb8422848133a3d4d8535c59');
INSERT INTO inbox.audit VALUES (4, '{"at":"2025-11-18T12:42:53.594433464Z","act":"create","subject":"subscription ledger","actor":"","reason":""}', '5ff47e9e1bcd58779588a324bae73f8a0b6505f901ddf3d662e12ee7426140da');
INSERT INTO inbox.audit VALUES (5, '{"at":"2025-11-18T12:42:53.979788332Z","act":"pause","subject":"subscription ledger","actor":"anna","reason":"ticket 42"}', 'de7056cbbdd800ce903ee47c60b65a453653ff398182e08c5fd18db9e26155b9');
INSERT INTO inbox.audit VALUES (6, '{"at":"2025-11-18T12:42:54.314502968Z","act":"create","subject":"subscription stock","actor":"","reason":""}', '6441604d532e938afd28d6e6f1c2b73bf51990a0288b9284660d14ff92bcfdcc');
INSERT INTO inbox.audit VALUES (7, '{"at":"2025-11-18T12:42:54.887961320Z","act":"create","subject":"subscription audit","actor":"","reason":""}', '72930360cced623465f21f7922123d23933941f13fae0796ef9110f0054e703c');
INSERT INTO inbox.audit VALUES (8, '{"at":"2025-11-18T12:42:55.164571557Z","act":"pause","subject":"subscription audit","actor":"anna","reason":"ticket 42"}', '2d53ef6c61a65160b7c9ccab673246d73229e3a3e6c9da7fc2c49be42fb78fcc');
INSERT INTO inbox.audit VALUES (9, '{"at":"2025-11-18T12:43:20.671586528Z","act":"take_events","subject":"source a00d67c6-17d5-4707-922a-c92cb26649d9","actor":"","reason":""}', '22e5c9ed09fa03a347e6f4b8c06e65a21657d4b73f8b4658de4c04614cbc179c');
INSERT INTO inbox.audit VALUES (10, '{"at":"2025-11-21T12:44:43.662917650Z","act":"void","subject":"event voided1","actor":"anna","reason":"ticket 42"}', 'dd60f236173476adada7592a6bb858c7d49afcfc4aadc73ef26155884d23f7d3');
INSERT INTO inbox.effect VALUES (1, 'archived1', 'order:archived', 1, 'order.placed', 0, 1763469800815, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (2, 'archived2', 'order:archived', 2, 'order.paid', 0, 1763469800815, NULL, NULL, 'paid');
INSERT INTO inbox.effect VALUES (3, 'archived3', 'order:archived', 3, 'order.shipped', 0, 1763469800815, NULL, NULL, 'shipped');
INSERT INTO inbox.effect VALUES (4, 'handled1', 'order:handled', 1, 'order.placed', 0, 1763729073872, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (5, 'failing1', 'order:failing', 1, 'order.placed', 0, 1763729073872, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (6, 'failing2', 'order:failing', 2, 'order.paid', 0, 1763729076642, NULL, NULL, 'paid');
INSERT INTO inbox.effect VALUES (7, 'failing3', 'order:failing', 3, 'order.shipped', 0, 1763729077218, NULL, NULL, 'shipped');
INSERT INTO inbox.effect VALUES (8, 'waiting1', 'order:waiting', 1, 'order.placed', 0, 1763729079982, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (9, 'waiting2', 'order:waiting', 2, 'order.item_added', 0, 1763729079982, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (10, 'voided1', 'parcel:voided', 1, 'parcel.sent', 0, 1763729083687, NULL, '(unknown)', '(unknown)');
INSERT INTO inbox.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}');
INSERT INTO inbox.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}');
INSERT INTO inbox.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.paid', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.shipped', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.item_added', 'order');
INSERT INTO inbox.identity VALUES (1, '2cf9dc1e-35c0-41c5-9ea0-34116ab1d568', '7723592135209109175-5', 1229868867, 9, 1, NULL, '2025-11-18T12:42:49.072309417Z');
INSERT INTO inbox.inbox_log VALUES (3, 'archived3', 'order:archived', 3, '{"event_id":"archived3","flow_id":"order:archived","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1763469800671, 0);
INSERT INTO inbox.inbox_log VALUES (4, 'handled1', 'order:handled', 1, '{"event_id":"handled1","flow_id":"order:handled","kind":"order.placed","payload":{"total":12.50},"schema":1,"seq":1}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1763729073648, 0);
INSERT INTO inbox.inbox_log VALUES (5, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":12.50},"schema":1,"seq":1}', NULL, 1763729073648, 0);
INSERT INTO inbox.inbox_log VALUES (6, 'failing2', 'order:failing', 2, '{"event_id":"failing2","flow_id":"order:failing","kind":"order.paid","payload":{},"schema":1,"seq":2}', NULL, 1763729076514, 0);
INSERT INTO inbox.inbox_log VALUES (7, 'failing3', 'order:failing', 3, '{"event_id":"failing3","flow_id":"order:failing","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1763729077185, 0);
INSERT INTO inbox.inbox_log VALUES (8, 'waiting1', 'order:waiting', 1, '{"event_id":"waiting1","flow_id":"order:waiting","kind":"order.placed","payload":{"name":"Müller 订单","total":100},"schema":1,"seq":1}', NULL, 1763729079954, 0);
INSERT INTO inbox.inbox_log VALUES (9, 'waiting2', 'order:waiting', 2, '{"event_id":"waiting2","flow_id":"order:waiting","kind":"order.item_added","payload":{"item":7},"schema":1,"seq":2}', NULL, 1763729079954, 0);
INSERT INTO inbox.inbox_log VALUES (10, 'blocked1', 'parcel:blocked', 1, '{"event_id":"blocked1","flow_id":"parcel:blocked","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1763729081782, 0);
INSERT INTO inbox.inbox_log VALUES (11, 'voided1', 'parcel:voided', 1, '{"event_id":"voided1","flow_id":"parcel:voided","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1763729082436, 1);
INSERT INTO inbox.inbox_pending VALUES (10, 1, 'parcel:blocked', 'blocked', 'unknown_kind');
INSERT INTO inbox.projection VALUES ('order:archived', 3, 'shipped', 0, 0, 'sha256:3f37c634dedb0674040083d847f7a526abc4b2610d7c46a255b0b1b361521fe9', 'order');
INSERT INTO inbox.projection VALUES ('order:handled', 1, 'placed', 0, 0, 'sha256:a1c1e56dfb2c74b12735e738a2a408a02193f9aa8b91a32f7a546cb2cf72e7b0', 'order');
INSERT INTO inbox.projection VALUES ('order:failing', 3, 'shipped', 0, 0, 'sha256:49f437392042d4bae4bde98367da9e813a3055c2ce09d0c4b9ac9ccf6ffd1276', 'order');
INSERT INTO inbox.projection VALUES ('order:waiting', 2, 'placed', 0, 0, 'sha256:4f31229a930d1dc8bb1411898351f221ab2939d2ba0364479936eec951826354', 'order');
INSERT INTO inbox.projection VALUES ('parcel:voided', 1, '(unknown)', 0, 0, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', 'parcel');
INSERT INTO inbox.projection_data VALUES ('order:archived', '{"by":"card","total":12.50}');
INSERT INTO inbox.projection_data VALUES ('order:handled', '{"total":12.50}');
INSERT INTO inbox.projection_data VALUES ('order:failing', '{"total":12.50}');
INSERT INTO inbox.projection_data VALUES ('order:waiting', '{"item":7,"name":"Müller 订单","total":100}');
INSERT INTO inbox.schema_support VALUES (1, 1);
INSERT INTO inbox.source VALUES (2, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (3, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (4, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (5, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (6, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (7, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (8, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (9, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (10, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (11, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (12, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (14, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (15, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (16, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (17, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (18, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (19, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (20, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (21, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (22, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (23, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (24, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (25, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (26, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (27, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (28, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (29, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (30, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (31, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (32, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (33, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (34, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (35, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (36, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (37, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (38, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (39, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (40, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (41, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (42, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (43, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (44, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (45, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (46, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (47, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (48, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (49, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (50, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (51, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (52, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (53, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (54, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (55, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (56, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (57, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (59, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (60, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (61, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (62, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (63, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (64, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (65, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (67, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (68, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (69, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (70, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (71, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (72, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (73, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (74, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (75, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (76, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (77, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (78, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (79, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (80, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (81, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (82, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (83, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (84, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (85, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (86, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (88, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (89, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (90, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (91, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (92, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (93, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (94, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (95, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (96, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (97, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (98, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (99, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (100, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (101, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (102, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (103, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (104, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (105, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (106, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (107, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (108, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (109, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (110, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (111, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (112, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (113, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (114, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (115, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (116, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (117, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (118, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (119, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (120, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (121, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (122, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (123, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (124, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (125, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (126, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (127, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (128, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (129, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (130, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (131, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (132, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (133, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (134, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (135, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (136, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (137, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (138, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (139, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (140, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (141, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (142, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (143, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (144, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (145, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (146, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (147, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (148, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (149, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (150, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (151, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (152, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (153, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (154, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (155, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (156, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (157, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (158, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (159, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (160, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (161, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (162, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (163, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (164, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (165, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (166, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (167, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (168, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (169, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (170, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (171, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (172, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (173, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (174, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (175, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (176, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (177, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (178, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (179, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (180, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (181, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (182, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (183, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (184, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (185, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (186, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (187, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (188, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (189, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (190, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (191, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (193, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (194, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (195, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (196, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (197, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (198, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (199, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (200, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (201, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (202, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (203, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (204, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (205, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (206, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (207, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (208, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (209, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (210, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (211, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (212, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (213, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (214, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (215, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (216, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (217, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (218, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (219, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (220, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (221, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (222, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (223, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (224, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (225, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (13, NULL, 1, 5, 'failing1');
INSERT INTO inbox.source VALUES (192, NULL, 1, 9, 'waiting2');
INSERT INTO inbox.source VALUES (58, NULL, 1, 11, 'voided1');
INSERT INTO inbox.source VALUES (227, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (228, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (229, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (230, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (231, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (232, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (233, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (234, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (235, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (236, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (237, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (238, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (239, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (240, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (241, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (242, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (243, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (244, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (246, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (247, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (248, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (249, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (250, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (251, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (252, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (253, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (254, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (255, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (256, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (1, 'a00d67c6-17d5-4707-922a-c92cb26649d9', NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (226, NULL, 1, 3, 'archived3');
INSERT INTO inbox.source VALUES (245, NULL, 1, 6, 'failing2');
INSERT INTO inbox.source VALUES (87, NULL, 1, 7, 'failing3');
INSERT INTO inbox.source VALUES (66, NULL, 1, 10, 'blocked1');
INSERT INTO inbox.stall VALUES (1, 'parcel:blocked', 1, 'blocked1', 'unknown_kind', '2025-11-21T12:44:41.815Z', NULL);
INSERT INTO inbox.subscription VALUES ('stock', 105310211752100, '{"kinds":["order.*"],"from":"now"}', 0, '{"2cf9dc1e-35c0-41c5-9ea0-34116ab1d568":0}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('audit', 1922852196019, '{"kinds":["order.*","log.*"],"from":"now"}', 0, '{"2cf9dc1e-35c0-41c5-9ea0-34116ab1d568":0}', 1763469775149, 'ticket 42', NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('ledger', 236740352511486, '{"kinds":["order.*","log.*"],"from":"now","webhook":{"url":"http://127.0.0.1:18099/ledger","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":2,"timeout_ms":15000,"temporary":false}}', 0, '{"2cf9dc1e-35c0-41c5-9ea0-34116ab1d568":0}', 1763469773917, 'ticket 42', NULL, NULL, NULL, '2025-11-21 12:45:45.928296+00');
INSERT INTO inbox.subscription VALUES ('mail', 242564837181372, '{"kinds":["order.*"],"from":"now","webhook":{"url":"http://127.0.0.1:18099/mail","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 1, '{"2cf9dc1e-35c0-41c5-9ea0-34116ab1d568":0}', NULL, NULL, NULL, NULL, NULL, '2025-11-21 12:45:45.99935+00');
INSERT INTO inbox.subscription_cursor VALUES (105310211752100, 3, 'order:archived');
INSERT INTO inbox.subscription_cursor VALUES (242564837181372, 3, 'order:archived');
INSERT INTO inbox.subscription_cursor VALUES (105310211752100, 1, 'order:handled');
INSERT INTO inbox.subscription_cursor VALUES (105310211752100, 1, 'order:failing');
INSERT INTO inbox.subscription_cursor VALUES (242564837181372, 1, 'order:failing');
INSERT INTO inbox.subscription_cursor VALUES (242564837181372, 1, 'order:handled');
INSERT INTO inbox.subscription_cursor VALUES (242564837181372, 2, 'order:waiting');
INSERT INTO inbox.subscription_event VALUES (236740352511486, 1, 1, 0, 1, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 2, 2, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 3, 3, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 1, 1, 0, 1, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 2, 2, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 3, 3, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 1, 4, 0, 1, 'order:handled', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 1, 4, 0, 1, 'order:handled', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 1, 5, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 1, 5, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (105310211752100, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (242564837181372, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 2, 6, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 2, 6, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (105310211752100, 2, 6, 1, 0, 'order:failing', 'out of stock', 1763729079242, 1763729080179);
INSERT INTO inbox.subscription_event VALUES (105310211752100, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (105310211752100, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (1922852196019, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (236740352511486, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (242564837181372, 2, 6, 7, 0, 'order:failing', 'status 500', 1763729131154, 1763729180281);
INSERT INTO inbox.subscription_feed VALUES (242564837181372, 10, '2cf9dc1e-35c0-41c5-9ea0-34116ab1d568', NULL, NULL, NULL);
INSERT INTO inbox.subscription_feed VALUES (236740352511486, 10, '2cf9dc1e-35c0-41c5-9ea0-34116ab1d568', NULL, NULL, NULL);
INSERT INTO inbox.subscription_feed VALUES (1922852196019, 10, '2cf9dc1e-35c0-41c5-9ea0-34116ab1d568', NULL, NULL, NULL);
INSERT INTO inbox.subscription_feed VALUES (105310211752100, 10, '2cf9dc1e-35c0-41c5-9ea0-34116ab1d568', NULL, NULL, NULL);
INSERT INTO inbox.typed_archive VALUES (1, 'archived1', 'order:archived', 1, 1763469800671, '{"event_id":"archived1","flow_id":"order:archived","kind":"order.placed","payload":{"total":12.50},"schema":1,"seq":1}');
INSERT INTO inbox.typed_archive VALUES (2, 'archived2', 'order:archived', 2, 1763469800671, '{"event_id":"archived2","flow_id":"order:archived","kind":"order.paid","payload":{"by":"card"},"schema":1,"seq":2}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (1, '{"at":"2025-11-21T12:45:11.731479385Z","act":"take_events","subject":"source ca020556-75c7-4975-a8c3-11dfa8059fd8","actor":"","reason":""}', '01861ecb93f9df5622e216f52f47d36d8ab0d1991b556fd021b5326bce537b56');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (2, '{"at":"2025-11-21T12:45:11.886792203Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', 'b79fbcfd9cf1b28e900bfc13e510a2a37490fa3e75d42ca87631b33a1807f222');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (3, '{"at":"2025-11-21T12:45:11.976649294Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', 'bab55441158d03a4e52aa8c07edc3896dc93d930998eb6615a5910e0f9db5477');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect VALUES (1, 'failing1', 'order:failing', 1, 'order.placed', 0, 1763729138186, NULL, NULL, 'placed');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.identity VALUES (1, '6b37ce11-0da9-4588-b142-ad4bc1e94b20', '7723592135209109175-5', 1229868867, 9, 1, NULL, '2025-11-21T12:45:10.716964514Z');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log VALUES (1, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":5},"schema":1,"seq":1}', NULL, 1763729138110, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection VALUES ('order:failing', 1, 'placed', 0, 0, 'sha256:53a24c871dc12c3b01a595225d57fbab50ea0b6dcc0c7e7f8ac1fb0f0e3ce5d6', 'order');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection_data VALUES ('order:failing', '{"total":5}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.schema_support VALUES (1, 1);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (2, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (3, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (4, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (5, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (6, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (7, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (8, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (9, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (10, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (11, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (12, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (13, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (14, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (15, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (16, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (17, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (18, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (19, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (20, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (21, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (22, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (23, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (24, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (25, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (26, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (27, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (28, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (29, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (30, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (31, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (32, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (33, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (34, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (35, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (36, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (37, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (38, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (39, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (40, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (41, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (42, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (43, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (44, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (45, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (46, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (47, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (48, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (49, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (50, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (51, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (52, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (53, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (54, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (55, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (56, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (57, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (58, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (59, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (60, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (61, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (62, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (63, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (64, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (65, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (66, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (67, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (68, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (69, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (70, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (71, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (72, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (73, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (74, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (75, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (76, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (77, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (78, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (79, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (80, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (81, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (82, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (83, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (84, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (85, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (86, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (87, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (88, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (89, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (90, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (91, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (92, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (93, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (94, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (95, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (96, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (97, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (98, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (99, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (100, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (101, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (102, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (103, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (104, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (105, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (106, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (107, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (108, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (109, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (110, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (111, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (112, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (113, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (114, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (115, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (116, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (117, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (118, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (119, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (120, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (121, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (122, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (123, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (124, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (125, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (126, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (127, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (128, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (129, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (130, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (131, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (132, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (133, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (134, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (135, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (136, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (137, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (138, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (139, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (140, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (141, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (142, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (143, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (144, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (145, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (146, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (147, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (148, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (149, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (150, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (151, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (152, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (153, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (154, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (155, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (156, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (157, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (158, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (159, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (160, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (161, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (162, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (163, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (164, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (165, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (166, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (167, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (168, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (169, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (170, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (171, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (172, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (173, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (174, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (175, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (176, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (177, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (178, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (179, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (180, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (181, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (182, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (183, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (184, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (185, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (186, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (187, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (188, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (189, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (190, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (191, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (192, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (193, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (194, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (195, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (196, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (197, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (198, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (199, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (200, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (201, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (202, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (203, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (204, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (205, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (206, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (207, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (208, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (209, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (210, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (211, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (212, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (213, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (214, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (215, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (216, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (217, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (218, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (219, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (220, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (221, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (222, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (223, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (224, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (225, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (227, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (228, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (229, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (230, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (231, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (232, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (233, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (234, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (235, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (236, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (237, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (238, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (239, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (240, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (241, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (242, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (243, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (244, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (245, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (246, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (247, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (248, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (249, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (250, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (251, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (252, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (253, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (254, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (255, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (256, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (1, 'ca020556-75c7-4975-a8c3-11dfa8059fd8', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (226, NULL, 1, 1, 'failing1');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor VALUES (242564837181372, 1, 'order:failing');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (236740352511486, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (105310211752100, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (1922852196019, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (242564837181372, 1, '6b37ce11-0da9-4588-b142-ad4bc1e94b20', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (236740352511486, 1, '6b37ce11-0da9-4588-b142-ad4bc1e94b20', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (1922852196019, 1, '6b37ce11-0da9-4588-b142-ad4bc1e94b20', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (105310211752100, 1, '6b37ce11-0da9-4588-b142-ad4bc1e94b20', NULL, NULL, NULL);
SELECT pg_catalog.setval('inbox.act_position_seq', 3, true);
SELECT pg_catalog.setval('inbox.effect_position_seq', 10, true);
SELECT pg_catalog.setval('inbox.inbox_position_seq', 11, true);
SELECT pg_catalog.setval('inbox.stall_position_seq', 2, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act_position_seq', 1, false);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_position_seq', 1, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_position_seq', 1, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_position_seq', 1, false);
ALTER TABLE ONLY inbox.act
    ADD CONSTRAINT act_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.evicted
    ADD CONSTRAINT evicted_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.flow_type_event
    ADD CONSTRAINT flow_type_event_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY inbox.flow_type
    ADD CONSTRAINT flow_type_pkey PRIMARY KEY (type);
ALTER TABLE ONLY inbox.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.inbox_log
    ADD CONSTRAINT inbox_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox.inbox_pending
    ADD CONSTRAINT inbox_pending_pkey PRIMARY KEY (flow_id, seq);
ALTER TABLE ONLY inbox.inbox_log
    ADD CONSTRAINT inbox_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.inbox_log
    ADD CONSTRAINT inbox_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.projection_data
    ADD CONSTRAINT projection_data_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.projection
    ADD CONSTRAINT projection_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id);
ALTER TABLE ONLY inbox.subscription_event
    ADD CONSTRAINT subscription_event_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox.subscription_feed
    ADD CONSTRAINT subscription_feed_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox.typed_archive
    ADD CONSTRAINT typed_archive_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox.typed_archive
    ADD CONSTRAINT typed_archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.typed_archive
    ADD CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act
    ADD CONSTRAINT act_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.evicted
    ADD CONSTRAINT evicted_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event
    ADD CONSTRAINT flow_type_event_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type
    ADD CONSTRAINT flow_type_pkey PRIMARY KEY (type);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log
    ADD CONSTRAINT inbox_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending
    ADD CONSTRAINT inbox_pending_pkey PRIMARY KEY (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log
    ADD CONSTRAINT inbox_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log
    ADD CONSTRAINT inbox_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection_data
    ADD CONSTRAINT projection_data_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection
    ADD CONSTRAINT projection_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event
    ADD CONSTRAINT subscription_event_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed
    ADD CONSTRAINT subscription_feed_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive
    ADD CONSTRAINT typed_archive_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive
    ADD CONSTRAINT typed_archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive
    ADD CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq);
CREATE INDEX act_on_event ON inbox.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
CREATE INDEX effect_by_transaction ON inbox.effect USING btree (transaction, "position") WHERE (transaction IS NOT NULL);
CREATE INDEX evicted_from ON inbox.evicted USING btree (inbox_position);
CREATE INDEX flow_type_event_of_type ON inbox.flow_type_event USING btree (type);
CREATE INDEX inbox_log_page ON inbox.inbox_log USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX inbox_pending_blocked ON inbox.inbox_pending USING btree (flow_id) WHERE (state = 'blocked'::text);
CREATE INDEX inbox_pending_page ON inbox.inbox_pending USING btree (flow_id, state, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX projection_of_type ON inbox.projection USING btree (type, flow_id) WHERE (type IS NOT NULL);
CREATE INDEX stall_longest ON inbox.stall USING btree (reason, schema, since);
CREATE INDEX subscription_event_failed ON inbox.subscription_event USING btree (subscription, retry_at) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_ready ON inbox.subscription_event USING btree (subscription, "position") WHERE (ready = 1);
CREATE INDEX typed_archive_page ON inbox.typed_archive USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX act_on_event ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
CREATE INDEX effect_by_transaction ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect USING btree (transaction, "position") WHERE (transaction IS NOT NULL);
CREATE INDEX evicted_from ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.evicted USING btree (inbox_position);
CREATE INDEX flow_type_event_of_type ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event USING btree (type);
CREATE INDEX inbox_log_page ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX inbox_pending_blocked ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending USING btree (flow_id) WHERE (state = 'blocked'::text);
CREATE INDEX inbox_pending_page ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending USING btree (flow_id, state, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX projection_of_type ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection USING btree (type, flow_id) WHERE (type IS NOT NULL);
CREATE INDEX stall_longest ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall USING btree (reason, schema, since);
CREATE INDEX subscription_event_failed ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event USING btree (subscription, retry_at) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_ready ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event USING btree (subscription, "position") WHERE (ready = 1);
CREATE INDEX typed_archive_page ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE TRIGGER inbox_delete AFTER DELETE ON inbox.inbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION inbox.inbox_delete();
CREATE TRIGGER inbox_insert INSTEAD OF INSERT ON inbox.inbox FOR EACH ROW EXECUTE FUNCTION inbox.inbox_insert();
CREATE TRIGGER inbox_delete AFTER DELETE ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_delete();
CREATE TRIGGER inbox_insert INSTEAD OF INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox FOR EACH ROW EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_insert();
ALTER TABLE ONLY inbox.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES inbox.flow_type(type);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type(type);
REVOKE ALL ON FUNCTION inbox.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.take(subscription text, max_events integer) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take(subscription text, max_events integer) FROM PUBLIC;
