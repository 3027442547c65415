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
  own pg_catalog.record := subscription_for_workers(subscription);
  call constant pg_catalog.text := 'SELECT %I.subscription_fail($1, $2, $3, $4, $5, $6)';
  place pg_catalog.name;
  holder pg_catalog.name;
  has_it boolean;
BEGIN
  PERFORM subscription_require_role(own.name, own.definition);
  IF current_setting('inorder.taken_' || own.id, true) = 'on' THEN
    RAISE 'fail was called in the transaction that took the events; a commit would mark them as handled'
    USING ERRCODE = 'invalid_transaction_state', HINT = 'Roll back first, then call fail.';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() LOOP
    BEGIN
      EXECUTE format(call, place) INTO has_it USING own.id, flow_id, seq, error, source, false;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- As in take.
      IF place COLLATE "C" = current_schema() THEN
        RAISE;
      END IF;
      CONTINUE;
    END;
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
  INSERT INTO inbox_log (position, event_id, flow_id, seq, body, traceparent, received_at, voided, committed_at)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.received_at,
    coalesce(NEW.voided, 0), NEW.committed_at);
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
CREATE FUNCTION inbox.peek(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $_$
DECLARE
  caller constant pg_catalog.oid := subscription_caller();
  own pg_catalog.record;
  place pg_catalog.name;
  wanted integer;
  returned integer;
BEGIN
  IF NOT has_function_privilege(caller, 'take(text, double precision)', 'EXECUTE') AND NOT EXISTS (
    SELECT FROM pg_proc, aclexplode(proacl) WHERE oid = 'peek(text, double precision)'::regprocedure
    AND pg_has_role(caller, nullif(grantee, 0), 'USAGE')
  ) THEN
    RAISE 'permission denied for function peek' USING ERRCODE = 'insufficient_privilege',
      HINT = format('GRANT EXECUTE ON FUNCTION %I.peek TO %s', current_schema(), caller::regrole);
  END IF;
  own := subscription_for_workers(subscription);
  IF NOT has_table_privilege(caller, 'inbox_log', 'SELECT') THEN
    PERFORM subscription_require_role(own.name, own.definition);
  END IF;
  wanted := subscription_batch_size(max_events);
  FOR place IN SELECT * FROM subscription_schemas() ORDER BY 1 LOOP
    BEGIN
      RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_peek($1, $2)', place) USING own.id, wanted;
      GET DIAGNOSTICS returned = ROW_COUNT;
      wanted := wanted - returned;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- As in take.
      IF place COLLATE "C" = current_schema() THEN
        RAISE;
      END IF;
      RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
    END;
    EXIT WHEN wanted = 0;
  END LOOP;
END $_$;
CREATE FUNCTION inbox.position_order() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $_$
DECLARE
  mark constant pg_catalog.regclass := format('%I.%I', TG_TABLE_SCHEMA, TG_TABLE_NAME || '_high_water_mark');
  counter pg_catalog.regclass;
  lowest bigint;
  highest bigint;
  is_ascending boolean;
BEGIN
  -- Another role's table could make its code run as the owner. The catalog is read only if the schema was renamed.
  IF current_setting('search_path') <> format('%I, pg_temp', TG_TABLE_SCHEMA) THEN
    PERFORM FROM pg_proc WHERE oid = to_regproc(format('%I.position_order', TG_TABLE_SCHEMA)) AND pg_get_userbyid(proowner) = current_user;
    IF NOT FOUND THEN
      RAISE insufficient_privilege USING MESSAGE = 'position_order is only for Inorder''s own tables';
    END IF;
  END IF;
  -- The rows come in the order of their insertion.
  SELECT min(position), max(position), bool_and(position > previous) INTO lowest, highest, is_ascending
  FROM (SELECT position, lag(position) OVER () AS previous FROM added) AS inserted;
  IF lowest <= pg_sequence_last_value(mark) OR NOT is_ascending THEN
    counter := pg_get_serial_sequence(TG_RELID::regclass::text, 'position');
    BEGIN
      IF currval(counter) IN (SELECT position FROM added) THEN
        EXECUTE format('SELECT %I.position_raise($1, $2)', TG_TABLE_SCHEMA) USING counter, pg_sequence_last_value(mark);
        RAISE serialization_failure USING MESSAGE = format('the sequence %s was set back during this transaction; retry it', counter);
      END IF;
    EXCEPTION WHEN object_not_in_prerequisite_state THEN
      -- This session has not used the sequence, so the rows are those of a data-only restore.
    END;
  END IF;
  highest := setval(mark, highest);
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox.position_raise(counter regclass, used bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  -- ALTER SEQUENCE waits for everyone who has used the sequence, and gives it a new file. A snapshot that shows this file has their rows.
  IF pg_relation_filenode(counter) <> (SELECT relfilenode FROM pg_class WHERE oid = counter) THEN
    RAISE serialization_failure USING MESSAGE = format('the sequence %s was restarted during this transaction; retry it', counter);
  END IF;
  -- Of several sessions only the first may set it. The rollback of this block releases the lock.
  PERFORM pg_advisory_xact_lock(counter::integer, 0);
  IF coalesce(pg_sequence_last_value(counter), 0) < used THEN
    -- An administrator's setval waits for nobody, so a margin covers the positions that the caller's snapshot lacks.
    PERFORM setval(counter, used + 100000);
  END IF;
  RAISE no_data_found;
EXCEPTION WHEN no_data_found THEN
END $$;
CREATE FUNCTION inbox.position_refresh() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    SET enable_seqscan TO 'off'
    AS $_$
DECLARE
  target constant pg_catalog.text := TG_RELID::regclass;
  counter constant pg_catalog.regclass := pg_get_serial_sequence(target, 'position');
  cached bigint;
  used bigint;
BEGIN
  -- Another role's table could make its code run as the owner. The catalog is read only if the schema was renamed.
  IF current_setting('search_path') <> format('%I, pg_temp', TG_TABLE_SCHEMA) THEN
    PERFORM FROM pg_proc WHERE oid = to_regproc(format('%I.position_refresh', TG_TABLE_SCHEMA)) AND pg_get_userbyid(proowner) = current_user;
    IF NOT FOUND THEN
      RAISE insufficient_privilege USING MESSAGE = 'position_refresh is only for Inorder''s own tables';
    END IF;
  END IF;
  SELECT seqcache INTO cached FROM pg_sequence WHERE seqrelid = counter AND seqincrement > 0 AND (NOT seqcycle OR seqmax >= 2 ^ 62);
  IF NOT FOUND THEN
    RAISE 'the sequence % must count upwards; run ALTER SEQUENCE % INCREMENT 1 NO CYCLE NO MAXVALUE', counter, counter;
  ELSIF cached > 1 THEN
    DISCARD SEQUENCES;
  END IF;
  -- This waits for a RESTART, and the rows must be read after that.
  used := pg_sequence_last_value(counter);
  -- Planning would cost more than the insert, so the busy tables have cached statements. target is qualified unless it is on the path.
  CASE target
    WHEN 'outbox_log' THEN SELECT max(position) INTO used FROM outbox_log;
    WHEN 'inbox_log' THEN SELECT max(position) INTO used FROM inbox_log;
    WHEN 'effect' THEN SELECT max(position) INTO used FROM effect;
    ELSE EXECUTE 'SELECT max(position) FROM ' || target INTO used;
  END CASE;
  IF used > coalesce(pg_sequence_last_value(counter), 0) THEN
    EXECUTE format('SELECT %I.position_raise($1, $2)', TG_TABLE_SCHEMA) USING counter, used;
  END IF;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox.replay_of(flow_id text, seq bigint, OUT replayed_at timestamp with time zone, OUT is_history boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    AS $$
DECLARE
  replay constant pg_catalog.text := nullif(split_part(
    split_part(current_setting('inorder.replays', true), chr(10) || seq || ' ' || flow_id || chr(9), 2), chr(10), 1), '');
BEGIN
  replayed_at := to_timestamp(0) + substr(replay, 2)::bigint * interval '1 millisecond';
  is_history := (left(replay, 1) = '1') IS TRUE;
END $$;
CREATE FUNCTION inbox.subscribe(subscription text, kinds text[], start text DEFAULT 'beginning'::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $$
DECLARE
  wanted constant pg_catalog.text COLLATE pg_catalog."C" := subscription;
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  origin constant pg_catalog.text COLLATE pg_catalog."C" := start;
  caller constant pg_catalog.text COLLATE pg_catalog."C" := coalesce(current_setting('inorder.worker', true), '');
  result pg_catalog.text := 'unchanged';
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  missing pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
  IF caller = 'running' THEN
    -- A renewal neither waits for another caller nor brings a deleted subscription back.
    PERFORM FROM subscription AS s WHERE s.name = wanted AND s.declared = 2 FOR UPDATE SKIP LOCKED;
    IF NOT FOUND THEN
      RETURN result;
    END IF;
  END IF;
  PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  IF NOT FOUND THEN
    IF subscription_create(wanted, named, origin) THEN
      result := 'created';
    END IF;
    PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  END IF;
  own := subscription_for_workers(wanted);
  PERFORM subscription_require_role(own.name, own.definition);
  stored := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  missing := ARRAY(SELECT DISTINCT kind FROM unnest(named) AS kind WHERE NOT subscription_covers(stored, kind) ORDER BY 1);
  IF own.declared <> 2 THEN
    result := 'kept';
    -- A wildcard over fewer kinds is usual.
    missing := ARRAY(SELECT kind FROM unnest(missing) AS kind
      WHERE kind NOT LIKE '%*' OR NOT EXISTS (SELECT FROM unnest(stored) AS listed WHERE starts_with(listed, left(kind, -1))));
    IF cardinality(missing) > 0 THEN
      RAISE WARNING 'subscription % does not get %; add that where it is defined, %', quote_literal(wanted), to_json(missing),
        CASE own.declared WHEN 1 THEN 'in the consumer''s file' ELSE 'with PUT /subscriptions/' || wanted END;
    END IF;
  ELSE
    PERFORM subscription_check(wanted, named, origin);
    IF cardinality(missing) > 0 THEN
      PERFORM subscription_check(wanted, stored || missing, origin);
      UPDATE subscription AS s SET definition = jsonb_set(own.definition::jsonb, '{kinds}', to_jsonb(stored || missing))
      WHERE s.name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      result := 'updated';
    END IF;
    PERFORM subscription_claim(wanted, named, caller);
  END IF;
  IF own.paused_at IS NOT NULL AND caller <> 'running' THEN
    RAISE WARNING 'subscription % is paused: %', quote_literal(wanted), to_json(own.paused_reason);
  END IF;
  RETURN result;
END $$;
CREATE FUNCTION inbox.subscription_audit(action text, wanted text) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  added constant pg_catalog.text := format('{"at":"%s","act":"%s","subject":"subscription %s","actor":%s,"reason":""}',
    to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'), action, wanted,
    to_json(pg_get_userbyid(subscription_caller())));
  last pg_catalog.record;
BEGIN
  LOOP
    SELECT position, digest INTO last FROM audit ORDER BY position DESC LIMIT 1;
    INSERT INTO audit (position, entry, digest)
    VALUES (coalesce(last.position, 0) + 1, added, encode(sha256(convert_to(coalesce(last.digest, '') || added, 'UTF8')), 'hex'))
    ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;
  END LOOP;
END $$;
CREATE FUNCTION inbox.subscription_batch_size(given double precision) RETURNS integer
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  IF given NOT BETWEEN 1 AND 1000 THEN
    RAISE 'max_events is %, but must be from 1 to 1000', given USING ERRCODE = 'invalid_parameter_value';
  ELSIF given <> trunc(given) THEN
    RAISE 'max_events is %, but must be an integer', given USING ERRCODE = 'invalid_parameter_value';
  END IF;
  RETURN coalesce(given, 100);
END $$;
CREATE FUNCTION inbox.subscription_caller() RETURNS oid
    LANGUAGE sql STABLE
    AS $$
  SELECT to_regrole(quote_ident(coalesce(nullif(current_setting('role'), 'none'), session_user::text)))::oid
$$;
CREATE FUNCTION inbox.subscription_check(wanted text, kinds text[], start text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
DECLARE
  kind pg_catalog.text COLLATE pg_catalog."C";
BEGIN
  IF wanted IS NULL OR wanted !~ '^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$' THEN
    RAISE 'the subscription''s name must be 1 to 64 letters, digits, _ or -, starting with a letter or digit'
    USING ERRCODE = 'invalid_parameter_value';
  ELSIF start IS NULL OR start NOT IN ('beginning', 'now') THEN
    RAISE 'start must be beginning or now' USING ERRCODE = 'invalid_parameter_value';
  ELSIF coalesce(cardinality(kinds), 0) NOT BETWEEN 1 AND 100 THEN
    RAISE 'subscription % would have % kinds, but must have 1 to 100; use prefixes such as order.*',
      quote_literal(wanted), coalesce(cardinality(kinds), 0) USING ERRCODE = 'invalid_parameter_value';
  END IF;
  FOREACH kind IN ARRAY kinds LOOP
    IF kind IS NULL OR length(replace(kind, '@', '')) > 128 OR kind !~ ('^([*]|reserved|confirmed|released'
      || '|[A-Za-z0-9][A-Za-z0-9_-]*[.]([A-Za-z0-9_.-]+|([A-Za-z0-9_.-]*[.])?[*]|@erased))$') THEN
      RAISE 'the kind % must be a kind such as order.paid, a prefix such as order.*, or *', to_json(left(kind, 140))
      USING ERRCODE = 'invalid_parameter_value';
    END IF;
  END LOOP;
END $_$;
CREATE FUNCTION inbox.subscription_claim(wanted text, named text[], caller text) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  own constant pg_catalog.record := subscription_for_workers(wanted);
  now_ms constant bigint := subscription_now();
  stored constant pg_catalog.text[] COLLATE pg_catalog."C" := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  -- After a time without workers, such as an outage, or a step of the clock, each gets the whole grace period to come back.
  was_idle constant boolean := abs(coalesce(own.renewed_at, 0) - now_ms) > 180000;
  claimed pg_catalog.jsonb;
  expired pg_catalog.text[] COLLATE pg_catalog."C";
  kept pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
  SELECT jsonb_object_agg(kind, seen_at), array_agg(kind) FILTER (WHERE seen_at < now_ms - 300000) INTO claimed, expired FROM (
    SELECT kind, CASE WHEN bool_or(at IS NULL) THEN NULL WHEN was_idle THEN now_ms ELSE max(at) END AS seen_at FROM (
      SELECT key COLLATE "C", value::bigint FROM jsonb_each_text(own.claims)
      UNION ALL SELECT unnest(named), CASE WHEN caller IN ('starting', 'running') THEN now_ms END
    ) AS claim (kind, at) GROUP BY kind
  ) AS latest;
  IF caller <> 'running' THEN
    UPDATE subscription SET claims = claimed WHERE name = wanted AND claims IS DISTINCT FROM claimed;
    RETURN;
  END IF;
  IF stored && expired THEN
    kept := ARRAY(SELECT kind FROM unnest(stored) AS kind WHERE kind <> ALL (expired));
    -- An expired prefix may have stood for kinds that are still claimed.
    kept := kept || ARRAY(SELECT kind COLLATE "C" FROM jsonb_object_keys(claimed - expired) AS kind
      WHERE subscription_covers(stored, kind) AND NOT subscription_covers(kept, kind) ORDER BY 1);
    IF cardinality(kept) BETWEEN 1 AND 100 THEN
      UPDATE subscription SET definition = jsonb_set(definition::jsonb, '{kinds}', to_jsonb(kept)) WHERE name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      RAISE WARNING 'subscription % now has the kinds %, because no worker declares % any more',
        quote_literal(wanted), to_json(kept), to_json(expired);
    ELSE
      expired := NULL;
    END IF;
  END IF;
  UPDATE subscription SET claims = claimed - coalesce(expired, '{}'), renewed_at = now_ms WHERE name = wanted;
END $$;
CREATE FUNCTION inbox.subscription_count_rollbacks(own bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
  head pg_catalog.record;
  oldest pg_catalog.record;
  bound pg_catalog.record;
  feed pg_catalog.record;
  feed_address pg_catalog.tid;
  hold bigint;
  start bigint;
  first_head bigint;
BEGIN
  IF NOT pg_try_advisory_xact_lock('subscription_bound'::regclass::integer, hashint8(own)) THEN
    RETURN; -- Another replica is doing it.
  END IF;
  SELECT * INTO bound FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1;
  -- Searching backwards finds the live row before the versions that an old snapshot keeps.
  SELECT position, watched, watched_xmax INTO feed FROM subscription_feed WHERE subscription BETWEEN own AND own ORDER BY subscription DESC LIMIT 1;
  start := (SELECT * FROM subscription_lowest(own));
  -- A search of the whole queue keeps a wrong bound from lasting. It also reads every handled row that an old snapshot
  -- keeps, so it is rare while the bound rises.
  IF bound.version % 60 = 0 OR bound.position >= coalesce(
    (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= start ORDER BY position LIMIT 1),
    feed.position + 1)
  THEN
    start := least(start, (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 1));
  END IF;
  -- Workers take first rows in these two orders, so the taken ones are near the start. Whether a row is first costs
  -- several pages, so that is asked only of taken ones. Retries are scattered, so few are read unless one was taken.
  first_head := (SELECT position FROM subscription_head WHERE subscription = own AND ready = 1 AND position >= start ORDER BY position LIMIT 1);
  FOR head IN
    SELECT first.flow_id, first.seq, first.position FROM (
      (SELECT flow_id, seq, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= first_head
        ORDER BY position LIMIT 5000)
      UNION ALL
      (SELECT flow_id, seq, xmin, xmax FROM subscription_event WHERE subscription = own AND retry_at <= (SELECT subscription_now()) AND EXISTS (
        SELECT FROM (
          SELECT is_taken FROM subscription_head WHERE subscription = own AND retry_at <= (SELECT subscription_now()) ORDER BY retry_at LIMIT 20
        ) AS due WHERE is_taken
      ) AND retry_at >= (SELECT retry_at FROM subscription_head WHERE subscription = own AND retry_at >= 0 ORDER BY retry_at LIMIT 1)
      ORDER BY retry_at LIMIT 5000)
    ) AS near CROSS JOIN LATERAL (
      SELECT * FROM subscription_head WHERE subscription = own AND flow_id = near.flow_id AND seq = near.seq OFFSET 0
    ) AS first WHERE near.xmax <> '0' AND near.xmax <> near.xmin
  LOOP
    PERFORM FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq = head.seq
    AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    UPDATE subscription_event SET attempts = attempts + 1, failed_at = subscription_now(),
      first_failed_at = CASE WHEN attempts = 0 THEN subscription_now() ELSE coalesce(first_failed_at, failed_at) END,
      error = CASE WHEN seq = head.seq AND (SELECT payload IS NULL FROM subscription_read(head.flow_id, head.seq, head.position))
        THEN subscription_damage(flow_id, seq)
        -- A take that lost the race with fail leaves its lock too, so the handler's error stays in front.
        WHEN error LIKE '%' || subscription_rollback_error() THEN error
        ELSE concat_ws(chr(10) || '  Then ', left(error, 1900), subscription_rollback_error()) END,
      ready = CASE WHEN attempts = 0 THEN ready ELSE 0 END,
      retry_at = CASE WHEN attempts > 0 AND seq = head.seq THEN subscription_retry_at(attempts) ELSE retry_at END
    WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq >= head.seq
        ORDER BY seq LIMIT 1000))
      AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED));
  END LOOP;
  -- A worker that takes the same events again at once keeps them locked. If the oldest taken row has a new taker since
  -- the last call, take leaves rolled-back rows alone until they are counted.
  SELECT near.position, near.xmax::text AS taker INTO oldest FROM (
    SELECT flow_id, seq, position, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= first_head
    ORDER BY position LIMIT 5000
  ) AS near CROSS JOIN LATERAL (
    SELECT FROM subscription_head WHERE subscription = own AND flow_id = near.flow_id AND seq = near.seq OFFSET 0
  ) AS first WHERE near.xmax <> '0' AND near.xmax <> near.xmin LIMIT 1;
  IF feed.watched = oldest.position AND (feed.watched_xmax <> oldest.taker OR bound.held_until IS NOT NULL) THEN
    hold := subscription_now() + 5000;
  END IF;
  IF coalesce(feed.watched, oldest.position) IS NOT NULL THEN
    -- Whoever holds this row may be waiting for the advisory lock, and the next call can note the taker as well.
    SELECT ctid INTO feed_address FROM subscription_feed
    WHERE ctid = (SELECT ctid FROM subscription_feed WHERE subscription BETWEEN own AND own ORDER BY subscription DESC LIMIT 1)
    FOR UPDATE SKIP LOCKED;
    UPDATE subscription_feed SET watched = oldest.position, watched_xmax = oldest.taker WHERE ctid = feed_address;
  END IF;
  -- One statement, so that the new bound covers every row for which it removes a lowered one. Rows that are not first
  -- count too, because a worker may be removing the one before.
  WITH lowest AS (
    SELECT coalesce(
      (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1
        AND position >= least(start, (SELECT * FROM subscription_lowest(own))) ORDER BY position LIMIT 1),
      feed.position + 1) AS position
  ), added AS (
    INSERT INTO subscription_bound SELECT own, coalesce(bound.version, 0) + 1, position, hold FROM lowest
    WHERE position IS NOT NULL AND (position, hold) IS DISTINCT FROM (bound.position, bound.held_until) RETURNING 1
  )
  DELETE FROM subscription_bound WHERE subscription = own AND (version = 0 OR EXISTS (SELECT FROM added));
END $$;
CREATE FUNCTION inbox.subscription_covers(kinds text[], kind text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT EXISTS (
    SELECT FROM unnest(kinds) AS listed
    WHERE listed = kind OR (listed LIKE '%*' AND kind NOT LIKE '%@%' AND starts_with(kind, left(listed, -1))))
$$;
CREATE FUNCTION inbox.subscription_create(wanted text, kinds text[], start text) RETURNS boolean
    LANGUAGE plpgsql
    AS $_$
DECLARE
  was_deleted constant boolean := EXISTS (
    SELECT FROM audit WHERE strpos(entry, format('"act":"delete","subject":"subscription %s"', wanted)) > 0);
  positions pg_catalog.jsonb := '{}';
  place pg_catalog.name;
BEGIN
  PERFORM subscription_check(wanted, kinds, start);
  IF (SELECT count(*) FROM subscription WHERE name <> wanted) >= 64 THEN
    RAISE 'subscription % exceeds the limit of 64 subscriptions', quote_literal(wanted)
    USING ERRCODE = 'invalid_parameter_value';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() WHERE start = 'now' LOOP
    BEGIN
      EXECUTE format('SELECT $1 || jsonb_build_object(id, (SELECT coalesce(max(position), 0) FROM %I.effect)) FROM %1$I.identity', place)
      INTO STRICT positions USING positions;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- It starts at its first event, so that none is skipped.
      RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
    END;
  END LOOP;
  INSERT INTO subscription (name, id, definition, declared, starts, paused_at, paused_reason)
  VALUES (wanted, greatest(1, ('x' || right(gen_random_uuid()::text, 12))::bit(48)::bigint),
    json_build_object('kinds', ARRAY(SELECT DISTINCT unnest(kinds) ORDER BY 1), 'from', start), 2, positions,
    CASE WHEN was_deleted THEN subscription_now() END,
    CASE WHEN was_deleted THEN format('it was deleted, but an application still declares it; resume to handle events from %s,'
      ' or delete it again once that application has stopped', start) END)
  ON CONFLICT DO NOTHING;
  IF NOT FOUND THEN
    RETURN false;
  END IF;
  PERFORM subscription_audit('create', wanted);
  RETURN true;
END $_$;
CREATE FUNCTION inbox.subscription_damage(flow text, number bigint) RETURNS text
    LANGUAGE sql STABLE
    AS $$
  SELECT format('the stored body of seq %s of flow %L is damaged; evict the event to replace it', number, flow)
$$;
CREATE FUNCTION inbox.subscription_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format('INSERT INTO %I.deleted_subscription (id) VALUES ($1) ON CONFLICT DO NOTHING', TG_TABLE_SCHEMA) USING OLD.id;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox.subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    SET enable_indexscan TO 'on'
    SET enable_tidscan TO 'on'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
  taker pg_catalog.xid;
BEGIN
  -- A row that was locked and then rewritten has its writer as xmax. A retry was taken alone.
  SELECT CASE WHEN xmax <> '0' AND xmax <> xmin AND retry_at IS NULL THEN xmax END INTO taker FROM subscription_event
  WHERE subscription = own AND flow_id = flow AND seq = number
  AND (origin IS NULL OR (SELECT origin IN (name, source) FROM source WHERE one = 1));
  IF FOUND AND may_write THEN
    IF taker IS NOT NULL THEN
      -- The rest of the batch is not to blame for the rollback. Once its rows are rewritten, they have no taker.
      UPDATE subscription_event SET ready = 1 WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM (
            SELECT ctid, xmax FROM subscription_event WHERE subscription = own AND ready = 1
            AND position >= (SELECT * FROM subscription_lowest(own)) ORDER BY position LIMIT 5000
          ) AS first WHERE xmax = taker))
        AND xmax = taker AND (flow_id, seq) <> (flow, number) FOR UPDATE SKIP LOCKED));
    END IF;
    -- The consumer may have counted the rollback before this call.
    UPDATE subscription_event
    SET attempts = attempts + ((error LIKE '%' || subscription_rollback_error()) IS NOT TRUE)::integer,
      retry_at = subscription_retry_at(attempts + ((error LIKE '%' || subscription_rollback_error()) IS NOT TRUE)::integer),
      ready = 0, error = left(coalesce(why, ''), 2000), failed_at = subscription_now(),
      first_failed_at = CASE WHEN attempts = 0 THEN subscription_now() ELSE coalesce(first_failed_at, failed_at) END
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
    lease_until timestamp with time zone,
    created_at bigint DEFAULT ((date_part('epoch'::text, now()) * (1000)::double precision))::bigint,
    claims jsonb,
    renewed_at bigint,
    reported_by text,
    reported_pause bigint,
    in_flight integer,
    lost_lease_until timestamp with time zone
);
CREATE FUNCTION inbox.subscription_for_workers(wanted text) RETURNS inbox.subscription
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  found_one pg_catalog.record;
BEGIN
  SELECT * INTO found_one FROM subscription WHERE name = wanted COLLATE "C" AND definition::json -> 'webhook' IS NULL;
  IF FOUND THEN
    RETURN found_one;
  ELSIF EXISTS (SELECT FROM subscription WHERE name = wanted COLLATE "C") THEN
    RAISE 'subscription % is delivered by webhook or to Kafka', quote_literal(wanted)
    USING ERRCODE = 'wrong_object_type', HINT = 'Create another subscription without "webhook" and "kafka".';
  END IF;
  RAISE 'subscription % does not exist', quote_nullable(wanted)
  USING ERRCODE = 'undefined_object', HINT = 'Create it at the consumer with PUT /subscriptions/{name}.';
END $$;
CREATE FUNCTION inbox.subscription_guard() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $$
DECLARE
  -- How often the trigger was queued again during this statement of the client.
  renewals integer;
BEGIN
  IF current_setting('inorder.guard') = 'off' THEN
    RETURN NULL;
  ELSIF NOT EXISTS (SELECT FROM pg_cursors WHERE name = 'inorder_guard') THEN
    RAISE 'Only Inorder may commit. Return from the handler instead, and do not run CLOSE ALL'
    USING ERRCODE = 'invalid_transaction_termination';
  END IF;
  -- SET CONSTRAINTS may have run this early, so one row, which is deleted at once, makes it run again at commit.
  renewals := CASE current_setting('inorder.guard_statement', true) WHEN statement_timestamp()::text
    THEN current_setting('inorder.guard_renewals')::integer ELSE 0 END;
  IF renewals = 1000 THEN
    -- This is a commit, which runs triggers until none is left. Reading the cursor raises the worker's own error.
    EXECUTE 'MOVE inorder_guard';
  ELSIF renewals = 0 OR NEW.flow_id = '' THEN
    PERFORM set_config('inorder.guard', 'on', true), set_config('inorder.guard_statement', statement_timestamp()::text, true),
      set_config('inorder.guard_renewals', (renewals + 1)::text, true);
    SET CONSTRAINTS subscription_guard DEFERRED;
    INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (NEW.subscription, '', txid_current());
    DELETE FROM subscription_cursor WHERE subscription = NEW.subscription AND flow_id = '' AND seq = txid_current();
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION inbox.subscription_handled(own bigint, flow text, first bigint, last bigint, had_failed boolean) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  ready_at bigint;
BEGIN
  WITH removed AS (
    DELETE FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq BETWEEN first AND last
  ), replaced AS (
    DELETE FROM subscription_cursor WHERE subscription = own AND flow_id = flow AND seq = (
      SELECT seq FROM subscription_cursor WHERE subscription = own AND flow_id = flow ORDER BY seq DESC LIMIT 1)
    RETURNING 1
  )
  -- Counting makes the old cursor go first. It has the same key if an operator has queued its event again.
  INSERT INTO subscription_cursor (subscription, flow_id, seq) SELECT own, flow, last WHERE (SELECT count(*) FROM replaced) >= 0;
  -- A statement of its own, to see rows that were queued while the DELETE waited. A row that was rolled back twice
  -- is taken alone. It fails only now, so that a group's skip which was planned earlier leaves it alone.
  UPDATE subscription_event SET ready = (attempts < 2)::integer, retry_at = CASE WHEN attempts > 1 THEN least(failed_at, subscription_now()) END,
    failed_at = CASE WHEN attempts > 1 THEN subscription_now() ELSE failed_at END
  WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1)
  RETURNING CASE ready WHEN 1 THEN position END INTO ready_at;
  -- A ready row keeps the bound below its successors, but a failed one does not.
  IF had_failed AND ready_at IS NOT NULL THEN
    INSERT INTO subscription_bound (subscription, version, position) VALUES (own, 0, ready_at) ON CONFLICT DO NOTHING;
  END IF;
END $$;
CREATE FUNCTION inbox.subscription_lowest(own bigint) RETURNS SETOF bigint
    LANGUAGE sql STABLE
    AS $$
  SELECT least(
    coalesce((SELECT position FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1), 0),
    (SELECT position FROM subscription_bound WHERE subscription = own AND version = 0 ORDER BY position LIMIT 1))
$$;
CREATE FUNCTION inbox.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
CREATE FUNCTION inbox.subscription_other_schemas(must_last boolean) RETURNS name[]
    LANGUAGE plpgsql
    AS $$
BEGIN
  RETURN (
    SELECT coalesce(array_agg(place), '{}') FROM subscription_schemas() AS place WHERE place <> current_schema()
    HAVING NOT must_last OR current_setting('transaction_isolation') = 'read committed'
      AND count(*) = (SELECT count(*) FROM pg_namespace WHERE starts_with(nspname, current_schema() || '_')));
END $$;
CREATE FUNCTION inbox.subscription_peek(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'inbox', 'pg_temp'
    SET jit TO 'off'
    SET enable_indexscan TO 'on'
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  effect_position bigint;
BEGIN
  source := (SELECT coalesce(origin.name, origin.source) FROM source AS origin WHERE one = 1);
  FOR flow_id IN
    SELECT first.flow_id FROM (
      (SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT wanted)
      UNION ALL
      (SELECT * FROM subscription_head WHERE subscription = own AND retry_at IS NOT NULL ORDER BY position LIMIT wanted)
    ) AS first ORDER BY position
  LOOP
    FOR seq, effect_position IN
      SELECT e.seq, e.position FROM subscription_event AS e
      WHERE e.subscription = own AND e.flow_id = subscription_peek.flow_id COLLATE "C" ORDER BY e.seq LIMIT wanted
    LOOP
      SELECT * INTO event_id, kind, schema, payload FROM subscription_read(flow_id, seq, effect_position);
      RETURN NEXT;
      wanted := wanted - 1;
    END LOOP;
    EXIT WHEN wanted = 0;
  END LOOP;
END $$;
CREATE FUNCTION inbox.subscription_planned_schemas() RETURNS name[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  RETURN subscription_other_schemas(true);
END $$;
CREATE FUNCTION inbox.subscription_purge() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format($sql$
    INSERT INTO %1$I.purged_queue (subscription, position, named_at, subscription_name)
    SELECT $1, coalesce(min(after_position), $4), $2, $3 FROM %1$I.subscription_kind WHERE subscription = $1 AND $3 <> ''
    ON CONFLICT DO NOTHING
  $sql$, TG_TABLE_SCHEMA) USING OLD.subscription, OLD.named_at, OLD.subscription_name, OLD.position;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox.subscription_read(flow text, number bigint, effect_position bigint, OUT event_id text, OUT kind text, OUT schema integer, OUT payload json) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $_$
DECLARE
  stored pg_catalog.bytea;
  head pg_catalog.bytea;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, (SELECT convert_to(body, 'UTF8') FROM inbox_log WHERE flow_id = flow AND seq = number)
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  IF stored IS NULL THEN
    stored := (SELECT convert_to(body, 'UTF8') FROM archived WHERE flow_id = flow AND seq = number);
  END IF;
  head := convert_to(concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow), ',"kind":"', kind, '","payload":{'), 'UTF8');
  -- The payload may have the same members as the event, so only the end of the body counts. The regular expression
  -- costs as much as the rest of this function.
  IF substr(stored, length(stored) - length(number::text) - 19, 13) = '},"schema":1,' THEN
    schema := 1;
  ELSE
    schema := substring(encode(substr(stored, length(stored) - 47), 'escape') FROM '},"schema":([0-9]{1,5}),"seq":[0-9]+}$');
  END IF;
  last := length(stored) - length(concat(',"schema":', schema, ',"seq":', number, '}'));
  IF schema IS NOT NULL AND last > length(head) AND substr(stored, 1, length(head)) = head
    AND substr(stored, last) = concat('},"schema":', schema, ',"seq":', number, '}')::bytea
  THEN
    BEGIN
      payload := convert_from(substr(stored, length(head), last - length(head) + 1), 'UTF8');
    EXCEPTION WHEN data_exception THEN
      payload := NULL;
    END;
  END IF;
END $_$;
CREATE FUNCTION inbox.subscription_require_role(wanted text, definition text) RETURNS void
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  roles constant pg_catalog.json := definition::json -> 'roles';
BEGIN
  IF roles IS NULL THEN
    RETURN;
  END IF;
  PERFORM FROM pg_roles AS caller, json_array_elements_text(roles) AS listed, to_regrole(quote_ident(listed)) AS admitted
  WHERE caller.oid = subscription_caller() AND (caller.oid = admitted OR CASE
    WHEN rolsuper THEN EXISTS (SELECT FROM pg_auth_members WHERE member = caller.oid AND pg_has_role(roleid, admitted, 'USAGE'))
    ELSE pg_has_role(caller.oid, admitted, 'USAGE') END);
  IF NOT FOUND THEN
    RAISE 'permission denied for subscription %: its roles are %, and you are %',
      quote_literal(wanted), roles, subscription_caller()::regrole
    USING ERRCODE = 'insufficient_privilege', HINT = 'Use SET ROLE, or add your role to "roles" in the subscription.';
  END IF;
END $$;
CREATE FUNCTION inbox.subscription_retry(own bigint, now_ms bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
  due pg_catalog.record;
BEGIN
  SELECT address, position INTO due FROM subscription_head AS head WHERE subscription = own AND retry_at <= now_ms AND NOT is_taken
  ORDER BY retry_at LIMIT 1 FOR UPDATE OF head SKIP LOCKED;
  UPDATE subscription_event SET ready = 1, retry_at = NULL WHERE ctid = due.address;
  RETURN due.position;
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
  AND EXISTS (SELECT FROM pg_class WHERE relname = 'subscription_bound' AND relnamespace = pronamespace)
  AND starts_with(nspname, current_schema())
  AND (substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
    OR substr(nspname, length(current_schema()) + 1) IN (SELECT '_' || replace(name, '-', '_') FROM named_source))
$_$;
CREATE FUNCTION inbox.subscription_take(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_indexscan TO 'on'
    SET enable_tidscan TO 'on'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
  first_ready bigint;
  first_retry bigint;
  now_ms bigint;
  -- The position of a failed event whose turn it is.
  retried bigint;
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
  IF first_retry IS NOT NULL THEN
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
        WHERE subscription = own AND ready = 1 AND position >= coalesce(retried, first_ready) AND (NOT is_taken OR (
          SELECT held_until > subscription_now() FROM subscription_bound WHERE subscription = own ORDER BY version DESC LIMIT 1
        ) IS NOT TRUE)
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
  IF contexts IS NOT NULL THEN
    setting := set_config('inorder.context', contexts::text, true)
      || set_config('inorder.replays', coalesce(array_to_string(replays, ''), ''), true);
  ELSIF damage IS NOT NULL THEN
    RAISE USING MESSAGE = damage, ERRCODE = 'data_corrupted';
  END IF;
END $$;
CREATE FUNCTION inbox.take(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $_$
DECLARE
  own bigint;
  wanted integer;
  checked pg_catalog.record;
  -- NULL stands for this schema, which in a node never has events.
  places pg_catalog.name[];
  place pg_catalog.name;
  setting pg_catalog.text;
BEGIN
  -- A pause waits for the holders of this lock. The row must still be current once the lock is held, which currtid2 tells at
  -- every isolation level. Otherwise own is NULL, and nothing is taken.
  SELECT CASE WHEN paused_at IS NULL AND pg_try_advisory_xact_lock_shared(tableoid::integer, hashint8(id))
      AND (xmax = '0' OR currtid2('subscription', ctid) = ctid) THEN id END,
    CASE WHEN paused_at IS NULL AND definition NOT LIKE '%"roles"%' AND definition NOT LIKE '%"webhook"%'
      AND max_events BETWEEN 1 AND 1000 THEN max_events::integer END,
    coalesce(subscription_planned_schemas(), subscription_other_schemas(false))
      || (SELECT ARRAY[NULL::name] FROM effect ORDER BY position DESC LIMIT 1)
  INTO own, wanted, places FROM subscription AS stored WHERE name = subscription COLLATE "C";
  IF (wanted = max_events) IS NOT TRUE THEN
    checked := subscription_for_workers(subscription);
    wanted := subscription_batch_size(max_events);
    PERFORM subscription_require_role(checked.name, checked.definition);
    -- The subscription may have been created or replaced between the two queries.
    IF checked.paused_at IS NOT NULL OR checked.id IS DISTINCT FROM own THEN
      RETURN;
    END IF;
  END IF;
  IF cardinality(places) > 1 THEN
    places := ARRAY(SELECT each FROM unnest(places) AS each ORDER BY gen_random_uuid());
  END IF;
  FOREACH place IN ARRAY places LOOP
    IF place IS NULL THEN
      RETURN QUERY SELECT * FROM subscription_take(own, wanted);
    ELSE
      BEGIN
        -- A plan is kept only while the search path stays the same, so this serves one source. The path is restored on return.
        IF cardinality(places) = 1 THEN
          setting := set_config('search_path', quote_ident(place) || ', pg_temp', true);
          RETURN QUERY SELECT * FROM subscription_take(own, wanted);
        ELSE
          RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own, wanted;
        END IF;
      EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
        -- The consumer reports such a source. It must not stop the others.
        RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
        CONTINUE;
      END;
    END IF;
    IF FOUND THEN
      setting := set_config('inorder.taken_' || own, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $_$;
CREATE FUNCTION inbox.take_with_context(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json, committed_at timestamp with time zone, traceparent text, attempt integer)
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    SET array_nulls TO 'on'
    AS $$
DECLARE
  contexts pg_catalog.text[];
  used integer;
  setting constant pg_catalog.text := set_config('inorder.context', 'wanted', true);
BEGIN
  FOR source, flow_id, seq, event_id, kind, schema, payload IN SELECT * FROM take(subscription, max_events) LOOP
    IF used IS NULL THEN
      used := 0;
      contexts := nullif(current_setting('inorder.context'), 'wanted');
    END IF;
    committed_at := to_timestamp(0) + contexts[used + 1]::bigint * interval '1 millisecond';
    traceparent := contexts[used + 2];
    attempt := contexts[used + 3];
    used := used + 3;
    RETURN NEXT;
  END LOOP;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.fail(subscription text, flow_id text, seq bigint, error text, source text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $_$
DECLARE
  own pg_catalog.record := subscription_for_workers(subscription);
  call constant pg_catalog.text := 'SELECT %I.subscription_fail($1, $2, $3, $4, $5, $6)';
  place pg_catalog.name;
  holder pg_catalog.name;
  has_it boolean;
BEGIN
  PERFORM subscription_require_role(own.name, own.definition);
  IF current_setting('inorder.taken_' || own.id, true) = 'on' THEN
    RAISE 'fail was called in the transaction that took the events; a commit would mark them as handled'
    USING ERRCODE = 'invalid_transaction_state', HINT = 'Roll back first, then call fail.';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() LOOP
    BEGIN
      EXECUTE format(call, place) INTO has_it USING own.id, flow_id, seq, error, source, false;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- As in take.
      IF place COLLATE "C" = current_schema() THEN
        RAISE;
      END IF;
      CONTINUE;
    END;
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
  INSERT INTO inbox_log (position, event_id, flow_id, seq, body, traceparent, received_at, voided, committed_at)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.received_at,
    coalesce(NEW.voided, 0), NEW.committed_at);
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.peek(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $_$
DECLARE
  caller constant pg_catalog.oid := subscription_caller();
  own pg_catalog.record;
  place pg_catalog.name;
  wanted integer;
  returned integer;
BEGIN
  IF NOT has_function_privilege(caller, 'take(text, double precision)', 'EXECUTE') AND NOT EXISTS (
    SELECT FROM pg_proc, aclexplode(proacl) WHERE oid = 'peek(text, double precision)'::regprocedure
    AND pg_has_role(caller, nullif(grantee, 0), 'USAGE')
  ) THEN
    RAISE 'permission denied for function peek' USING ERRCODE = 'insufficient_privilege',
      HINT = format('GRANT EXECUTE ON FUNCTION %I.peek TO %s', current_schema(), caller::regrole);
  END IF;
  own := subscription_for_workers(subscription);
  IF NOT has_table_privilege(caller, 'inbox_log', 'SELECT') THEN
    PERFORM subscription_require_role(own.name, own.definition);
  END IF;
  wanted := subscription_batch_size(max_events);
  FOR place IN SELECT * FROM subscription_schemas() ORDER BY 1 LOOP
    BEGIN
      RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_peek($1, $2)', place) USING own.id, wanted;
      GET DIAGNOSTICS returned = ROW_COUNT;
      wanted := wanted - returned;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- As in take.
      IF place COLLATE "C" = current_schema() THEN
        RAISE;
      END IF;
      RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
    END;
    EXIT WHEN wanted = 0;
  END LOOP;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_order() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $_$
DECLARE
  mark constant pg_catalog.regclass := format('%I.%I', TG_TABLE_SCHEMA, TG_TABLE_NAME || '_high_water_mark');
  counter pg_catalog.regclass;
  lowest bigint;
  highest bigint;
  is_ascending boolean;
BEGIN
  -- Another role's table could make its code run as the owner. The catalog is read only if the schema was renamed.
  IF current_setting('search_path') <> format('%I, pg_temp', TG_TABLE_SCHEMA) THEN
    PERFORM FROM pg_proc WHERE oid = to_regproc(format('%I.position_order', TG_TABLE_SCHEMA)) AND pg_get_userbyid(proowner) = current_user;
    IF NOT FOUND THEN
      RAISE insufficient_privilege USING MESSAGE = 'position_order is only for Inorder''s own tables';
    END IF;
  END IF;
  -- The rows come in the order of their insertion.
  SELECT min(position), max(position), bool_and(position > previous) INTO lowest, highest, is_ascending
  FROM (SELECT position, lag(position) OVER () AS previous FROM added) AS inserted;
  IF lowest <= pg_sequence_last_value(mark) OR NOT is_ascending THEN
    counter := pg_get_serial_sequence(TG_RELID::regclass::text, 'position');
    BEGIN
      IF currval(counter) IN (SELECT position FROM added) THEN
        EXECUTE format('SELECT %I.position_raise($1, $2)', TG_TABLE_SCHEMA) USING counter, pg_sequence_last_value(mark);
        RAISE serialization_failure USING MESSAGE = format('the sequence %s was set back during this transaction; retry it', counter);
      END IF;
    EXCEPTION WHEN object_not_in_prerequisite_state THEN
      -- This session has not used the sequence, so the rows are those of a data-only restore.
    END;
  END IF;
  highest := setval(mark, highest);
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_raise(counter regclass, used bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  -- ALTER SEQUENCE waits for everyone who has used the sequence, and gives it a new file. A snapshot that shows this file has their rows.
  IF pg_relation_filenode(counter) <> (SELECT relfilenode FROM pg_class WHERE oid = counter) THEN
    RAISE serialization_failure USING MESSAGE = format('the sequence %s was restarted during this transaction; retry it', counter);
  END IF;
  -- Of several sessions only the first may set it. The rollback of this block releases the lock.
  PERFORM pg_advisory_xact_lock(counter::integer, 0);
  IF coalesce(pg_sequence_last_value(counter), 0) < used THEN
    -- An administrator's setval waits for nobody, so a margin covers the positions that the caller's snapshot lacks.
    PERFORM setval(counter, used + 100000);
  END IF;
  RAISE no_data_found;
EXCEPTION WHEN no_data_found THEN
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_refresh() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET enable_seqscan TO 'off'
    AS $_$
DECLARE
  target constant pg_catalog.text := TG_RELID::regclass;
  counter constant pg_catalog.regclass := pg_get_serial_sequence(target, 'position');
  cached bigint;
  used bigint;
BEGIN
  -- Another role's table could make its code run as the owner. The catalog is read only if the schema was renamed.
  IF current_setting('search_path') <> format('%I, pg_temp', TG_TABLE_SCHEMA) THEN
    PERFORM FROM pg_proc WHERE oid = to_regproc(format('%I.position_refresh', TG_TABLE_SCHEMA)) AND pg_get_userbyid(proowner) = current_user;
    IF NOT FOUND THEN
      RAISE insufficient_privilege USING MESSAGE = 'position_refresh is only for Inorder''s own tables';
    END IF;
  END IF;
  SELECT seqcache INTO cached FROM pg_sequence WHERE seqrelid = counter AND seqincrement > 0 AND (NOT seqcycle OR seqmax >= 2 ^ 62);
  IF NOT FOUND THEN
    RAISE 'the sequence % must count upwards; run ALTER SEQUENCE % INCREMENT 1 NO CYCLE NO MAXVALUE', counter, counter;
  ELSIF cached > 1 THEN
    DISCARD SEQUENCES;
  END IF;
  -- This waits for a RESTART, and the rows must be read after that.
  used := pg_sequence_last_value(counter);
  -- Planning would cost more than the insert, so the busy tables have cached statements. target is qualified unless it is on the path.
  CASE target
    WHEN 'outbox_log' THEN SELECT max(position) INTO used FROM outbox_log;
    WHEN 'inbox_log' THEN SELECT max(position) INTO used FROM inbox_log;
    WHEN 'effect' THEN SELECT max(position) INTO used FROM effect;
    ELSE EXECUTE 'SELECT max(position) FROM ' || target INTO used;
  END CASE;
  IF used > coalesce(pg_sequence_last_value(counter), 0) THEN
    EXECUTE format('SELECT %I.position_raise($1, $2)', TG_TABLE_SCHEMA) USING counter, used;
  END IF;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.replay_of(flow_id text, seq bigint, OUT replayed_at timestamp with time zone, OUT is_history boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $$
DECLARE
  replay constant pg_catalog.text := nullif(split_part(
    split_part(current_setting('inorder.replays', true), chr(10) || seq || ' ' || flow_id || chr(9), 2), chr(10), 1), '');
BEGIN
  replayed_at := to_timestamp(0) + substr(replay, 2)::bigint * interval '1 millisecond';
  is_history := (left(replay, 1) = '1') IS TRUE;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscribe(subscription text, kinds text[], start text DEFAULT 'beginning'::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $$
DECLARE
  wanted constant pg_catalog.text COLLATE pg_catalog."C" := subscription;
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  origin constant pg_catalog.text COLLATE pg_catalog."C" := start;
  caller constant pg_catalog.text COLLATE pg_catalog."C" := coalesce(current_setting('inorder.worker', true), '');
  result pg_catalog.text := 'unchanged';
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  missing pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
  IF caller = 'running' THEN
    -- A renewal neither waits for another caller nor brings a deleted subscription back.
    PERFORM FROM subscription AS s WHERE s.name = wanted AND s.declared = 2 FOR UPDATE SKIP LOCKED;
    IF NOT FOUND THEN
      RETURN result;
    END IF;
  END IF;
  PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  IF NOT FOUND THEN
    IF subscription_create(wanted, named, origin) THEN
      result := 'created';
    END IF;
    PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  END IF;
  own := subscription_for_workers(wanted);
  PERFORM subscription_require_role(own.name, own.definition);
  stored := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  missing := ARRAY(SELECT DISTINCT kind FROM unnest(named) AS kind WHERE NOT subscription_covers(stored, kind) ORDER BY 1);
  IF own.declared <> 2 THEN
    result := 'kept';
    -- A wildcard over fewer kinds is usual.
    missing := ARRAY(SELECT kind FROM unnest(missing) AS kind
      WHERE kind NOT LIKE '%*' OR NOT EXISTS (SELECT FROM unnest(stored) AS listed WHERE starts_with(listed, left(kind, -1))));
    IF cardinality(missing) > 0 THEN
      RAISE WARNING 'subscription % does not get %; add that where it is defined, %', quote_literal(wanted), to_json(missing),
        CASE own.declared WHEN 1 THEN 'in the consumer''s file' ELSE 'with PUT /subscriptions/' || wanted END;
    END IF;
  ELSE
    PERFORM subscription_check(wanted, named, origin);
    IF cardinality(missing) > 0 THEN
      PERFORM subscription_check(wanted, stored || missing, origin);
      UPDATE subscription AS s SET definition = jsonb_set(own.definition::jsonb, '{kinds}', to_jsonb(stored || missing))
      WHERE s.name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      result := 'updated';
    END IF;
    PERFORM subscription_claim(wanted, named, caller);
  END IF;
  IF own.paused_at IS NOT NULL AND caller <> 'running' THEN
    RAISE WARNING 'subscription % is paused: %', quote_literal(wanted), to_json(own.paused_reason);
  END IF;
  RETURN result;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_audit(action text, wanted text) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  added constant pg_catalog.text := format('{"at":"%s","act":"%s","subject":"subscription %s","actor":%s,"reason":""}',
    to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'), action, wanted,
    to_json(pg_get_userbyid(subscription_caller())));
  last pg_catalog.record;
BEGIN
  LOOP
    SELECT position, digest INTO last FROM audit ORDER BY position DESC LIMIT 1;
    INSERT INTO audit (position, entry, digest)
    VALUES (coalesce(last.position, 0) + 1, added, encode(sha256(convert_to(coalesce(last.digest, '') || added, 'UTF8')), 'hex'))
    ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;
  END LOOP;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_batch_size(given double precision) RETURNS integer
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
  IF given NOT BETWEEN 1 AND 1000 THEN
    RAISE 'max_events is %, but must be from 1 to 1000', given USING ERRCODE = 'invalid_parameter_value';
  ELSIF given <> trunc(given) THEN
    RAISE 'max_events is %, but must be an integer', given USING ERRCODE = 'invalid_parameter_value';
  END IF;
  RETURN coalesce(given, 100);
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_caller() RETURNS oid
    LANGUAGE sql STABLE
    AS $$
  SELECT to_regrole(quote_ident(coalesce(nullif(current_setting('role'), 'none'), session_user::text)))::oid
$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_check(wanted text, kinds text[], start text) RETURNS void
    LANGUAGE plpgsql IMMUTABLE
    AS $_$
DECLARE
  kind pg_catalog.text COLLATE pg_catalog."C";
BEGIN
  IF wanted IS NULL OR wanted !~ '^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$' THEN
    RAISE 'the subscription''s name must be 1 to 64 letters, digits, _ or -, starting with a letter or digit'
    USING ERRCODE = 'invalid_parameter_value';
  ELSIF start IS NULL OR start NOT IN ('beginning', 'now') THEN
    RAISE 'start must be beginning or now' USING ERRCODE = 'invalid_parameter_value';
  ELSIF coalesce(cardinality(kinds), 0) NOT BETWEEN 1 AND 100 THEN
    RAISE 'subscription % would have % kinds, but must have 1 to 100; use prefixes such as order.*',
      quote_literal(wanted), coalesce(cardinality(kinds), 0) USING ERRCODE = 'invalid_parameter_value';
  END IF;
  FOREACH kind IN ARRAY kinds LOOP
    IF kind IS NULL OR length(replace(kind, '@', '')) > 128 OR kind !~ ('^([*]|reserved|confirmed|released'
      || '|[A-Za-z0-9][A-Za-z0-9_-]*[.]([A-Za-z0-9_.-]+|([A-Za-z0-9_.-]*[.])?[*]|@erased))$') THEN
      RAISE 'the kind % must be a kind such as order.paid, a prefix such as order.*, or *', to_json(left(kind, 140))
      USING ERRCODE = 'invalid_parameter_value';
    END IF;
  END LOOP;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_claim(wanted text, named text[], caller text) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  own constant pg_catalog.record := subscription_for_workers(wanted);
  now_ms constant bigint := subscription_now();
  stored constant pg_catalog.text[] COLLATE pg_catalog."C" := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  -- After a time without workers, such as an outage, or a step of the clock, each gets the whole grace period to come back.
  was_idle constant boolean := abs(coalesce(own.renewed_at, 0) - now_ms) > 180000;
  claimed pg_catalog.jsonb;
  expired pg_catalog.text[] COLLATE pg_catalog."C";
  kept pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
  SELECT jsonb_object_agg(kind, seen_at), array_agg(kind) FILTER (WHERE seen_at < now_ms - 300000) INTO claimed, expired FROM (
    SELECT kind, CASE WHEN bool_or(at IS NULL) THEN NULL WHEN was_idle THEN now_ms ELSE max(at) END AS seen_at FROM (
      SELECT key COLLATE "C", value::bigint FROM jsonb_each_text(own.claims)
      UNION ALL SELECT unnest(named), CASE WHEN caller IN ('starting', 'running') THEN now_ms END
    ) AS claim (kind, at) GROUP BY kind
  ) AS latest;
  IF caller <> 'running' THEN
    UPDATE subscription SET claims = claimed WHERE name = wanted AND claims IS DISTINCT FROM claimed;
    RETURN;
  END IF;
  IF stored && expired THEN
    kept := ARRAY(SELECT kind FROM unnest(stored) AS kind WHERE kind <> ALL (expired));
    -- An expired prefix may have stood for kinds that are still claimed.
    kept := kept || ARRAY(SELECT kind COLLATE "C" FROM jsonb_object_keys(claimed - expired) AS kind
      WHERE subscription_covers(stored, kind) AND NOT subscription_covers(kept, kind) ORDER BY 1);
    IF cardinality(kept) BETWEEN 1 AND 100 THEN
      UPDATE subscription SET definition = jsonb_set(definition::jsonb, '{kinds}', to_jsonb(kept)) WHERE name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      RAISE WARNING 'subscription % now has the kinds %, because no worker declares % any more',
        quote_literal(wanted), to_json(kept), to_json(expired);
    ELSE
      expired := NULL;
    END IF;
  END IF;
  UPDATE subscription SET claims = claimed - coalesce(expired, '{}'), renewed_at = now_ms WHERE name = wanted;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_count_rollbacks(own bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
  head pg_catalog.record;
  oldest pg_catalog.record;
  bound pg_catalog.record;
  feed pg_catalog.record;
  feed_address pg_catalog.tid;
  hold bigint;
  start bigint;
  first_head bigint;
BEGIN
  IF NOT pg_try_advisory_xact_lock('subscription_bound'::regclass::integer, hashint8(own)) THEN
    RETURN; -- Another replica is doing it.
  END IF;
  SELECT * INTO bound FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1;
  -- Searching backwards finds the live row before the versions that an old snapshot keeps.
  SELECT position, watched, watched_xmax INTO feed FROM subscription_feed WHERE subscription BETWEEN own AND own ORDER BY subscription DESC LIMIT 1;
  start := (SELECT * FROM subscription_lowest(own));
  -- A search of the whole queue keeps a wrong bound from lasting. It also reads every handled row that an old snapshot
  -- keeps, so it is rare while the bound rises.
  IF bound.version % 60 = 0 OR bound.position >= coalesce(
    (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= start ORDER BY position LIMIT 1),
    feed.position + 1)
  THEN
    start := least(start, (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 1));
  END IF;
  -- Workers take first rows in these two orders, so the taken ones are near the start. Whether a row is first costs
  -- several pages, so that is asked only of taken ones. Retries are scattered, so few are read unless one was taken.
  first_head := (SELECT position FROM subscription_head WHERE subscription = own AND ready = 1 AND position >= start ORDER BY position LIMIT 1);
  FOR head IN
    SELECT first.flow_id, first.seq, first.position FROM (
      (SELECT flow_id, seq, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= first_head
        ORDER BY position LIMIT 5000)
      UNION ALL
      (SELECT flow_id, seq, xmin, xmax FROM subscription_event WHERE subscription = own AND retry_at <= (SELECT subscription_now()) AND EXISTS (
        SELECT FROM (
          SELECT is_taken FROM subscription_head WHERE subscription = own AND retry_at <= (SELECT subscription_now()) ORDER BY retry_at LIMIT 20
        ) AS due WHERE is_taken
      ) AND retry_at >= (SELECT retry_at FROM subscription_head WHERE subscription = own AND retry_at >= 0 ORDER BY retry_at LIMIT 1)
      ORDER BY retry_at LIMIT 5000)
    ) AS near CROSS JOIN LATERAL (
      SELECT * FROM subscription_head WHERE subscription = own AND flow_id = near.flow_id AND seq = near.seq OFFSET 0
    ) AS first WHERE near.xmax <> '0' AND near.xmax <> near.xmin
  LOOP
    PERFORM FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq = head.seq
    AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    UPDATE subscription_event SET attempts = attempts + 1, failed_at = subscription_now(),
      first_failed_at = CASE WHEN attempts = 0 THEN subscription_now() ELSE coalesce(first_failed_at, failed_at) END,
      error = CASE WHEN seq = head.seq AND (SELECT payload IS NULL FROM subscription_read(head.flow_id, head.seq, head.position))
        THEN subscription_damage(flow_id, seq)
        -- A take that lost the race with fail leaves its lock too, so the handler's error stays in front.
        WHEN error LIKE '%' || subscription_rollback_error() THEN error
        ELSE concat_ws(chr(10) || '  Then ', left(error, 1900), subscription_rollback_error()) END,
      ready = CASE WHEN attempts = 0 THEN ready ELSE 0 END,
      retry_at = CASE WHEN attempts > 0 AND seq = head.seq THEN subscription_retry_at(attempts) ELSE retry_at END
    WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq >= head.seq
        ORDER BY seq LIMIT 1000))
      AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED));
  END LOOP;
  -- A worker that takes the same events again at once keeps them locked. If the oldest taken row has a new taker since
  -- the last call, take leaves rolled-back rows alone until they are counted.
  SELECT near.position, near.xmax::text AS taker INTO oldest FROM (
    SELECT flow_id, seq, position, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= first_head
    ORDER BY position LIMIT 5000
  ) AS near CROSS JOIN LATERAL (
    SELECT FROM subscription_head WHERE subscription = own AND flow_id = near.flow_id AND seq = near.seq OFFSET 0
  ) AS first WHERE near.xmax <> '0' AND near.xmax <> near.xmin LIMIT 1;
  IF feed.watched = oldest.position AND (feed.watched_xmax <> oldest.taker OR bound.held_until IS NOT NULL) THEN
    hold := subscription_now() + 5000;
  END IF;
  IF coalesce(feed.watched, oldest.position) IS NOT NULL THEN
    -- Whoever holds this row may be waiting for the advisory lock, and the next call can note the taker as well.
    SELECT ctid INTO feed_address FROM subscription_feed
    WHERE ctid = (SELECT ctid FROM subscription_feed WHERE subscription BETWEEN own AND own ORDER BY subscription DESC LIMIT 1)
    FOR UPDATE SKIP LOCKED;
    UPDATE subscription_feed SET watched = oldest.position, watched_xmax = oldest.taker WHERE ctid = feed_address;
  END IF;
  -- One statement, so that the new bound covers every row for which it removes a lowered one. Rows that are not first
  -- count too, because a worker may be removing the one before.
  WITH lowest AS (
    SELECT coalesce(
      (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1
        AND position >= least(start, (SELECT * FROM subscription_lowest(own))) ORDER BY position LIMIT 1),
      feed.position + 1) AS position
  ), added AS (
    INSERT INTO subscription_bound SELECT own, coalesce(bound.version, 0) + 1, position, hold FROM lowest
    WHERE position IS NOT NULL AND (position, hold) IS DISTINCT FROM (bound.position, bound.held_until) RETURNING 1
  )
  DELETE FROM subscription_bound WHERE subscription = own AND (version = 0 OR EXISTS (SELECT FROM added));
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_covers(kinds text[], kind text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT EXISTS (
    SELECT FROM unnest(kinds) AS listed
    WHERE listed = kind OR (listed LIKE '%*' AND kind NOT LIKE '%@%' AND starts_with(kind, left(listed, -1))))
$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_create(wanted text, kinds text[], start text) RETURNS boolean
    LANGUAGE plpgsql
    AS $_$
DECLARE
  was_deleted constant boolean := EXISTS (
    SELECT FROM audit WHERE strpos(entry, format('"act":"delete","subject":"subscription %s"', wanted)) > 0);
  positions pg_catalog.jsonb := '{}';
  place pg_catalog.name;
BEGIN
  PERFORM subscription_check(wanted, kinds, start);
  IF (SELECT count(*) FROM subscription WHERE name <> wanted) >= 64 THEN
    RAISE 'subscription % exceeds the limit of 64 subscriptions', quote_literal(wanted)
    USING ERRCODE = 'invalid_parameter_value';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() WHERE start = 'now' LOOP
    BEGIN
      EXECUTE format('SELECT $1 || jsonb_build_object(id, (SELECT coalesce(max(position), 0) FROM %I.effect)) FROM %1$I.identity', place)
      INTO STRICT positions USING positions;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- It starts at its first event, so that none is skipped.
      RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
    END;
  END LOOP;
  INSERT INTO subscription (name, id, definition, declared, starts, paused_at, paused_reason)
  VALUES (wanted, greatest(1, ('x' || right(gen_random_uuid()::text, 12))::bit(48)::bigint),
    json_build_object('kinds', ARRAY(SELECT DISTINCT unnest(kinds) ORDER BY 1), 'from', start), 2, positions,
    CASE WHEN was_deleted THEN subscription_now() END,
    CASE WHEN was_deleted THEN format('it was deleted, but an application still declares it; resume to handle events from %s,'
      ' or delete it again once that application has stopped', start) END)
  ON CONFLICT DO NOTHING;
  IF NOT FOUND THEN
    RETURN false;
  END IF;
  PERFORM subscription_audit('create', wanted);
  RETURN true;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_damage(flow text, number bigint) RETURNS text
    LANGUAGE sql STABLE
    AS $$
  SELECT format('the stored body of seq %s of flow %L is damaged; evict the event to replace it', number, flow)
$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format('INSERT INTO %I.deleted_subscription (id) VALUES ($1) ON CONFLICT DO NOTHING', TG_TABLE_SCHEMA) USING OLD.id;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET enable_indexscan TO 'on'
    SET enable_tidscan TO 'on'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
  taker pg_catalog.xid;
BEGIN
  -- A row that was locked and then rewritten has its writer as xmax. A retry was taken alone.
  SELECT CASE WHEN xmax <> '0' AND xmax <> xmin AND retry_at IS NULL THEN xmax END INTO taker FROM subscription_event
  WHERE subscription = own AND flow_id = flow AND seq = number
  AND (origin IS NULL OR (SELECT origin IN (name, source) FROM source WHERE one = 1));
  IF FOUND AND may_write THEN
    IF taker IS NOT NULL THEN
      -- The rest of the batch is not to blame for the rollback. Once its rows are rewritten, they have no taker.
      UPDATE subscription_event SET ready = 1 WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM (
            SELECT ctid, xmax FROM subscription_event WHERE subscription = own AND ready = 1
            AND position >= (SELECT * FROM subscription_lowest(own)) ORDER BY position LIMIT 5000
          ) AS first WHERE xmax = taker))
        AND xmax = taker AND (flow_id, seq) <> (flow, number) FOR UPDATE SKIP LOCKED));
    END IF;
    -- The consumer may have counted the rollback before this call.
    UPDATE subscription_event
    SET attempts = attempts + ((error LIKE '%' || subscription_rollback_error()) IS NOT TRUE)::integer,
      retry_at = subscription_retry_at(attempts + ((error LIKE '%' || subscription_rollback_error()) IS NOT TRUE)::integer),
      ready = 0, error = left(coalesce(why, ''), 2000), failed_at = subscription_now(),
      first_failed_at = CASE WHEN attempts = 0 THEN subscription_now() ELSE coalesce(first_failed_at, failed_at) END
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
    lease_until timestamp with time zone,
    created_at bigint DEFAULT ((date_part('epoch'::text, now()) * (1000)::double precision))::bigint,
    claims jsonb,
    renewed_at bigint,
    reported_by text,
    reported_pause bigint,
    in_flight integer,
    lost_lease_until timestamp with time zone
);
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_for_workers(wanted text) RETURNS inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  found_one pg_catalog.record;
BEGIN
  SELECT * INTO found_one FROM subscription WHERE name = wanted COLLATE "C" AND definition::json -> 'webhook' IS NULL;
  IF FOUND THEN
    RETURN found_one;
  ELSIF EXISTS (SELECT FROM subscription WHERE name = wanted COLLATE "C") THEN
    RAISE 'subscription % is delivered by webhook or to Kafka', quote_literal(wanted)
    USING ERRCODE = 'wrong_object_type', HINT = 'Create another subscription without "webhook" and "kafka".';
  END IF;
  RAISE 'subscription % does not exist', quote_nullable(wanted)
  USING ERRCODE = 'undefined_object', HINT = 'Create it at the consumer with PUT /subscriptions/{name}.';
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_guard() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $$
DECLARE
  -- How often the trigger was queued again during this statement of the client.
  renewals integer;
BEGIN
  IF current_setting('inorder.guard') = 'off' THEN
    RETURN NULL;
  ELSIF NOT EXISTS (SELECT FROM pg_cursors WHERE name = 'inorder_guard') THEN
    RAISE 'Only Inorder may commit. Return from the handler instead, and do not run CLOSE ALL'
    USING ERRCODE = 'invalid_transaction_termination';
  END IF;
  -- SET CONSTRAINTS may have run this early, so one row, which is deleted at once, makes it run again at commit.
  renewals := CASE current_setting('inorder.guard_statement', true) WHEN statement_timestamp()::text
    THEN current_setting('inorder.guard_renewals')::integer ELSE 0 END;
  IF renewals = 1000 THEN
    -- This is a commit, which runs triggers until none is left. Reading the cursor raises the worker's own error.
    EXECUTE 'MOVE inorder_guard';
  ELSIF renewals = 0 OR NEW.flow_id = '' THEN
    PERFORM set_config('inorder.guard', 'on', true), set_config('inorder.guard_statement', statement_timestamp()::text, true),
      set_config('inorder.guard_renewals', (renewals + 1)::text, true);
    SET CONSTRAINTS subscription_guard DEFERRED;
    INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (NEW.subscription, '', txid_current());
    DELETE FROM subscription_cursor WHERE subscription = NEW.subscription AND flow_id = '' AND seq = txid_current();
  END IF;
  RETURN NULL;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_handled(own bigint, flow text, first bigint, last bigint, had_failed boolean) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE
  ready_at bigint;
BEGIN
  WITH removed AS (
    DELETE FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq BETWEEN first AND last
  ), replaced AS (
    DELETE FROM subscription_cursor WHERE subscription = own AND flow_id = flow AND seq = (
      SELECT seq FROM subscription_cursor WHERE subscription = own AND flow_id = flow ORDER BY seq DESC LIMIT 1)
    RETURNING 1
  )
  -- Counting makes the old cursor go first. It has the same key if an operator has queued its event again.
  INSERT INTO subscription_cursor (subscription, flow_id, seq) SELECT own, flow, last WHERE (SELECT count(*) FROM replaced) >= 0;
  -- A statement of its own, to see rows that were queued while the DELETE waited. A row that was rolled back twice
  -- is taken alone. It fails only now, so that a group's skip which was planned earlier leaves it alone.
  UPDATE subscription_event SET ready = (attempts < 2)::integer, retry_at = CASE WHEN attempts > 1 THEN least(failed_at, subscription_now()) END,
    failed_at = CASE WHEN attempts > 1 THEN subscription_now() ELSE failed_at END
  WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1)
  RETURNING CASE ready WHEN 1 THEN position END INTO ready_at;
  -- A ready row keeps the bound below its successors, but a failed one does not.
  IF had_failed AND ready_at IS NOT NULL THEN
    INSERT INTO subscription_bound (subscription, version, position) VALUES (own, 0, ready_at) ON CONFLICT DO NOTHING;
  END IF;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_lowest(own bigint) RETURNS SETOF bigint
    LANGUAGE sql STABLE
    AS $$
  SELECT least(
    coalesce((SELECT position FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1), 0),
    (SELECT position FROM subscription_bound WHERE subscription = own AND version = 0 ORDER BY position LIMIT 1))
$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_other_schemas(must_last boolean) RETURNS name[]
    LANGUAGE plpgsql
    AS $$
BEGIN
  RETURN (
    SELECT coalesce(array_agg(place), '{}') FROM subscription_schemas() AS place WHERE place <> current_schema()
    HAVING NOT must_last OR current_setting('transaction_isolation') = 'read committed'
      AND count(*) = (SELECT count(*) FROM pg_namespace WHERE starts_with(nspname, current_schema() || '_')));
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_peek(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET jit TO 'off'
    SET enable_indexscan TO 'on'
    SET enable_seqscan TO 'off'
    AS $$
DECLARE
  effect_position bigint;
BEGIN
  source := (SELECT coalesce(origin.name, origin.source) FROM source AS origin WHERE one = 1);
  FOR flow_id IN
    SELECT first.flow_id FROM (
      (SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT wanted)
      UNION ALL
      (SELECT * FROM subscription_head WHERE subscription = own AND retry_at IS NOT NULL ORDER BY position LIMIT wanted)
    ) AS first ORDER BY position
  LOOP
    FOR seq, effect_position IN
      SELECT e.seq, e.position FROM subscription_event AS e
      WHERE e.subscription = own AND e.flow_id = subscription_peek.flow_id COLLATE "C" ORDER BY e.seq LIMIT wanted
    LOOP
      SELECT * INTO event_id, kind, schema, payload FROM subscription_read(flow_id, seq, effect_position);
      RETURN NEXT;
      wanted := wanted - 1;
    END LOOP;
    EXIT WHEN wanted = 0;
  END LOOP;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_planned_schemas() RETURNS name[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  RETURN subscription_other_schemas(true);
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_purge() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format($sql$
    INSERT INTO %1$I.purged_queue (subscription, position, named_at, subscription_name)
    SELECT $1, coalesce(min(after_position), $4), $2, $3 FROM %1$I.subscription_kind WHERE subscription = $1 AND $3 <> ''
    ON CONFLICT DO NOTHING
  $sql$, TG_TABLE_SCHEMA) USING OLD.subscription, OLD.named_at, OLD.subscription_name, OLD.position;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_read(flow text, number bigint, effect_position bigint, OUT event_id text, OUT kind text, OUT schema integer, OUT payload json) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $_$
DECLARE
  stored pg_catalog.bytea;
  head pg_catalog.bytea;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, (SELECT convert_to(body, 'UTF8') FROM inbox_log WHERE flow_id = flow AND seq = number)
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  IF stored IS NULL THEN
    stored := (SELECT convert_to(body, 'UTF8') FROM archived WHERE flow_id = flow AND seq = number);
  END IF;
  head := convert_to(concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow), ',"kind":"', kind, '","payload":{'), 'UTF8');
  -- The payload may have the same members as the event, so only the end of the body counts. The regular expression
  -- costs as much as the rest of this function.
  IF substr(stored, length(stored) - length(number::text) - 19, 13) = '},"schema":1,' THEN
    schema := 1;
  ELSE
    schema := substring(encode(substr(stored, length(stored) - 47), 'escape') FROM '},"schema":([0-9]{1,5}),"seq":[0-9]+}$');
  END IF;
  last := length(stored) - length(concat(',"schema":', schema, ',"seq":', number, '}'));
  IF schema IS NOT NULL AND last > length(head) AND substr(stored, 1, length(head)) = head
    AND substr(stored, last) = concat('},"schema":', schema, ',"seq":', number, '}')::bytea
  THEN
    BEGIN
      payload := convert_from(substr(stored, length(head), last - length(head) + 1), 'UTF8');
    EXCEPTION WHEN data_exception THEN
      payload := NULL;
    END;
  END IF;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_require_role(wanted text, definition text) RETURNS void
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  roles constant pg_catalog.json := definition::json -> 'roles';
BEGIN
  IF roles IS NULL THEN
    RETURN;
  END IF;
  PERFORM FROM pg_roles AS caller, json_array_elements_text(roles) AS listed, to_regrole(quote_ident(listed)) AS admitted
  WHERE caller.oid = subscription_caller() AND (caller.oid = admitted OR CASE
    WHEN rolsuper THEN EXISTS (SELECT FROM pg_auth_members WHERE member = caller.oid AND pg_has_role(roleid, admitted, 'USAGE'))
    ELSE pg_has_role(caller.oid, admitted, 'USAGE') END);
  IF NOT FOUND THEN
    RAISE 'permission denied for subscription %: its roles are %, and you are %',
      quote_literal(wanted), roles, subscription_caller()::regrole
    USING ERRCODE = 'insufficient_privilege', HINT = 'Use SET ROLE, or add your role to "roles" in the subscription.';
  END IF;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_retry(own bigint, now_ms bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
DECLARE
  due pg_catalog.record;
BEGIN
  SELECT address, position INTO due FROM subscription_head AS head WHERE subscription = own AND retry_at <= now_ms AND NOT is_taken
  ORDER BY retry_at LIMIT 1 FOR UPDATE OF head SKIP LOCKED;
  UPDATE subscription_event SET ready = 1, retry_at = NULL WHERE ctid = due.address;
  RETURN due.position;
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
  AND EXISTS (SELECT FROM pg_class WHERE relname = 'subscription_bound' AND relnamespace = pronamespace)
  AND starts_with(nspname, current_schema())
  AND (substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
    OR substr(nspname, length(current_schema()) + 1) IN (SELECT '_' || replace(name, '-', '_') FROM named_source))
$_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_take(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_indexscan TO 'on'
    SET enable_tidscan TO 'on'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
  first_ready bigint;
  first_retry bigint;
  now_ms bigint;
  -- The position of a failed event whose turn it is.
  retried bigint;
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
  IF first_retry IS NOT NULL THEN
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
        WHERE subscription = own AND ready = 1 AND position >= coalesce(retried, first_ready) AND (NOT is_taken OR (
          SELECT held_until > subscription_now() FROM subscription_bound WHERE subscription = own ORDER BY version DESC LIMIT 1
        ) IS NOT TRUE)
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
  IF contexts IS NOT NULL THEN
    setting := set_config('inorder.context', contexts::text, true)
      || set_config('inorder.replays', coalesce(array_to_string(replays, ''), ''), true);
  ELSIF damage IS NOT NULL THEN
    RAISE USING MESSAGE = damage, ERRCODE = 'data_corrupted';
  END IF;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $_$
DECLARE
  own bigint;
  wanted integer;
  checked pg_catalog.record;
  -- NULL stands for this schema, which in a node never has events.
  places pg_catalog.name[];
  place pg_catalog.name;
  setting pg_catalog.text;
BEGIN
  -- A pause waits for the holders of this lock. The row must still be current once the lock is held, which currtid2 tells at
  -- every isolation level. Otherwise own is NULL, and nothing is taken.
  SELECT CASE WHEN paused_at IS NULL AND pg_try_advisory_xact_lock_shared(tableoid::integer, hashint8(id))
      AND (xmax = '0' OR currtid2('subscription', ctid) = ctid) THEN id END,
    CASE WHEN paused_at IS NULL AND definition NOT LIKE '%"roles"%' AND definition NOT LIKE '%"webhook"%'
      AND max_events BETWEEN 1 AND 1000 THEN max_events::integer END,
    coalesce(subscription_planned_schemas(), subscription_other_schemas(false))
      || (SELECT ARRAY[NULL::name] FROM effect ORDER BY position DESC LIMIT 1)
  INTO own, wanted, places FROM subscription AS stored WHERE name = subscription COLLATE "C";
  IF (wanted = max_events) IS NOT TRUE THEN
    checked := subscription_for_workers(subscription);
    wanted := subscription_batch_size(max_events);
    PERFORM subscription_require_role(checked.name, checked.definition);
    -- The subscription may have been created or replaced between the two queries.
    IF checked.paused_at IS NOT NULL OR checked.id IS DISTINCT FROM own THEN
      RETURN;
    END IF;
  END IF;
  IF cardinality(places) > 1 THEN
    places := ARRAY(SELECT each FROM unnest(places) AS each ORDER BY gen_random_uuid());
  END IF;
  FOREACH place IN ARRAY places LOOP
    IF place IS NULL THEN
      RETURN QUERY SELECT * FROM subscription_take(own, wanted);
    ELSE
      BEGIN
        -- A plan is kept only while the search path stays the same, so this serves one source. The path is restored on return.
        IF cardinality(places) = 1 THEN
          setting := set_config('search_path', quote_ident(place) || ', pg_temp', true);
          RETURN QUERY SELECT * FROM subscription_take(own, wanted);
        ELSE
          RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own, wanted;
        END IF;
      EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
        -- The consumer reports such a source. It must not stop the others.
        RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
        CONTINUE;
      END;
    END IF;
    IF FOUND THEN
      setting := set_config('inorder.taken_' || own, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take_with_context(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json, committed_at timestamp with time zone, traceparent text, attempt integer)
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    SET array_nulls TO 'on'
    AS $$
DECLARE
  contexts pg_catalog.text[];
  used integer;
  setting constant pg_catalog.text := set_config('inorder.context', 'wanted', true);
BEGIN
  FOR source, flow_id, seq, event_id, kind, schema, payload IN SELECT * FROM take(subscription, max_events) LOOP
    IF used IS NULL THEN
      used := 0;
      contexts := nullif(current_setting('inorder.context'), 'wanted');
    END IF;
    committed_at := to_timestamp(0) + contexts[used + 1]::bigint * interval '1 millisecond';
    traceparent := contexts[used + 2];
    attempt := contexts[used + 3];
    used := used + 3;
    RETURN NEXT;
  END LOOP;
END $$;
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
    subscription_id bigint,
    replayed_at bigint,
    is_history smallint DEFAULT 0 NOT NULL,
    CONSTRAINT act_has_a_subject CHECK (((subscription IS NOT NULL) OR ((flow_id IS NULL) <> (schema IS NULL)))),
    CONSTRAINT act_is_a_word CHECK ((act = ANY (ARRAY['apply'::text, 'support_schema'::text, 'end_schema_support'::text, 'void'::text, 'evict'::text, 'pause'::text, 'resume'::text, 'retry'::text, 'skip'::text, 'acknowledge'::text])))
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
    received_at bigint,
    traceparent text,
    committed_at bigint
);
CREATE VIEW inbox.builtin_archived AS
 SELECT archive."position",
    archive.event_id,
    archive.flow_id,
    archive.seq,
    archive.body,
    archive.traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    archive.received_at,
    archive.committed_at
   FROM inbox.archive;
CREATE TABLE inbox.typed_archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    received_at bigint,
    body text NOT NULL,
    traceparent text,
    committed_at bigint
);
CREATE VIEW inbox.typed_archived AS
 SELECT typed_archive."position",
    typed_archive.event_id,
    typed_archive.flow_id,
    typed_archive.seq,
    typed_archive.body,
    typed_archive.traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    typed_archive.received_at,
    typed_archive.committed_at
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
CREATE TABLE inbox.deleted_subscription (
    id bigint NOT NULL
);
CREATE TABLE inbox.deletion (
    one integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    events bigint DEFAULT 0 NOT NULL,
    started_at_base bigint DEFAULT 0 NOT NULL,
    CONSTRAINT deletion_is_one_row CHECK ((one = 1))
);
CREATE TABLE inbox.doubtful_duplicate (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    at bigint NOT NULL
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
    moved_to text,
    may_follow_restore boolean DEFAULT (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)
);
CREATE SEQUENCE inbox.effect_high_water_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE inbox.effect ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.effect_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox.erased_range (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    first_seq bigint NOT NULL,
    last_seq bigint NOT NULL
);
CREATE TABLE inbox.erasure (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    since bigint NOT NULL,
    erased_at bigint
);
CREATE TABLE inbox.evicted (
    "position" bigint NOT NULL,
    inbox_position bigint NOT NULL,
    state text NOT NULL,
    body text NOT NULL
);
CREATE TABLE inbox.flow_start (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL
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
    schema_version integer DEFAULT 0 NOT NULL,
    oldest_release text DEFAULT '0.4'::text NOT NULL,
    oldest_reason text DEFAULT 'its tables'::text NOT NULL,
    CONSTRAINT identity_is_one_row CHECK ((one = 1)),
    CONSTRAINT identity_is_whole_is_a_flag CHECK ((is_whole = ANY (ARRAY[0, 1]))),
    CONSTRAINT upgrade_this_replica_after_a_restore CHECK ((current_query() !~ 'UPDATE identity SET cluster = ([$]1|[^ ]+-[0-9]+-[^ ]+)$'::text))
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
    committed_at bigint,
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
    own.voided,
    own.committed_at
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
CREATE TABLE inbox.kind_change (
    at bigint NOT NULL
);
CREATE TABLE inbox.known_source (
    source text NOT NULL COLLATE pg_catalog."C",
    identity text NOT NULL
);
CREATE VIEW inbox.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox.inbox_pending) left_over;
CREATE TABLE inbox.lost_subscription (
    id bigint NOT NULL,
    "position" bigint NOT NULL,
    existed_at bigint NOT NULL,
    noticed_at bigint NOT NULL,
    returned_as bigint,
    returned_at bigint,
    awaited_name text
);
CREATE TABLE inbox.named_source (
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox.own_name (
    one integer NOT NULL,
    name text NOT NULL,
    CONSTRAINT own_name_is_one_row CHECK ((one = 1))
);
CREATE TABLE inbox.parked (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text,
    reason text NOT NULL,
    since bigint NOT NULL,
    tries bigint NOT NULL,
    retry_at bigint NOT NULL
);
CREATE TABLE inbox.projection (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    last_seq bigint NOT NULL,
    state text NOT NULL,
    held bigint NOT NULL,
    amount bigint NOT NULL,
    history text,
    type text COLLATE pg_catalog."C",
    base_seq bigint,
    base_position bigint,
    base_state text,
    base_history text,
    base_committed_at bigint,
    CONSTRAINT projection_has_a_step CHECK ((last_seq >= 1)),
    CONSTRAINT projection_holds_no_debt CHECK ((held >= 0))
)
WITH (fillfactor='80');
CREATE TABLE inbox.projection_data (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    data text
);
CREATE TABLE inbox.purged_queue (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    named_at bigint,
    subscription_name text
);
CREATE TABLE inbox.replica_kinds (
    subscription text NOT NULL COLLATE pg_catalog."C",
    replica text NOT NULL COLLATE pg_catalog."C",
    kinds text NOT NULL,
    seen_at bigint NOT NULL,
    has_stopped boolean DEFAULT false NOT NULL
);
CREATE TABLE inbox.restored_type (
    type text NOT NULL COLLATE pg_catalog."C",
    incarnation text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    at bigint NOT NULL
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
    name text,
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
CREATE SEQUENCE inbox.stall_high_water_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE inbox.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox.subscription_acknowledged (
    subscription bigint NOT NULL,
    last_seq bigint NOT NULL,
    first_seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    is_replayed smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox.subscription_bound (
    subscription bigint NOT NULL,
    version bigint NOT NULL,
    "position" bigint NOT NULL,
    held_until bigint
);
CREATE TABLE inbox.subscription_cursor (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
);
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
    replayed_at bigint,
    is_history smallint,
    earlier_state text,
    earlier_cursor bigint,
    first_failed_at bigint,
    CONSTRAINT subscription_event_is_ready_or_failed CHECK (((ready = 0) OR (retry_at IS NULL)))
);
CREATE TABLE inbox.subscription_feed (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    incarnation text NOT NULL,
    watched bigint,
    watched_xmax text,
    kinds text,
    has_work smallint DEFAULT 0 NOT NULL,
    acknowledged_to bigint,
    subscription_name text,
    named_at bigint,
    upgraded_in text,
    queued bigint DEFAULT 0 NOT NULL
);
CREATE VIEW inbox.subscription_head AS
 SELECT own.subscription,
    own.flow_id,
    own.seq,
    own."position",
    own.ready,
    own.retry_at,
    own.xmax AS taker,
    ((own.xmax <> '0'::xid) AND (own.xmax <> own.xmin)) AS is_taken,
    own.ctid AS address
   FROM inbox.subscription_event own
  WHERE (( SELECT subscription_event.seq
           FROM inbox.subscription_event
          WHERE ((subscription_event.subscription = own.subscription) AND (subscription_event.flow_id = own.flow_id) AND (subscription_event.seq < own.seq) AND (subscription_event.seq > COALESCE(( SELECT subscription_cursor.seq
                   FROM inbox.subscription_cursor
                  WHERE ((subscription_cursor.subscription = own.subscription) AND (subscription_cursor.flow_id = own.flow_id))
                  ORDER BY subscription_cursor.seq DESC
                 LIMIT 1), (0)::bigint)))
          ORDER BY subscription_event.seq
         LIMIT 1) IS NULL);
CREATE TABLE inbox.subscription_kind (
    subscription bigint NOT NULL,
    after_position bigint NOT NULL,
    last_position bigint NOT NULL,
    is_absence smallint NOT NULL,
    kind text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox.subscription_miss (
    subscription bigint NOT NULL,
    last_seq bigint NOT NULL,
    first_seq bigint NOT NULL,
    at bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    cause text NOT NULL COLLATE pg_catalog."C",
    is_history smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox.subscription_replay (
    subscription bigint NOT NULL,
    only_flow text COLLATE pg_catalog."C",
    only_missed smallint NOT NULL,
    kinds text NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    events bigint NOT NULL,
    queued bigint NOT NULL,
    only_skipped smallint DEFAULT 0 NOT NULL,
    first_seq bigint,
    last_seq bigint,
    first_at bigint,
    last_at bigint,
    started_at bigint,
    is_resend smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox.subscription_topic (
    subscription bigint NOT NULL,
    topic text NOT NULL COLLATE pg_catalog."C",
    cluster_id text NOT NULL,
    topic_id text NOT NULL,
    partitions integer NOT NULL,
    used_partitions integer NOT NULL,
    CONSTRAINT used_partitions_exist CHECK (((used_partitions >= 1) AND (used_partitions <= partitions)))
);
CREATE TABLE inbox.upstream (
    one integer NOT NULL,
    from_now smallint,
    cursor text DEFAULT ''::text NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    reported bigint DEFAULT 0 NOT NULL,
    lease_owner text DEFAULT ''::text NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    lag bigint DEFAULT 0 NOT NULL,
    contact_at bigint,
    error text,
    error_since bigint,
    erasure_cursor text DEFAULT ''::text NOT NULL,
    CONSTRAINT upstream_is_one_row CHECK ((one = 1))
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
    subscription_id bigint,
    replayed_at bigint,
    is_history smallint DEFAULT 0 NOT NULL,
    CONSTRAINT act_has_a_subject CHECK (((subscription IS NOT NULL) OR ((flow_id IS NULL) <> (schema IS NULL)))),
    CONSTRAINT act_is_a_word CHECK ((act = ANY (ARRAY['apply'::text, 'support_schema'::text, 'end_schema_support'::text, 'void'::text, 'evict'::text, 'pause'::text, 'resume'::text, 'retry'::text, 'skip'::text, 'acknowledge'::text])))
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
    received_at bigint,
    traceparent text,
    committed_at bigint
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.builtin_archived AS
 SELECT archive."position",
    archive.event_id,
    archive.flow_id,
    archive.seq,
    archive.body,
    archive.traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    archive.received_at,
    archive.committed_at
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive;
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    received_at bigint,
    body text NOT NULL,
    traceparent text,
    committed_at bigint
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archived AS
 SELECT typed_archive."position",
    typed_archive.event_id,
    typed_archive.flow_id,
    typed_archive.seq,
    typed_archive.body,
    typed_archive.traceparent,
    'applied'::text AS state,
    NULL::text AS reason,
    typed_archive.received_at,
    typed_archive.committed_at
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
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deleted_subscription (
    id bigint NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deletion (
    one integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    events bigint DEFAULT 0 NOT NULL,
    started_at_base bigint DEFAULT 0 NOT NULL,
    CONSTRAINT deletion_is_one_row CHECK ((one = 1))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.doubtful_duplicate (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    at bigint NOT NULL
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
    moved_to text,
    may_follow_restore boolean DEFAULT (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)
);
CREATE SEQUENCE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_high_water_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.erased_range (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    first_seq bigint NOT NULL,
    last_seq bigint NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.erasure (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    since bigint NOT NULL,
    erased_at bigint
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.evicted (
    "position" bigint NOT NULL,
    inbox_position bigint NOT NULL,
    state text NOT NULL,
    body text NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_start (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL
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
    schema_version integer DEFAULT 0 NOT NULL,
    oldest_release text DEFAULT '0.4'::text NOT NULL,
    oldest_reason text DEFAULT 'its tables'::text NOT NULL,
    CONSTRAINT identity_is_one_row CHECK ((one = 1)),
    CONSTRAINT identity_is_whole_is_a_flag CHECK ((is_whole = ANY (ARRAY[0, 1]))),
    CONSTRAINT upgrade_this_replica_after_a_restore CHECK ((current_query() !~ 'UPDATE identity SET cluster = ([$]1|[^ ]+-[0-9]+-[^ ]+)$'::text))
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
    committed_at bigint,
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
    own.voided,
    own.committed_at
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
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.kind_change (
    at bigint NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.known_source (
    source text NOT NULL COLLATE pg_catalog."C",
    identity text NOT NULL
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending) left_over;
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.lost_subscription (
    id bigint NOT NULL,
    "position" bigint NOT NULL,
    existed_at bigint NOT NULL,
    noticed_at bigint NOT NULL,
    returned_as bigint,
    returned_at bigint,
    awaited_name text
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.named_source (
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.own_name (
    one integer NOT NULL,
    name text NOT NULL,
    CONSTRAINT own_name_is_one_row CHECK ((one = 1))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.parked (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text,
    reason text NOT NULL,
    since bigint NOT NULL,
    tries bigint NOT NULL,
    retry_at bigint NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    last_seq bigint NOT NULL,
    state text NOT NULL,
    held bigint NOT NULL,
    amount bigint NOT NULL,
    history text,
    type text COLLATE pg_catalog."C",
    base_seq bigint,
    base_position bigint,
    base_state text,
    base_history text,
    base_committed_at bigint,
    CONSTRAINT projection_has_a_step CHECK ((last_seq >= 1)),
    CONSTRAINT projection_holds_no_debt CHECK ((held >= 0))
)
WITH (fillfactor='80');
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection_data (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    data text
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.purged_queue (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    named_at bigint,
    subscription_name text
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.replica_kinds (
    subscription text NOT NULL COLLATE pg_catalog."C",
    replica text NOT NULL COLLATE pg_catalog."C",
    kinds text NOT NULL,
    seen_at bigint NOT NULL,
    has_stopped boolean DEFAULT false NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.restored_type (
    type text NOT NULL COLLATE pg_catalog."C",
    incarnation text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    at bigint NOT NULL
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
    name text,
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
CREATE SEQUENCE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_high_water_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_acknowledged (
    subscription bigint NOT NULL,
    last_seq bigint NOT NULL,
    first_seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    is_replayed smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound (
    subscription bigint NOT NULL,
    version bigint NOT NULL,
    "position" bigint NOT NULL,
    held_until bigint
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
);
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
    replayed_at bigint,
    is_history smallint,
    earlier_state text,
    earlier_cursor bigint,
    first_failed_at bigint,
    CONSTRAINT subscription_event_is_ready_or_failed CHECK (((ready = 0) OR (retry_at IS NULL)))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    incarnation text NOT NULL,
    watched bigint,
    watched_xmax text,
    kinds text,
    has_work smallint DEFAULT 0 NOT NULL,
    acknowledged_to bigint,
    subscription_name text,
    named_at bigint,
    upgraded_in text,
    queued bigint DEFAULT 0 NOT NULL
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_head AS
 SELECT own.subscription,
    own.flow_id,
    own.seq,
    own."position",
    own.ready,
    own.retry_at,
    own.xmax AS taker,
    ((own.xmax <> '0'::xid) AND (own.xmax <> own.xmin)) AS is_taken,
    own.ctid AS address
   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event own
  WHERE (( SELECT subscription_event.seq
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event
          WHERE ((subscription_event.subscription = own.subscription) AND (subscription_event.flow_id = own.flow_id) AND (subscription_event.seq < own.seq) AND (subscription_event.seq > COALESCE(( SELECT subscription_cursor.seq
                   FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor
                  WHERE ((subscription_cursor.subscription = own.subscription) AND (subscription_cursor.flow_id = own.flow_id))
                  ORDER BY subscription_cursor.seq DESC
                 LIMIT 1), (0)::bigint)))
          ORDER BY subscription_event.seq
         LIMIT 1) IS NULL);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind (
    subscription bigint NOT NULL,
    after_position bigint NOT NULL,
    last_position bigint NOT NULL,
    is_absence smallint NOT NULL,
    kind text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_miss (
    subscription bigint NOT NULL,
    last_seq bigint NOT NULL,
    first_seq bigint NOT NULL,
    at bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    cause text NOT NULL COLLATE pg_catalog."C",
    is_history smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_replay (
    subscription bigint NOT NULL,
    only_flow text COLLATE pg_catalog."C",
    only_missed smallint NOT NULL,
    kinds text NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    events bigint NOT NULL,
    queued bigint NOT NULL,
    only_skipped smallint DEFAULT 0 NOT NULL,
    first_seq bigint,
    last_seq bigint,
    first_at bigint,
    last_at bigint,
    started_at bigint,
    is_resend smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_topic (
    subscription bigint NOT NULL,
    topic text NOT NULL COLLATE pg_catalog."C",
    cluster_id text NOT NULL,
    topic_id text NOT NULL,
    partitions integer NOT NULL,
    used_partitions integer NOT NULL,
    CONSTRAINT used_partitions_exist CHECK (((used_partitions >= 1) AND (used_partitions <= partitions)))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.upstream (
    one integer NOT NULL,
    from_now smallint,
    cursor text DEFAULT ''::text NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    reported bigint DEFAULT 0 NOT NULL,
    lease_owner text DEFAULT ''::text NOT NULL,
    lease_until bigint DEFAULT 0 NOT NULL,
    lag bigint DEFAULT 0 NOT NULL,
    contact_at bigint,
    error text,
    error_since bigint,
    erasure_cursor text DEFAULT ''::text NOT NULL,
    CONSTRAINT upstream_is_one_row CHECK ((one = 1))
);
INSERT INTO inbox.act VALUES (1, 1764239702932, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'ledger', NULL, NULL, 0);
INSERT INTO inbox.act VALUES (2, 1764239703259, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'audit', NULL, NULL, 0);
INSERT INTO inbox.act VALUES (3, 1764498931087, 'void', 'parcel:voided', NULL, 'anna', 'ticket 42', 'voided1', 1, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', NULL, NULL, NULL, 0);
INSERT INTO inbox.audit VALUES (1, '{"at":"2025-11-27T10:35:02.011826890Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', 'f75f7bfa37e7e0c186781411854879bf95e645cbb1d79c49c8f1f5808e229157');
INSERT INTO inbox.audit VALUES (2, '{"at":"2025-11-27T10:35:02.047881839Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', 'ce1fec7eedade463efbf5fa7271db2cb54817b3dc3de1211ac65de8eeb820ade');
INSERT INTO inbox.audit VALUES (3, '{"at":"2025-11-27T10:35:02.106613263Z","act":"create","subject":"subscription mail","actor":"","reason":""}', 'f442f824ade1593e0f65a0d9635378f496d93e0d6aed0893451a12eaddc0d881');
INSERT INTO inbox.audit VALUES (4, '{"at":"2025-11-27T10:35:02.847189600Z","act":"create","subject":"subscription ledger","actor":"","reason":""}', 'cc746bfac615713eb812e3a8400179d429a6d484385c073e254ad6516d56470c');
INSERT INTO inbox.audit VALUES (5, '{"at":"2025-11-27T10:35:02.932786003Z","act":"pause","subject":"subscription ledger","actor":"anna","reason":"ticket 42"}', 'a06eeba627ae029a070d63550ec93cad187400d1fcec5438cc4aac8fb916891d');
INSERT INTO inbox.audit VALUES (6, '{"at":"2025-11-27T10:35:03.024641136Z","act":"create","subject":"subscription stock","actor":"","reason":""}', 'a3f08a3039c8f7cabb6c17b190e203ea41cdc761294fd748685d837d5f60e0e8');
INSERT INTO inbox.audit VALUES (7, '{"at":"2025-11-27T10:35:03.148325985Z","act":"create","subject":"subscription audit","actor":"","reason":""}', '14007f1a6a5a2d873d4674ec47c516b8c01291f5add3b4664683609d3de5c715');
INSERT INTO inbox.audit VALUES (8, '{"at":"2025-11-27T10:35:03.259272911Z","act":"pause","subject":"subscription audit","actor":"anna","reason":"ticket 42"}', '603c95304d4e65b4958ec9b9fa6de3cdc08deff9bd4a7b8a6fd333b618ac471d');
INSERT INTO inbox.audit VALUES (9, '{"at":"2025-11-27T10:35:06.152282542Z","act":"take_events","subject":"source 7458de8e-e2fa-479a-81fa-178927c023b8","actor":"","reason":""}', '433b9dd20c0cd4bf275cc6a06df80ccb23ada70b958227fc6c18c6ab51738d62');
INSERT INTO inbox.audit VALUES (10, '{"at":"2025-11-30T10:35:31.087556627Z","act":"void","subject":"event voided1","actor":"anna","reason":"ticket 42"}', 'c9650ac20e53e6973adb2535cf86dfa2b861d5bc52a7517e0ad7eacae11c0821');
INSERT INTO inbox.deletion VALUES (1, 0, 0, 0);
INSERT INTO inbox.effect VALUES (1, 'archived1', 'order:archived', 1, 'order.placed', 0, 1764239706182, NULL, NULL, 'placed', NULL);
INSERT INTO inbox.effect VALUES (2, 'archived2', 'order:archived', 2, 'order.paid', 0, 1764239706182, NULL, NULL, 'paid', NULL);
INSERT INTO inbox.effect VALUES (3, 'archived3', 'order:archived', 3, 'order.shipped', 0, 1764239706182, NULL, NULL, 'shipped', NULL);
INSERT INTO inbox.effect VALUES (4, 'handled1', 'order:handled', 1, 'order.placed', 0, 1764498929338, NULL, NULL, 'placed', NULL);
INSERT INTO inbox.effect VALUES (5, 'failing1', 'order:failing', 1, 'order.placed', 0, 1764498929754, NULL, NULL, 'placed', NULL);
INSERT INTO inbox.effect VALUES (6, 'failing2', 'order:failing', 2, 'order.paid', 0, 1764498930134, NULL, NULL, 'paid', NULL);
INSERT INTO inbox.effect VALUES (7, 'failing3', 'order:failing', 3, 'order.shipped', 0, 1764498930134, NULL, NULL, 'shipped', NULL);
INSERT INTO inbox.effect VALUES (8, 'waiting1', 'order:waiting', 1, 'order.placed', 0, 1764498930372, NULL, NULL, 'placed', NULL);
INSERT INTO inbox.effect VALUES (9, 'waiting2', 'order:waiting', 2, 'order.item_added', 0, 1764498930469, NULL, NULL, 'placed', NULL);
INSERT INTO inbox.effect VALUES (10, 'voided1', 'parcel:voided', 1, 'parcel.sent', 0, 1764498931094, NULL, '(unknown)', '(unknown)', NULL);
INSERT INTO inbox.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}');
INSERT INTO inbox.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}');
INSERT INTO inbox.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.paid', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.shipped', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.item_added', 'order');
INSERT INTO inbox.identity VALUES (1, 'dd6e3199-4b67-4dd3-87ae-673641487de8', '7728828601178227688-16384', 1229868867, 19, 1, NULL, '2025-11-27T10:35:01.356701904Z', 25, '0.4', 'its tables');
INSERT INTO inbox.inbox_log VALUES (3, 'archived3', 'order:archived', 3, '{"event_id":"archived3","flow_id":"order:archived","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1764239706152, 0, 1764239703540);
INSERT INTO inbox.inbox_log VALUES (4, 'handled1', 'order:handled', 1, '{"event_id":"handled1","flow_id":"order:handled","kind":"order.placed","payload":{"total":12.5},"schema":1,"seq":1}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1764498929293, 0, 1764498923881);
INSERT INTO inbox.inbox_log VALUES (5, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":12.5},"schema":1,"seq":1}', NULL, 1764498929751, 0, 1764498929692);
INSERT INTO inbox.inbox_log VALUES (6, 'failing2', 'order:failing', 2, '{"event_id":"failing2","flow_id":"order:failing","kind":"order.paid","payload":{},"schema":1,"seq":2}', NULL, 1764498930127, 0, 1764498930087);
INSERT INTO inbox.inbox_log VALUES (7, 'failing3', 'order:failing', 3, '{"event_id":"failing3","flow_id":"order:failing","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1764498930127, 0, 1764498930098);
INSERT INTO inbox.inbox_log VALUES (8, 'waiting1', 'order:waiting', 1, '{"event_id":"waiting1","flow_id":"order:waiting","kind":"order.placed","payload":{"name":"Müller 订单","total":100},"schema":1,"seq":1}', NULL, 1764498930364, 0, 1764498930308);
INSERT INTO inbox.inbox_log VALUES (9, 'waiting2', 'order:waiting', 2, '{"event_id":"waiting2","flow_id":"order:waiting","kind":"order.item_added","payload":{"item":7},"schema":1,"seq":2}', NULL, 1764498930454, 0, 1764498930337);
INSERT INTO inbox.inbox_log VALUES (10, 'blocked1', 'parcel:blocked', 1, '{"event_id":"blocked1","flow_id":"parcel:blocked","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1764498930805, 0, 1764498930763);
INSERT INTO inbox.inbox_log VALUES (11, 'voided1', 'parcel:voided', 1, '{"event_id":"voided1","flow_id":"parcel:voided","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1764498930959, 1, 1764498930921);
INSERT INTO inbox.inbox_pending VALUES (10, 1, 'parcel:blocked', 'blocked', 'unknown_kind');
INSERT INTO inbox.kind_change VALUES (1764239702183);
INSERT INTO inbox.kind_change VALUES (1764239702880);
INSERT INTO inbox.kind_change VALUES (1764239703062);
INSERT INTO inbox.kind_change VALUES (1764239703195);
INSERT INTO inbox.known_source VALUES ('ca020556-75c7-4975-a8c3-11dfa8059fd8', '023f0b3b-1eeb-4c64-8d80-c0fd4719138c');
INSERT INTO inbox.projection VALUES ('order:archived', 3, 'shipped', 0, 0, 'sha256:32bee35834261065287aa59bd8903a24aad733c82acd2682aff89c3e45b56934', 'order', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('order:handled', 1, 'placed', 0, 0, 'sha256:a402cf6c5ac082f2a67395dfdf751f93f39408d99d4fd22f46339575082382e2', 'order', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('order:failing', 3, 'shipped', 0, 0, 'sha256:93a30fc84ebbaf73329470fb5f9ce3de603f4e3dfc236f8d452cd607ae67f08a', 'order', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('order:waiting', 2, 'placed', 0, 0, 'sha256:4f31229a930d1dc8bb1411898351f221ab2939d2ba0364479936eec951826354', 'order', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('parcel:voided', 1, '(unknown)', 0, 0, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', 'parcel', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection_data VALUES ('order:archived', '{"by":"card","total":12.5}');
INSERT INTO inbox.projection_data VALUES ('order:handled', '{"total":12.5}');
INSERT INTO inbox.projection_data VALUES ('order:failing', '{"total":12.5}');
INSERT INTO inbox.projection_data VALUES ('order:waiting', '{"item":7,"name":"Müller 订单","total":100}');
INSERT INTO inbox.replica_kinds VALUES ('mail', '112ad89b-89fb-4c84-809b-38535d4779ce', 'order.*', 1764499541477, true);
INSERT INTO inbox.schema_support VALUES (1, 1);
INSERT INTO inbox.source VALUES (2, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (3, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (4, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (5, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (6, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (7, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (8, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (9, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (10, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (11, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (12, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (13, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (14, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (15, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (16, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (17, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (18, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (19, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (20, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (21, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (22, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (23, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (24, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (25, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (26, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (27, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (28, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (29, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (30, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (31, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (32, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (33, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (34, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (35, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (36, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (37, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (38, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (39, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (40, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (41, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (43, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (44, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (45, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (46, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (47, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (48, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (49, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (50, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (51, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (52, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (53, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (54, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (55, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (56, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (57, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (58, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (59, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (60, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (61, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (62, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (63, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (64, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (65, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (66, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (67, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (69, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (70, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (71, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (72, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (73, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (74, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (75, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (76, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (77, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (78, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (79, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (80, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (81, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (82, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (83, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (84, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (85, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (86, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (87, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (88, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (89, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (90, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (91, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (92, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (93, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (94, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (95, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (96, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (97, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (98, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (99, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (100, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (101, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (102, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (103, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (104, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (105, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (106, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (107, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (108, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (109, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (110, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (111, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (112, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (113, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (114, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (116, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (117, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (118, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (119, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (120, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (121, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (122, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (123, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (126, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (129, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (130, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (131, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (132, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (134, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (135, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (136, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (137, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (139, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (140, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (143, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (145, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (146, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (147, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (148, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (149, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (150, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (151, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (152, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (153, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (154, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (155, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (156, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (157, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (159, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (160, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (162, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (163, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (167, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (169, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (170, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (171, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (172, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (173, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (174, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (175, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (176, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (177, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (178, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (180, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (181, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (182, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (183, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (186, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (187, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (188, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (189, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (190, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (191, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (192, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (193, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (194, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (195, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (196, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (197, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (198, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (199, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (200, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (201, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (202, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (203, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (204, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (205, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (207, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (209, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (210, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (211, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (212, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (213, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (215, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (216, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (217, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (218, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (219, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (220, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (221, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (222, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (224, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (225, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (226, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (142, NULL, 1, 4, 'handled1', NULL);
INSERT INTO inbox.source VALUES (185, NULL, 1, 7, 'failing3', NULL);
INSERT INTO inbox.source VALUES (42, NULL, 1, 9, 'waiting2', NULL);
INSERT INTO inbox.source VALUES (227, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (228, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (229, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (231, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (232, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (234, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (235, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (236, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (237, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (238, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (239, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (240, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (241, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (242, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (243, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (245, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (246, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (247, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (248, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (249, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (250, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (251, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (252, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (253, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (254, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (255, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (256, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (1, '7458de8e-e2fa-479a-81fa-178927c023b8', NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (68, NULL, 1, 3, 'archived3', NULL);
INSERT INTO inbox.source VALUES (158, NULL, 1, 5, 'failing1', NULL);
INSERT INTO inbox.source VALUES (133, NULL, 1, 8, 'waiting1', NULL);
INSERT INTO inbox.source VALUES (244, NULL, 1, 10, 'blocked1', NULL);
INSERT INTO inbox.source VALUES (124, NULL, 1, 11, 'voided1', NULL);
INSERT INTO inbox.stall VALUES (1, 'parcel:blocked', 1, 'blocked1', 'unknown_kind', '2025-11-30T10:35:30.811Z', NULL);
INSERT INTO inbox.subscription VALUES ('stock', 242914629104933, '{"kinds":["order.*"],"from":"now"}', 0, '{"dd6e3199-4b67-4dd3-87ae-673641487de8":0}', NULL, NULL, NULL, NULL, NULL, NULL, 1764239703014, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('audit', 117566429043480, '{"kinds":["order.*","log.*"],"from":"now"}', 0, '{"dd6e3199-4b67-4dd3-87ae-673641487de8":0}', 1764239703258, 'ticket 42', NULL, NULL, NULL, NULL, 1764239703143, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('mail', 218072330145046, '{"kinds":["order.*"],"from":"now","webhook":{"url":"http://127.0.0.1:22099/mail","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 1, '{"dd6e3199-4b67-4dd3-87ae-673641487de8":0}', NULL, NULL, NULL, NULL, NULL, '2025-11-30 10:45:45.470755+00', 1764239702098, NULL, NULL, 'b8bc2e7b-f159-4cb0-a5e6-135710aeb919', NULL, 0, NULL);
INSERT INTO inbox.subscription VALUES ('ledger', 101697323191461, '{"kinds":["order.*","log.*"],"from":"now","webhook":{"url":"http://127.0.0.1:22099/ledger","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":2,"timeout_ms":15000,"temporary":false}}', 0, '{"dd6e3199-4b67-4dd3-87ae-673641487de8":0}', 1764239702930, 'ticket 42', NULL, NULL, NULL, '2025-11-30 10:45:46.435185+00', 1764239702839, NULL, NULL, 'b8bc2e7b-f159-4cb0-a5e6-135710aeb919', 1764239702930, 0, NULL);
INSERT INTO inbox.subscription_bound VALUES (117566429043480, 1, 1, NULL);
INSERT INTO inbox.subscription_bound VALUES (242914629104933, 3, 8, NULL);
INSERT INTO inbox.subscription_cursor VALUES (218072330145046, 3, 'order:archived');
INSERT INTO inbox.subscription_cursor VALUES (242914629104933, 3, 'order:archived');
INSERT INTO inbox.subscription_cursor VALUES (218072330145046, 1, 'order:handled');
INSERT INTO inbox.subscription_cursor VALUES (218072330145046, 1, 'order:failing');
INSERT INTO inbox.subscription_cursor VALUES (242914629104933, 1, 'order:handled');
INSERT INTO inbox.subscription_cursor VALUES (242914629104933, 1, 'order:failing');
INSERT INTO inbox.subscription_cursor VALUES (218072330145046, 2, 'order:waiting');
INSERT INTO inbox.subscription_event VALUES (101697323191461, 1, 1, 0, 1, 'order:archived', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 2, 2, 0, 0, 'order:archived', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 3, 3, 0, 0, 'order:archived', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 1, 1, 0, 1, 'order:archived', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 2, 2, 0, 0, 'order:archived', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 3, 3, 0, 0, 'order:archived', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 1, 4, 0, 1, 'order:handled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 1, 4, 0, 1, 'order:handled', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (242914629104933, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 1, 5, 0, 1, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 2, 6, 0, 0, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (218072330145046, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 1, 5, 0, 1, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 2, 6, 0, 0, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (242914629104933, 2, 6, 1, 0, 'order:failing', 'out of stock', 1764498930300, 1764498931074, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (242914629104933, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (242914629104933, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (117566429043480, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (101697323191461, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (218072330145046, 2, 6, 4, 0, 'order:failing', 'status 500', 1764499536785, 1764499544015, NULL, NULL, NULL, NULL, 1764498932996);
INSERT INTO inbox.subscription_feed VALUES (101697323191461, 10, 'dd6e3199-4b67-4dd3-87ae-673641487de8', NULL, NULL, 'sha256:e7e809d94c42d34e56848a49620b9414135662587e1ae4665951994dd03766ed', 0, NULL, 'ledger', 1764239702880, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (242914629104933, 10, 'dd6e3199-4b67-4dd3-87ae-673641487de8', NULL, NULL, 'sha256:9b4d6a3813b0bda8c7908e88e032f78a92896ddf24682924db03f81e93db3b99', 0, NULL, 'stock', 1764239703062, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (117566429043480, 10, 'dd6e3199-4b67-4dd3-87ae-673641487de8', NULL, NULL, 'sha256:5de2b44529886f816a0ee0d315d8099be857744854c8c60341e08e03260c1ccb', 0, NULL, 'audit', 1764239703195, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (218072330145046, 10, 'dd6e3199-4b67-4dd3-87ae-673641487de8', NULL, NULL, 'sha256:323aea34cdf8c226698ac9eddd2b4f79606491ad3db37cf36c000c5148ba580c', 0, NULL, 'mail', 1764239702183, NULL, 0);
INSERT INTO inbox.subscription_kind VALUES (218072330145046, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox.subscription_kind VALUES (101697323191461, 0, 9223372036854775807, 0, 'log.*');
INSERT INTO inbox.subscription_kind VALUES (101697323191461, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox.subscription_kind VALUES (242914629104933, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox.subscription_kind VALUES (117566429043480, 0, 9223372036854775807, 0, 'log.*');
INSERT INTO inbox.subscription_kind VALUES (117566429043480, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox.typed_archive VALUES (1, 'archived1', 'order:archived', 1, 1764239706152, '{"event_id":"archived1","flow_id":"order:archived","kind":"order.placed","payload":{"total":12.5},"schema":1,"seq":1}', NULL, 1764239703459);
INSERT INTO inbox.typed_archive VALUES (2, 'archived2', 'order:archived', 2, 1764239706152, '{"event_id":"archived2","flow_id":"order:archived","kind":"order.paid","payload":{"by":"card"},"schema":1,"seq":2}', NULL, 1764239703509);
INSERT INTO inbox.upstream VALUES (1, NULL, '', 0, 0, '', 0, 0, NULL, NULL, NULL, '');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (1, '{"at":"2025-11-30T10:35:31.421735099Z","act":"take_events","subject":"source ca020556-75c7-4975-a8c3-11dfa8059fd8","actor":"","reason":""}', '7f8351313cd05b62bc24466d3c11cb55c2de3bd4aa33006e1fe08f02ceee2af4');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (2, '{"at":"2025-11-30T10:35:31.427951581Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', '674036e5beb15ba58b938823973c23e97c0c98ed60a391c1b0550a1c9d8612e3');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (3, '{"at":"2025-11-30T10:35:31.431975887Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', '824eb28ba541f91bd4acb3d13696bd3f2ec1260a2484db5c6953c12649c8815e');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deletion VALUES (1, 0, 0, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect VALUES (1, 'failing1', 'order:failing', 1, 'order.placed', 0, 1764498931443, NULL, NULL, 'placed', NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.identity VALUES (1, '023f0b3b-1eeb-4c64-8d80-c0fd4719138c', '7728828601178227688-16384', 1229868867, 19, 1, NULL, '2025-11-30T10:35:31.128420120Z', 25, '0.4', 'its tables');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log VALUES (1, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":5},"schema":1,"seq":1}', NULL, 1764498931439, 0, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.kind_change VALUES (1764498931431);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.kind_change VALUES (1764498931478);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.kind_change VALUES (1764498931485);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.kind_change VALUES (1764498931491);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection VALUES ('order:failing', 1, 'placed', 0, 0, 'sha256:53a24c871dc12c3b01a595225d57fbab50ea0b6dcc0c7e7f8ac1fb0f0e3ce5d6', 'order', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection_data VALUES ('order:failing', '{"total":5}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.schema_support VALUES (1, 1);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (2, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (3, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (4, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (5, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (6, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (7, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (8, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (9, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (10, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (11, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (12, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (13, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (14, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (15, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (16, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (17, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (18, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (19, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (20, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (21, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (22, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (23, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (24, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (25, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (26, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (27, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (28, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (29, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (30, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (31, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (32, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (33, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (34, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (35, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (36, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (37, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (38, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (39, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (40, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (41, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (42, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (43, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (44, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (45, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (46, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (47, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (48, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (49, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (50, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (51, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (52, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (53, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (54, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (55, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (56, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (57, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (58, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (59, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (60, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (61, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (62, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (63, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (64, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (65, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (66, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (67, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (68, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (69, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (70, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (71, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (72, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (73, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (74, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (75, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (76, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (77, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (78, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (79, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (80, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (81, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (82, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (83, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (84, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (85, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (86, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (87, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (88, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (89, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (90, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (91, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (92, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (93, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (94, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (95, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (96, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (97, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (98, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (99, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (100, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (101, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (102, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (103, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (104, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (105, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (106, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (107, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (108, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (109, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (110, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (111, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (112, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (113, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (114, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (116, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (117, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (118, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (119, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (120, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (121, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (122, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (123, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (124, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (126, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (129, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (130, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (131, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (132, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (133, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (134, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (135, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (136, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (137, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (139, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (140, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (142, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (143, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (145, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (146, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (147, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (148, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (149, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (150, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (151, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (152, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (153, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (154, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (155, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (156, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (157, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (159, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (160, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (162, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (163, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (167, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (169, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (170, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (171, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (172, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (173, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (174, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (175, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (176, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (177, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (178, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (180, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (181, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (182, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (183, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (185, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (186, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (187, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (188, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (189, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (190, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (191, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (192, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (193, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (194, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (195, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (196, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (197, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (198, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (199, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (200, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (201, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (202, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (203, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (204, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (205, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (207, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (209, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (210, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (211, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (212, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (213, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (215, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (216, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (217, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (218, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (219, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (220, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (221, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (222, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (224, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (225, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (226, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (227, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (228, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (229, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (231, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (232, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (234, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (235, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (236, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (237, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (238, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (239, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (240, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (241, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (242, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (243, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (244, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (245, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (246, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (247, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (248, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (249, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (250, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (251, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (252, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (253, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (254, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (255, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (256, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source VALUES (1, 'ca020556-75c7-4975-a8c3-11dfa8059fd8', NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound VALUES (242914629104933, 1, 1, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound VALUES (117566429043480, 1, 1, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor VALUES (218072330145046, 1, 'order:failing');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (117566429043480, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (242914629104933, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (101697323191461, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (117566429043480, 1, '023f0b3b-1eeb-4c64-8d80-c0fd4719138c', NULL, NULL, 'sha256:5de2b44529886f816a0ee0d315d8099be857744854c8c60341e08e03260c1ccb', 0, NULL, 'audit', 1764498931431, NULL, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (218072330145046, 1, '023f0b3b-1eeb-4c64-8d80-c0fd4719138c', NULL, NULL, 'sha256:323aea34cdf8c226698ac9eddd2b4f79606491ad3db37cf36c000c5148ba580c', 0, NULL, 'mail', 1764498931478, NULL, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (242914629104933, 1, '023f0b3b-1eeb-4c64-8d80-c0fd4719138c', NULL, NULL, 'sha256:9b4d6a3813b0bda8c7908e88e032f78a92896ddf24682924db03f81e93db3b99', 0, NULL, 'stock', 1764498931485, NULL, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (101697323191461, 1, '023f0b3b-1eeb-4c64-8d80-c0fd4719138c', NULL, NULL, 'sha256:e7e809d94c42d34e56848a49620b9414135662587e1ae4665951994dd03766ed', 0, NULL, 'ledger', 1764498931491, NULL, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind VALUES (117566429043480, 0, 9223372036854775807, 0, 'log.*');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind VALUES (117566429043480, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind VALUES (218072330145046, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind VALUES (242914629104933, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind VALUES (101697323191461, 0, 9223372036854775807, 0, 'log.*');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind VALUES (101697323191461, 0, 9223372036854775807, 0, 'order.*');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.upstream VALUES (1, NULL, '', 0, 0, '', 0, 0, NULL, NULL, NULL, '');
SELECT pg_catalog.setval('inbox.act_position_seq', 3, true);
SELECT pg_catalog.setval('inbox.effect_high_water_mark', 10, true);
SELECT pg_catalog.setval('inbox.effect_position_seq', 10, true);
SELECT pg_catalog.setval('inbox.inbox_position_seq', 11, true);
SELECT pg_catalog.setval('inbox.stall_high_water_mark', 2, true);
SELECT pg_catalog.setval('inbox.stall_position_seq', 2, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act_position_seq', 1, false);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_high_water_mark', 1, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_position_seq', 1, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_position_seq', 1, true);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_high_water_mark', 1, false);
SELECT pg_catalog.setval('inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_position_seq', 1, false);
ALTER TABLE ONLY inbox.act
    ADD CONSTRAINT act_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.deleted_subscription
    ADD CONSTRAINT deleted_subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inbox.deletion
    ADD CONSTRAINT deletion_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.doubtful_duplicate
    ADD CONSTRAINT doubtful_duplicate_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.erased_range
    ADD CONSTRAINT erased_range_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.erasure
    ADD CONSTRAINT erasure_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.evicted
    ADD CONSTRAINT evicted_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.flow_start
    ADD CONSTRAINT flow_start_pkey PRIMARY KEY (flow_id);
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
ALTER TABLE ONLY inbox.kind_change
    ADD CONSTRAINT kind_change_pkey PRIMARY KEY (at);
ALTER TABLE ONLY inbox.known_source
    ADD CONSTRAINT known_source_pkey PRIMARY KEY (source);
ALTER TABLE ONLY inbox.lost_subscription
    ADD CONSTRAINT lost_subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inbox.named_source
    ADD CONSTRAINT named_source_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox.own_name
    ADD CONSTRAINT own_name_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.projection_data
    ADD CONSTRAINT projection_data_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.projection
    ADD CONSTRAINT projection_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox.purged_queue
    ADD CONSTRAINT purged_queue_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox.replica_kinds
    ADD CONSTRAINT replica_kinds_pkey PRIMARY KEY (subscription, replica);
ALTER TABLE ONLY inbox.restored_type
    ADD CONSTRAINT restored_type_pkey PRIMARY KEY (type, incarnation);
ALTER TABLE ONLY inbox.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.subscription_acknowledged
    ADD CONSTRAINT subscription_acknowledged_pkey PRIMARY KEY (subscription, flow_id, last_seq);
ALTER TABLE ONLY inbox.subscription_bound
    ADD CONSTRAINT subscription_bound_pkey PRIMARY KEY (subscription, version, "position");
ALTER TABLE ONLY inbox.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox.subscription_event
    ADD CONSTRAINT subscription_event_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox.subscription_feed
    ADD CONSTRAINT subscription_feed_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox.subscription_kind
    ADD CONSTRAINT subscription_kind_pkey PRIMARY KEY (subscription, kind, is_absence, after_position);
ALTER TABLE ONLY inbox.subscription_miss
    ADD CONSTRAINT subscription_miss_pkey PRIMARY KEY (subscription, flow_id, last_seq);
ALTER TABLE ONLY inbox.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox.subscription_replay
    ADD CONSTRAINT subscription_replay_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox.subscription_topic
    ADD CONSTRAINT subscription_topic_pkey PRIMARY KEY (subscription, topic);
ALTER TABLE ONLY inbox.typed_archive
    ADD CONSTRAINT typed_archive_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox.typed_archive
    ADD CONSTRAINT typed_archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.typed_archive
    ADD CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.upstream
    ADD CONSTRAINT upstream_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act
    ADD CONSTRAINT act_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deleted_subscription
    ADD CONSTRAINT deleted_subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deletion
    ADD CONSTRAINT deletion_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.doubtful_duplicate
    ADD CONSTRAINT doubtful_duplicate_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.erased_range
    ADD CONSTRAINT erased_range_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.erasure
    ADD CONSTRAINT erasure_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.evicted
    ADD CONSTRAINT evicted_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_start
    ADD CONSTRAINT flow_start_pkey PRIMARY KEY (flow_id);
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
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.kind_change
    ADD CONSTRAINT kind_change_pkey PRIMARY KEY (at);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.known_source
    ADD CONSTRAINT known_source_pkey PRIMARY KEY (source);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.lost_subscription
    ADD CONSTRAINT lost_subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.named_source
    ADD CONSTRAINT named_source_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.own_name
    ADD CONSTRAINT own_name_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection_data
    ADD CONSTRAINT projection_data_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection
    ADD CONSTRAINT projection_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.purged_queue
    ADD CONSTRAINT purged_queue_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.replica_kinds
    ADD CONSTRAINT replica_kinds_pkey PRIMARY KEY (subscription, replica);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.restored_type
    ADD CONSTRAINT restored_type_pkey PRIMARY KEY (type, incarnation);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_acknowledged
    ADD CONSTRAINT subscription_acknowledged_pkey PRIMARY KEY (subscription, flow_id, last_seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound
    ADD CONSTRAINT subscription_bound_pkey PRIMARY KEY (subscription, version, "position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event
    ADD CONSTRAINT subscription_event_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed
    ADD CONSTRAINT subscription_feed_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_kind
    ADD CONSTRAINT subscription_kind_pkey PRIMARY KEY (subscription, kind, is_absence, after_position);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_miss
    ADD CONSTRAINT subscription_miss_pkey PRIMARY KEY (subscription, flow_id, last_seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_replay
    ADD CONSTRAINT subscription_replay_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_topic
    ADD CONSTRAINT subscription_topic_pkey PRIMARY KEY (subscription, topic);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive
    ADD CONSTRAINT typed_archive_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive
    ADD CONSTRAINT typed_archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive
    ADD CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.upstream
    ADD CONSTRAINT upstream_pkey PRIMARY KEY (one);
CREATE INDEX act_on_event ON inbox.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
CREATE INDEX act_skip ON inbox.act USING btree (flow_id, seq) WHERE ((act = 'skip'::text) AND (replayed_at IS NULL));
CREATE INDEX effect_by_transaction ON inbox.effect USING btree (transaction, "position") WHERE (transaction IS NOT NULL);
CREATE INDEX erasure_pending ON inbox.erasure USING btree (flow_id) WHERE (erased_at IS NULL);
CREATE INDEX evicted_from ON inbox.evicted USING btree (inbox_position);
CREATE INDEX flow_type_event_of_type ON inbox.flow_type_event USING btree (type);
CREATE INDEX inbox_log_page ON inbox.inbox_log USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX inbox_pending_blocked ON inbox.inbox_pending USING btree (flow_id) WHERE (state = 'blocked'::text);
CREATE INDEX inbox_pending_page ON inbox.inbox_pending USING btree (flow_id, state, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX parked_due ON inbox.parked USING btree (retry_at);
CREATE INDEX projection_by_base ON inbox.projection USING btree (base_position) WHERE (base_position IS NOT NULL);
CREATE INDEX projection_of_type ON inbox.projection USING btree (type, flow_id) WHERE (type IS NOT NULL);
CREATE INDEX stall_longest ON inbox.stall USING btree (reason, schema, since);
CREATE INDEX subscription_event_failed ON inbox.subscription_event USING btree (subscription, retry_at) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_failed_flow ON inbox.subscription_event USING btree (subscription, ((flow_id || ''::text))) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_failed_oldest ON inbox.subscription_event USING btree (subscription, "position") WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_ready ON inbox.subscription_event USING btree (subscription, "position") WHERE (ready = 1);
CREATE INDEX typed_archive_page ON inbox.typed_archive USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX act_on_event ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
CREATE INDEX act_skip ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree (flow_id, seq) WHERE ((act = 'skip'::text) AND (replayed_at IS NULL));
CREATE INDEX effect_by_transaction ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect USING btree (transaction, "position") WHERE (transaction IS NOT NULL);
CREATE INDEX erasure_pending ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.erasure USING btree (flow_id) WHERE (erased_at IS NULL);
CREATE INDEX evicted_from ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.evicted USING btree (inbox_position);
CREATE INDEX flow_type_event_of_type ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event USING btree (type);
CREATE INDEX inbox_log_page ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX inbox_pending_blocked ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending USING btree (flow_id) WHERE (state = 'blocked'::text);
CREATE INDEX inbox_pending_page ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending USING btree (flow_id, state, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX parked_due ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.parked USING btree (retry_at);
CREATE INDEX projection_by_base ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection USING btree (base_position) WHERE (base_position IS NOT NULL);
CREATE INDEX projection_of_type ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection USING btree (type, flow_id) WHERE (type IS NOT NULL);
CREATE INDEX stall_longest ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall USING btree (reason, schema, since);
CREATE INDEX subscription_event_failed ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event USING btree (subscription, retry_at) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_failed_flow ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event USING btree (subscription, ((flow_id || ''::text))) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_failed_oldest ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event USING btree (subscription, "position") WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_ready ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event USING btree (subscription, "position") WHERE (ready = 1);
CREATE INDEX typed_archive_page ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.typed_archive USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE TRIGGER act_position BEFORE INSERT ON inbox.act FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox.position_refresh();
CREATE TRIGGER effect_order AFTER INSERT ON inbox.effect REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION inbox.position_order();
CREATE TRIGGER effect_position BEFORE INSERT ON inbox.effect FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox.position_refresh();
CREATE TRIGGER inbox_delete AFTER DELETE ON inbox.inbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION inbox.inbox_delete();
CREATE TRIGGER inbox_insert INSTEAD OF INSERT ON inbox.inbox FOR EACH ROW EXECUTE FUNCTION inbox.inbox_insert();
CREATE TRIGGER inbox_position BEFORE INSERT ON inbox.inbox_log FOR EACH STATEMENT WHEN (((pg_trigger_depth() = 0) AND (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION inbox.position_refresh();
CREATE TRIGGER stall_order AFTER INSERT ON inbox.stall REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION inbox.position_order();
CREATE TRIGGER stall_position BEFORE INSERT ON inbox.stall FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox.position_refresh();
CREATE TRIGGER subscription_delete AFTER DELETE ON inbox.subscription FOR EACH ROW EXECUTE FUNCTION inbox.subscription_delete();
CREATE CONSTRAINT TRIGGER subscription_guard AFTER INSERT ON inbox.subscription_cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((current_setting('inorder.guard'::text, true) = 'on'::text)) EXECUTE FUNCTION inbox.subscription_guard();
CREATE TRIGGER subscription_purge AFTER DELETE ON inbox.subscription_feed FOR EACH ROW EXECUTE FUNCTION inbox.subscription_purge();
CREATE TRIGGER act_position BEFORE INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_refresh();
CREATE TRIGGER effect_order AFTER INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_order();
CREATE TRIGGER effect_position BEFORE INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_refresh();
CREATE TRIGGER inbox_delete AFTER DELETE ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_delete();
CREATE TRIGGER inbox_insert INSTEAD OF INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox FOR EACH ROW EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_insert();
CREATE TRIGGER inbox_position BEFORE INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log FOR EACH STATEMENT WHEN (((pg_trigger_depth() = 0) AND (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_refresh();
CREATE TRIGGER stall_order AFTER INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_order();
CREATE TRIGGER stall_position BEFORE INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_refresh();
CREATE TRIGGER subscription_delete AFTER DELETE ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription FOR EACH ROW EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_delete();
CREATE CONSTRAINT TRIGGER subscription_guard AFTER INSERT ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((current_setting('inorder.guard'::text, true) = 'on'::text)) EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_guard();
CREATE TRIGGER subscription_purge AFTER DELETE ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed FOR EACH ROW EXECUTE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_purge();
ALTER TABLE ONLY inbox.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES inbox.flow_type(type);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type(type);
REVOKE ALL ON FUNCTION inbox.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.position_order() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.position_refresh() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscribe(subscription text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_audit(action text, wanted text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_create(wanted text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_guard() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.take(subscription text, max_events double precision) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_order() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.position_refresh() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscribe(subscription text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_audit(action text, wanted text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_create(wanted text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_guard() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take(subscription text, max_events double precision) FROM PUBLIC;
GRANT SELECT ON SEQUENCE inbox.effect_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox.stall_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox.stall_position_seq TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_position_seq TO PUBLIC;
