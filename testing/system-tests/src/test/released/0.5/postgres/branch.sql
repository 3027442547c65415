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
CREATE SCHEMA inbox_branch;
CREATE SCHEMA outbox;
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
CREATE FUNCTION inbox_branch.fail(subscription text, flow_id text, seq bigint, error text, source text DEFAULT NULL::text) RETURNS boolean
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.inbox_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  EXECUTE format(
    'DELETE FROM %I.inbox_pending WHERE (flow_id, seq) IN (SELECT flow_id, seq FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
CREATE FUNCTION inbox_branch.inbox_insert() RETURNS trigger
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
CREATE FUNCTION inbox_branch.json_each(list text) RETURNS TABLE(value text)
    LANGUAGE sql IMMUTABLE
    AS $$SELECT json_array_elements_text(list::json)$$;
CREATE FUNCTION inbox_branch.json_extract(element text, path text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> '{}'$$;
CREATE FUNCTION inbox_branch.peek(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.position_order() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.position_raise(counter regclass, used bigint) RETURNS void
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
CREATE FUNCTION inbox_branch.position_refresh() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.replay_of(flow_id text, seq bigint, OUT replayed_at timestamp with time zone, OUT is_history boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'inbox_branch', 'pg_temp'
    AS $$
DECLARE
  replay constant pg_catalog.text := nullif(split_part(
    split_part(current_setting('inorder.replays', true), chr(10) || seq || ' ' || flow_id || chr(9), 2), chr(10), 1), '');
BEGIN
  replayed_at := to_timestamp(0) + substr(replay, 2)::bigint * interval '1 millisecond';
  is_history := (left(replay, 1) = '1') IS TRUE;
END $$;
CREATE FUNCTION inbox_branch.subscribe(subscription text, kinds text[], start text DEFAULT 'beginning'::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.subscription_audit(action text, wanted text) RETURNS void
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
CREATE FUNCTION inbox_branch.subscription_batch_size(given double precision) RETURNS integer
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
CREATE FUNCTION inbox_branch.subscription_caller() RETURNS oid
    LANGUAGE sql STABLE
    AS $$
  SELECT to_regrole(quote_ident(coalesce(nullif(current_setting('role'), 'none'), session_user::text)))::oid
$$;
CREATE FUNCTION inbox_branch.subscription_check(wanted text, kinds text[], start text) RETURNS void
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
CREATE FUNCTION inbox_branch.subscription_claim(wanted text, named text[], caller text) RETURNS void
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
CREATE FUNCTION inbox_branch.subscription_count_rollbacks(own bigint) RETURNS void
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
CREATE FUNCTION inbox_branch.subscription_covers(kinds text[], kind text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT EXISTS (
    SELECT FROM unnest(kinds) AS listed
    WHERE listed = kind OR (listed LIKE '%*' AND kind NOT LIKE '%@%' AND starts_with(kind, left(listed, -1))))
$$;
CREATE FUNCTION inbox_branch.subscription_create(wanted text, kinds text[], start text) RETURNS boolean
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
CREATE FUNCTION inbox_branch.subscription_damage(flow text, number bigint) RETURNS text
    LANGUAGE sql STABLE
    AS $$
  SELECT format('the stored body of seq %s of flow %L is damaged; evict the event to replace it', number, flow)
$$;
CREATE FUNCTION inbox_branch.subscription_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format('INSERT INTO %I.deleted_subscription (id) VALUES ($1) ON CONFLICT DO NOTHING', TG_TABLE_SCHEMA) USING OLD.id;
  RETURN NULL;
END $_$;
CREATE FUNCTION inbox_branch.subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean) RETURNS boolean
    LANGUAGE plpgsql
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE TABLE inbox_branch.subscription (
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
CREATE FUNCTION inbox_branch.subscription_for_workers(wanted text) RETURNS inbox_branch.subscription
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
CREATE FUNCTION inbox_branch.subscription_guard() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.subscription_handled(own bigint, flow text, first bigint, last bigint, had_failed boolean) RETURNS void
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
CREATE FUNCTION inbox_branch.subscription_lowest(own bigint) RETURNS SETOF bigint
    LANGUAGE sql STABLE
    AS $$
  SELECT least(
    coalesce((SELECT position FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1), 0),
    (SELECT position FROM subscription_bound WHERE subscription = own AND version = 0 ORDER BY position LIMIT 1))
$$;
CREATE FUNCTION inbox_branch.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
CREATE FUNCTION inbox_branch.subscription_other_schemas(must_last boolean) RETURNS name[]
    LANGUAGE plpgsql
    AS $$
BEGIN
  RETURN (
    SELECT coalesce(array_agg(place), '{}') FROM subscription_schemas() AS place WHERE place <> current_schema()
    HAVING NOT must_last OR current_setting('transaction_isolation') = 'read committed'
      AND count(*) = (SELECT count(*) FROM pg_namespace WHERE starts_with(nspname, current_schema() || '_')));
END $$;
CREATE FUNCTION inbox_branch.subscription_peek(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.subscription_planned_schemas() RETURNS name[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  RETURN subscription_other_schemas(true);
END $$;
CREATE FUNCTION inbox_branch.subscription_purge() RETURNS trigger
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
CREATE FUNCTION inbox_branch.subscription_read(flow text, number bigint, effect_position bigint, OUT event_id text, OUT kind text, OUT schema integer, OUT payload json) RETURNS record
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
CREATE FUNCTION inbox_branch.subscription_require_role(wanted text, definition text) RETURNS void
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
CREATE FUNCTION inbox_branch.subscription_retry(own bigint, now_ms bigint) RETURNS bigint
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
CREATE FUNCTION inbox_branch.subscription_retry_at(attempts integer) RETURNS bigint
    LANGUAGE sql
    AS $$SELECT subscription_now() + CAST(least(1000 * 2 ^ least(attempts - 1, 8), 180000) * (1 - random() / 4) AS bigint)$$;
CREATE FUNCTION inbox_branch.subscription_rollback_error() RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT 'a worker took the event and did not commit or call fail' $$;
CREATE FUNCTION inbox_branch.subscription_schemas() RETURNS SETOF name
    LANGUAGE sql STABLE
    AS $_$
  SELECT nspname FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace
  WHERE proname = 'subscription_take' AND proowner = to_regrole(quote_ident(current_user))
  AND EXISTS (SELECT FROM pg_class WHERE relname = 'subscription_bound' AND relnamespace = pronamespace)
  AND starts_with(nspname, current_schema())
  AND (substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
    OR substr(nspname, length(current_schema()) + 1) IN (SELECT '_' || replace(name, '-', '_') FROM named_source))
$_$;
CREATE FUNCTION inbox_branch.subscription_take(own bigint, wanted integer) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.take(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION inbox_branch.take_with_context(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json, committed_at timestamp with time zone, traceparent text, attempt integer)
    LANGUAGE plpgsql
    SET search_path TO 'inbox_branch', 'pg_temp'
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
CREATE FUNCTION outbox.append(flow_id text, kind text, payload anycompatible DEFAULT '{}'::text, event_id text DEFAULT NULL::text, expected_seq bigint DEFAULT NULL::bigint, schema double precision DEFAULT 1, traceparent text DEFAULT NULL::text) RETURNS bigint
    LANGUAGE sql SECURITY DEFINER
    SET search_path TO 'outbox', 'pg_temp'
    AS $$
  SELECT append_text(flow_id, kind, pg_typeof(payload), num_nulls(payload), concat(payload) COLLATE "C",
    event_id, expected_seq, schema, traceparent)
$$;
CREATE FUNCTION outbox.append_check(flow_id text, kind text, event_id text, expected_seq bigint, schema integer) RETURNS text
    LANGUAGE plpgsql
    AS $_$
DECLARE
  ids constant pg_catalog.text[] := ARRAY[flow_id, coalesce(event_id, 'generated')];
BEGIN
  FOR i IN 1 .. 2 LOOP
    IF (length(ids[i]) <= 255 AND ids[i] NOT IN ('', '.', '..') AND ids[i] COLLATE "C" !~ E'[\\x01-\\x1f\\x7f-\\x9f]') IS NOT TRUE THEN
      RETURN append_refuse(400, (ARRAY['flow_id', 'event_id'])[i] || ' must be 1 to 255 characters without control characters, and not . or ..');
    END IF;
  END LOOP;
  IF (octet_length(kind) <= 128 AND kind COLLATE "C" ~ '^[A-Za-z0-9][A-Za-z0-9_-]*[.][A-Za-z0-9_.-]+$') IS NOT TRUE THEN
    RETURN append_refuse(400, format('kind is %s, but must be a flow type, a dot and an event name, like order.placed'
      ' (at most 128 characters of A-Z a-z 0-9 _ . -)', coalesce(to_json(left(kind, 130))::text, 'NULL')));
  ELSIF expected_seq NOT BETWEEN 0 AND 9007199254740990 THEN
    RETURN append_refuse(400, format('expected_seq is %s, but must be from 0 to 9007199254740990', expected_seq));
  ELSIF (schema BETWEEN 1 AND 65535) IS NOT TRUE THEN
    RETURN append_refuse(400, format('schema is %s, but must be from 1 to 65535', coalesce(schema::text, 'NULL')));
  END IF;
  RETURN NULL;
END $_$;
CREATE FUNCTION outbox.append_event_id(now_ms bigint) RETURNS text
    LANGUAGE sql
    AS $$ SELECT overlay(lpad(to_hex(now_ms), 12, '0') PLACING '-' FROM 9 FOR 0) || '-7' || right(gen_random_uuid()::text, 21) $$;
CREATE FUNCTION outbox.append_find(flow text, event text, OUT flow_seq bigint, OUT seq bigint, OUT body text) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
BEGIN
  SELECT coalesce((SELECT own.seq FROM flow_state AS own WHERE flow_id = flow), 0), recorded.seq, recorded.body
  INTO flow_seq, seq, body FROM (SELECT) AS always LEFT JOIN (
    SELECT live.seq, live.body FROM outbox_log AS live WHERE event_id = event
    UNION ALL SELECT old.seq, old.body FROM typed_archive AS old WHERE event_id = event
  ) AS recorded ON true;
END $$;
CREATE FUNCTION outbox.append_general(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer, traceparent text, digest text) RETURNS text
    LANGUAGE plpgsql
    AS $_$
#variable_conflict use_variable
DECLARE
  type_name constant pg_catalog.text COLLATE pg_catalog."C" := split_part(kind COLLATE "C", '.', 1);
  event_name constant pg_catalog.text COLLATE pg_catalog."C" := substr(kind, length(type_name) + 2);
  now_ms constant bigint := date_part('epoch', clock_timestamp()) * 1000;
  id constant pg_catalog.text COLLATE pg_catalog."C" := coalesce(event_id, append_event_id(now_ms));
  head pg_catalog.text COLLATE pg_catalog."C";
  stored_digest pg_catalog.text COLLATE pg_catalog."C";
  rules pg_catalog.jsonb;
  is_used boolean;
  may_commit boolean;
  first_state pg_catalog.text COLLATE pg_catalog."C";
  history pg_catalog.text COLLATE pg_catalog."C";
  first_history pg_catalog.text COLLATE pg_catalog."C";
  first_due bigint;
  recorded pg_catalog.record;
  seen_seq bigint;
  seq bigint;
  last_given bigint;
  last_used bigint;
  setting pg_catalog.text COLLATE pg_catalog."C";
  new_position bigint;
  flow pg_catalog.record;
BEGIN
  SELECT coalesce(own.untimed_digest, own.digest), own.rules,
    EXISTS (SELECT FROM flow_type_event AS used WHERE used.kind = kind COLLATE "C"),
    (SELECT restored_at IS NULL AND (stamp = epoch_stamp(xmin, tableoid) OR home = epoch_home(tableoid))
      FROM epoch ORDER BY number DESC LIMIT 1),
    pg_sequence_last_value(append_sequence()),
    CASE WHEN current_setting('transaction_isolation') <> 'serializable' THEN
      (SELECT own.position FROM outbox_log AS own ORDER BY own.position DESC LIMIT 1) END,
    -- This turns the trigger outbox_position off until the transaction ends.
    set_config('inorder.has_position', 'on', true)
  INTO stored_digest, rules, is_used, may_commit, last_given, last_used, setting FROM flow_type AS own WHERE type = type_name;
  head := append_check(flow_id COLLATE "C", kind, event_id, expected_seq, schema);
  traceparent := append_traceparent(traceparent COLLATE "C");
  IF NOT is_used THEN
    -- The definition may still change in ways that would invalidate this event. Registration waits for this lock.
    SELECT coalesce(own.untimed_digest, own.digest), own.rules INTO stored_digest, rules
    FROM flow_type AS own WHERE type = type_name FOR SHARE;
  END IF;
  IF stored_digest IS NULL THEN
    RETURN append_refuse(400, format('kind names the unknown flow type %s; register it with PUT /flow-types/%1$s,'
      ' or add its file to the flows folder and restart the producer', type_name));
  ELSIF payload IS NULL THEN
    RETURN append_refuse(400, 'the payload must be a JSON object, but is NULL');
  END IF;
  IF digest IS NULL OR digest COLLATE "C" NOT IN ('', stored_digest) THEN
    RETURN (SELECT coalesce(append_untimed(definition), definition) FROM flow_type WHERE type = type_name);
  ELSIF digest COLLATE "C" = '' THEN
    IF NOT rules -> 'versions' -> event_name @> to_jsonb(schema) THEN
      RETURN append_refuse(400, format('schema is %s, but must be a known schema version of %s: %s',
        schema, kind, rules -> 'versions' -> event_name));
    END IF;
  END IF;
  head := concat('{"event_id":', to_json(id), ',"flow_id":', to_json(flow_id), ',"kind":"', kind, '","payload":', payload,
    ',"schema":', schema, ',"seq":');
  first_state := append_next_state(rules, rules ->> 'initial', event_name);
  IF first_state IS NOT NULL THEN
    first_history := append_history('', head, 0);
    first_due := now_ms + (rules -> 'after' -> first_state)::bigint;
  END IF;
  -- At most two rounds: the first leaves the flow locked.
  LOOP
    IF event_id IS NOT NULL THEN
      recorded := append_find(flow_id COLLATE "C", id);
      IF recorded.body = head || coalesce(expected_seq + 1, recorded.seq) || '}' THEN
        RETURN recorded.seq;
      ELSIF recorded.seq IS NOT NULL THEN
        RETURN append_refuse_conflict(id, head, expected_seq, recorded.seq, recorded.body);
      END IF;
      -- If the flow moves before it is locked, the event that moved it may be this one.
      seen_seq := recorded.flow_seq;
    END IF;
    IF may_commit IS NOT TRUE THEN
      RETURN append_refuse(503, CASE WHEN (SELECT restored_at FROM epoch ORDER BY number DESC LIMIT 1) IS NULL
        THEN 'the database was restored, copied or upgraded since the producer last checked it; start or restart the producer'
        ELSE 'the producer was restored to an older state and rejects new events until you run ./inorder resume' END);
    END IF;
    -- An upsert reads no index range, so flows do not conflict with their neighbours at SERIALIZABLE.
    INSERT INTO flow_state AS own (flow_id, seq, state, amount, history, type, due_at)
    VALUES (flow_id, 1, coalesce(first_state, ''), 0, first_history, type_name,
      first_due)
    ON CONFLICT ON CONSTRAINT flow_pkey DO UPDATE SET seq = own.seq + 1,
      state = append_next_state(rules, own.state, event_name), history = append_history(own.history, head, own.seq),
      -- A self-transition keeps the due time.
      due_at = CASE jsonb_extract_path_text(rules, 'states', own.state, 'on', event_name) WHEN own.state THEN own.due_at
        ELSE now_ms + jsonb_extract_path(rules, 'after',
          jsonb_extract_path_text(rules, 'states', own.state, 'on', event_name))::bigint END
    WHERE own.type = type_name AND own.seq = coalesce(expected_seq, seen_seq, own.seq)
      AND append_next_state(rules, own.state, event_name) IS NOT NULL
    RETURNING own.seq, own.history INTO seq, history;
    -- The common case of append_position, without its cost. That function handles a tuned sequence and SERIALIZABLE.
    new_position := CASE WHEN FOUND AND last_given >= last_used THEN nextval(append_sequence()) END;
    IF FOUND AND (new_position > last_given) IS NOT TRUE THEN
      new_position := append_position();
    END IF;
    IF FOUND THEN
      INSERT INTO outbox_log AS own (position, event_id, flow_id, seq, body, traceparent, committed_at, history)
      VALUES (new_position, id, flow_id, seq, concat(head, seq, '}'), traceparent, now_ms, history)
      ON CONFLICT ON CONSTRAINT outbox_event_is_once DO NOTHING;
      EXIT WHEN FOUND;
    END IF;
    SELECT own.seq, own.state, own.type INTO STRICT flow FROM flow_state AS own WHERE own.flow_id = flow_id COLLATE "C";
    CONTINUE WHEN flow.seq <> seen_seq;
    RETURN append_refuse_step(flow_id COLLATE "C", flow.seq, flow.state, flow.type, kind, expected_seq, rules);
  END LOOP;
  INSERT INTO outbox_pending (position, seq, flow_id) SELECT new_position, seq, flow_id
  WHERE new_position > (SELECT * FROM outbox_unqueued_after()) IS NOT TRUE;
  -- A refusal rolls back the writes above.
  IF seq = 1 AND (first_state IS NULL OR expected_seq > 0) THEN
    RETURN append_refuse_step(flow_id COLLATE "C", 0, rules ->> 'initial', type_name, kind, expected_seq, rules);
  ELSIF octet_length(head) + length(seq::text) >= 262144 THEN
    RETURN append_refuse(400, format('the event has %s bytes in canonical form, but may have at most 262144',
      octet_length(head) + length(seq::text) + 1));
  ELSIF NOT is_used THEN
    INSERT INTO flow_type_event VALUES (kind, type_name);
  END IF;
  RETURN seq;
END $_$;
CREATE FUNCTION outbox.append_history(history text, head text, seq bigint) RETURNS text
    LANGUAGE sql STABLE
    AS $$ SELECT 'sha256:' || encode(sha256(convert_to(concat(history, head, seq + 1, '}'), 'UTF8')), 'hex') $$;
CREATE FUNCTION outbox.append_next_state(rules jsonb, state text, event_name text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$ SELECT coalesce(jsonb_extract_path_text(rules, 'states', state, 'on', event_name), CASE WHEN state IS DISTINCT FROM '@erased' THEN rules ->> 'stream' END) $$;
CREATE FUNCTION outbox.append_position() RETURNS bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $_$
DECLARE
  counter constant pg_catalog.regclass := append_sequence();
  -- A sequence that was restarted has no last value.
  given constant bigint := pg_sequence_last_value(counter);
  used bigint;
  taken bigint;
BEGIN
  IF current_setting('transaction_isolation') = 'serializable' THEN
    -- Reading the end of the outbox would make all concurrent appends conflict.
    used := greatest(0, (SELECT max(position) FROM typed_archive),
      (SELECT first_position + length - 1 FROM feed_run ORDER BY first_position DESC LIMIT 1));
  END IF;
  IF (given >= used) IS NOT TRUE THEN
    used := greatest(0, used, (SELECT position FROM outbox_log ORDER BY position DESC LIMIT 1));
  END IF;
  IF coalesce(pg_sequence_last_value(counter), 0) >= used THEN
    taken := nextval(counter);
    IF taken > greatest(given, used) THEN
      RETURN taken;
    END IF;
  END IF;
  PERFORM FROM pg_sequence
  WHERE seqrelid = counter AND seqcache <= 10000 AND seqincrement > 0 AND (NOT seqcycle OR seqmax >= 2 ^ 62);
  IF FOUND THEN
    IF taken IS NULL THEN
      PERFORM position_raise(counter, used);
    END IF;
    -- This uses up the session's cache. DISCARD SEQUENCES would also affect the application's own sequences.
    -- The cache may be larger than an old snapshot shows, so the loop allows for the largest.
    FOR i IN 1..10000 LOOP
      taken := nextval(counter);
      IF taken > greatest(given, used) THEN
        RETURN taken;
      END IF;
    END LOOP;
  END IF;
  RETURN append_refuse(503, format(
    'the sequence %1$s does not give ascending positions; run ALTER SEQUENCE %1$s INCREMENT 1 CACHE 1 NO CYCLE NO MAXVALUE',
    (pg_identify_object('pg_class'::regclass, counter, 0)).identity));
END $_$;
CREATE FUNCTION outbox.append_refuse(status integer, message text) RETURNS text
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' AND current_setting('transaction_read_only') = 'off' THEN
    -- To a snapshot from before an upgrade, a table that it rewrote looks empty. This makes that a serialization failure.
    PERFORM FROM identity FOR SHARE;
  END IF;
  RAISE USING ERRCODE = 'IN' || status, MESSAGE = message;
END $$;
CREATE FUNCTION outbox.append_refuse_conflict(id text, head text, expected_seq bigint, stored_seq bigint, stored_body text) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
  stored pg_catalog.jsonb;
  requested pg_catalog.jsonb;
  flow pg_catalog.text;
  member pg_catalog.text;
  step pg_catalog.text;
BEGIN
  BEGIN
    -- jsonb cannot hold U+0000.
    stored := replace(stored_body COLLATE "C", E'\\u0000', E'\\ufffd');
    requested := replace(head COLLATE "C", E'\\u0000', E'\\ufffd') || '0}';
  EXCEPTION WHEN data_exception THEN
    stored := NULL;
  END;
  flow := stored ->> 'flow_id';
  IF flow IS NULL THEN
    RETURN append_refuse(409, format('event %s was already committed at seq %s, but its stored body is damaged and cannot be'
      ' compared; restore it with ./inorder repair', id, stored_seq));
  END IF;
  member := CASE
    WHEN stored -> 'flow_id' <> requested -> 'flow_id' THEN 'flow_id'
    WHEN expected_seq + 1 <> stored_seq THEN 'expected_seq'
    WHEN stored -> 'kind' <> requested -> 'kind' THEN 'kind'
    WHEN stored -> 'schema' <> requested -> 'schema' THEN 'schema'
    ELSE 'payload'
  END;
  stored := stored -> member;
  requested := requested -> member;
  -- Values are compared as text, because 1.0 and 1 are equal as jsonb.
  LOOP
    IF jsonb_typeof(stored) = 'object' AND jsonb_typeof(requested) = 'object' THEN
      SELECT key, one.value, other.value INTO step, stored, requested
      FROM jsonb_each(stored) AS one FULL JOIN jsonb_each(requested) AS other USING (key)
      WHERE one.value::text IS DISTINCT FROM other.value::text ORDER BY canonical_sort_key(key) COLLATE "C" LIMIT 1;
    ELSIF jsonb_typeof(stored) = 'array' AND jsonb_typeof(requested) = 'array' THEN
      SELECT place - 1, one, other INTO step, stored, requested
      FROM ROWS FROM (jsonb_array_elements(stored), jsonb_array_elements(requested)) WITH ORDINALITY AS pair (one, other, place)
      WHERE one::text IS DISTINCT FROM other::text ORDER BY place LIMIT 1;
    ELSE
      EXIT;
    END IF;
    EXIT WHEN step IS NULL;
    member := member || '/' || replace(replace(left(step, 64), '~', '~0'), '/', '~1')
      || CASE WHEN length(step) > 64 THEN chr(8230) ELSE '' END;
  END LOOP;
  RETURN append_refuse(409,
    format('event %s was already committed at seq %s of flow %s with a different %s', id, stored_seq, flow, member));
END $$;
CREATE FUNCTION outbox.append_refuse_step(flow text, at_seq bigint, state text, flow_type text, kind text, expected_seq bigint, rules jsonb) RETURNS text
    LANGUAGE sql
    AS $$
  SELECT CASE
    WHEN expected_seq <> at_seq THEN
      append_refuse(412, format('expected_seq is %s, but flow %s is at seq %s', expected_seq, flow, at_seq))
    WHEN flow_type IS DISTINCT FROM wanted THEN
      append_refuse(422, format('flow %s has %s and cannot take %s; give each type its own ids, like %s:42',
        flow, coalesce('type ' || flow_type, 'the built-in type'), kind, wanted))
    WHEN legal IS NULL THEN append_refuse(422, format('flow %s is in the final state %s', flow, state))
    ELSE append_refuse(422, format('%s is not legal in state %s; the legal events are %s', kind, state, legal))
  END
  FROM split_part(kind, '.', 1) AS wanted, LATERAL (
    SELECT string_agg(wanted || '.' || name, ', ' ORDER BY name COLLATE "C")
    FROM jsonb_object_keys(nullif(rules -> 'states' -> state -> 'on', 'null')) AS name
  ) AS names (legal)
$$;
CREATE FUNCTION outbox.append_rules(definition text) RETURNS jsonb
    LANGUAGE sql IMMUTABLE
    SET jit TO 'off'
    AS $$
  WITH parsed AS MATERIALIZED (
    SELECT whole, whole ->> 'initial' AS initial, (whole ->> 'type') || '.' AS prefix,
      CASE WHEN NOT whole ? 'states' THEN jsonb '{"first":"open","next":{"open":"open"}}' END AS any_step
    FROM (SELECT replace(replace(definition, E'\\\\', E'\\u005c'), E'\\u0000', '')::jsonb OFFSET 0) AS given (whole)
  ), version AS (
    SELECT key AS event, ARRAY(SELECT jsonb_object_keys(value)::integer ORDER BY 1) AS numbers
    FROM parsed, jsonb_each(nullif(whole -> 'events', 'null'))
  ), timeout AS (
    SELECT key AS state, (
      SELECT sum(part[1]::bigint * CASE part[2] WHEN 'd' THEN 86400 WHEN 'h' THEN 3600 WHEN 'm' THEN 60 ELSE 1 END) * 1000
      FROM jsonb_object_keys(value -> 'after') AS duration, regexp_matches(duration, '([0-9]+)([dhms])', 'g') AS part) AS ms
    FROM parsed, jsonb_each(nullif(whole -> 'states', 'null')) WHERE value ? 'after'
  ), transition AS (
    SELECT origin, origin = initial AS is_first, event, target
    FROM parsed, jsonb_each(nullif(whole -> 'states', 'null')) AS state (origin, body),
      jsonb_each_text(nullif(body -> 'on', 'null')) AS way (event, target)
  ), move AS (
    SELECT event, jsonb_build_object(
      'first', min(target) FILTER (WHERE is_first), 'first_after', min(ms) FILTER (WHERE is_first),
      'next', jsonb_object_agg(origin, target) FILTER (WHERE origin IN (SELECT target FROM transition)),
      'after', jsonb_object_agg(origin, ms) FILTER (WHERE ms IS NOT NULL)) AS step
    FROM transition LEFT JOIN timeout ON state = target GROUP BY event
  )
  SELECT jsonb_build_object('initial', initial, 'states', whole -> 'states', 'stream', any_step -> 'first',
    'versions', (SELECT jsonb_object_agg(event, numbers) FROM version), 'after', (SELECT jsonb_object_agg(state, ms) FROM timeout),
    'any_step', any_step, 'steps', (
      SELECT jsonb_strip_nulls(jsonb_object_agg(prefix || event, coalesce(step, any_step) || jsonb_build_object('versions', numbers::text[])))
      FROM move FULL JOIN version USING (event)))
  FROM parsed
$$;
CREATE FUNCTION outbox.append_schema(given double precision) RETURNS integer
    LANGUAGE plpgsql STRICT
    AS $$
BEGIN
  IF given <> trunc(given) THEN
    RETURN append_refuse(400, format('schema is %s, but must be an integer', given));
  ELSIF given NOT BETWEEN 1 AND 65535 THEN
    RETURN append_refuse(400, format('schema is %s, but must be from 1 to 65535', given));
  END IF;
  RETURN given;
END $$;
CREATE FUNCTION outbox.append_sequence() RETURNS regclass
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  RETURN pg_get_serial_sequence('outbox_log', 'position');
END $$;
CREATE FUNCTION outbox.append_text(flow_id text, kind text, payload_type regtype, nulls integer, given text, event_id text, expected_seq bigint, schema double precision, traceparent text) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF payload_type NOT IN ('text'::regtype, 'varchar'::regtype, 'json'::regtype, 'jsonb'::regtype) THEN
    -- A domain has the category and the output function of its base type.
    IF NOT EXISTS (
      SELECT FROM pg_type WHERE oid = payload_type AND (typcategory = 'S' OR typoutput IN ('json_out'::regproc, 'jsonb_out'::regproc))
    ) THEN
      RETURN append_refuse(400, format('the payload has the type %s; pass text, json or jsonb', payload_type));
    END IF;
  END IF;
  IF getdatabaseencoding() <> 'UTF8' THEN
    RAISE 'append needs a database with the encoding UTF8, not %', getdatabaseencoding() USING ERRCODE = 'feature_not_supported';
  END IF;
  RETURN append_validated(flow_id, kind, canonical_payload(CASE nulls WHEN 0 THEN given END),
    event_id, expected_seq, coalesce(append_schema(nullif(schema, 1)), 1), traceparent, '')::bigint;
END $$;
CREATE FUNCTION outbox.append_traceparent(header text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $_$
  SELECT CASE WHEN header COLLATE "C" ~ '^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}(-|$)'
    AND header !~ '^ff|^00.{54}|^..-0{32}|^.{36}0{16}' THEN '00' || substr(header, 3, 53) END
$_$;
CREATE FUNCTION outbox.append_untimed(definition text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT nullif(left(definition, -tail)
    || regexp_replace(right(definition, tail), '[{]"after":[{]"[0-9dhms]+":"[^"]+"[}],', '{', 'g'), definition)
  FROM (SELECT replace(definition, E'\\u0000', E'\\u0001')::json) AS parsed (whole),
    length((whole -> 'states')::text || ',"type":' || (whole -> 'type')::text || '}') AS tail
$$;
CREATE FUNCTION outbox.append_validated(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer, traceparent text, digest text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'outbox', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $_$
#variable_conflict use_variable
DECLARE
  type_name pg_catalog.text COLLATE pg_catalog."C";
  step pg_catalog.jsonb;
  last_given bigint;
  last_used bigint;
  now_ms bigint;
  setting pg_catalog.text COLLATE pg_catalog."C";
  id pg_catalog.text COLLATE pg_catalog."C";
  head pg_catalog.text COLLATE pg_catalog."C";
  history pg_catalog.text COLLATE pg_catalog."C";
  recorded pg_catalog.record;
  seen_seq bigint;
  seq bigint;
  new_position bigint;
  is_unqueued boolean;
BEGIN
  -- The IDs need no escapes, and the event cannot exceed its limit. At SERIALIZABLE, these reads would cause conflicts.
  IF schema BETWEEN 1 AND 65535 AND octet_length(payload) < 261000
    AND octet_length(flow_id) <= 255 AND flow_id COLLATE "C" ~ E'^[0-9A-Za-z][ !#-\\[\\]-~]*$'
    AND current_setting('transaction_isolation') <> 'serializable'
  THEN
    SELECT type, coalesce(jsonb_extract_path(rules, 'steps', kind), rules -> 'any_step'), pg_sequence_last_value(append_sequence()),
      (SELECT position FROM outbox_log ORDER BY position DESC LIMIT 1), (date_part('epoch', clock_timestamp()) * 1000)::bigint,
      -- This turns the trigger outbox_position off until the transaction ends.
      set_config('inorder.has_position', 'on', true)
    INTO type_name, step, last_given, last_used, now_ms, setting FROM flow_type AS own
    WHERE type = (SELECT used.type FROM flow_type_event AS used WHERE used.kind = kind COLLATE "C" LIMIT 1)
      AND digest COLLATE "C" IN ('', coalesce(own.untimed_digest, own.digest))
      AND (SELECT restored_at IS NULL AND stamp = epoch_stamp(xmin, tableoid) FROM epoch ORDER BY number DESC LIMIT 1);
  END IF;
  IF last_given >= last_used AND step -> 'versions' ? schema::text IS NOT FALSE THEN
    IF event_id IS NULL THEN
      id := append_event_id(now_ms);
    ELSIF octet_length(event_id) <= 255 AND event_id COLLATE "C" ~ E'^[0-9A-Za-z][ !#-\\[\\]-~]*$' THEN
      id := event_id;
      recorded := append_find(flow_id COLLATE "C", id);
      -- If the flow moves before it is locked, the event that moved it may be this one.
      seen_seq := recorded.flow_seq;
      step := CASE WHEN recorded.seq IS NULL AND seen_seq = coalesce(expected_seq, seen_seq) THEN step END;
    ELSE
      step := NULL;
    END IF;
    head := concat('{"event_id":"', id, '","flow_id":"', flow_id, '","kind":"', kind, '","payload":', payload, ',"schema":', schema, ',"seq":');
    IF step ? 'next' THEN
      -- A self-transition keeps the due time.
      UPDATE flow_state AS own SET seq = own.seq + 1, state = jsonb_extract_path_text(step, 'next', state),
        history = append_history(own.history, head, own.seq),
        due_at = CASE WHEN jsonb_extract_path_text(step, 'next', state) = state THEN due_at
          ELSE now_ms + jsonb_extract_path(step, 'after', state)::bigint END
      WHERE own.flow_id = flow_id COLLATE "C" AND type IS NOT DISTINCT FROM type_name AND jsonb_extract_path(step, 'next', state) IS NOT NULL
        AND own.seq = coalesce(seen_seq, expected_seq, own.seq)
      RETURNING own.seq, own.history, nextval(append_sequence()) INTO seq, history, new_position;
    END IF;
    IF seq IS NULL AND step ? 'first' AND coalesce(expected_seq, 0) = 0 THEN
      INSERT INTO flow_state AS own (flow_id, seq, state, amount, history, type, due_at)
      VALUES (flow_id, 1, step ->> 'first', 0, append_history('', head, 0), type_name, now_ms + (step -> 'first_after')::bigint)
      ON CONFLICT ON CONSTRAINT flow_pkey DO NOTHING
      RETURNING own.seq, own.history, nextval(append_sequence()) INTO seq, history, new_position;
    END IF;
  END IF;
  IF (new_position > last_given AND traceparent IS NULL) IS NOT TRUE THEN
    IF seq IS NULL THEN
      RETURN append_general(flow_id, kind, payload, event_id, expected_seq, schema, traceparent, digest);
    ELSIF new_position <= last_given THEN
      new_position := append_position();
    END IF;
    traceparent := append_traceparent(traceparent COLLATE "C");
  END IF;
  IF event_id IS NULL THEN
    -- A generated ID cannot conflict, and checking for that costs a second search of the index.
    INSERT INTO outbox_log (position, event_id, flow_id, seq, body, traceparent, committed_at, history)
    VALUES (new_position, id, flow_id, seq, concat(head, seq, '}'), traceparent, now_ms, history)
    RETURNING position > (SELECT * FROM outbox_unqueued_after()) INTO is_unqueued;
  ELSE
    INSERT INTO outbox_log (position, event_id, flow_id, seq, body, traceparent, committed_at, history)
    VALUES (new_position, id, flow_id, seq, concat(head, seq, '}'), traceparent, now_ms, history)
    ON CONFLICT ON CONSTRAINT outbox_event_is_once DO NOTHING
    RETURNING position > (SELECT * FROM outbox_unqueued_after()) INTO is_unqueued;
    IF NOT FOUND THEN
      -- Another flow has just taken the ID. The refusal rolls back the flow's move.
      recorded := append_find(flow_id COLLATE "C", id);
      RETURN append_refuse_conflict(id, head, expected_seq, recorded.seq, recorded.body);
    END IF;
  END IF;
  IF is_unqueued IS NOT TRUE THEN
    INSERT INTO outbox_pending (position, seq, flow_id) VALUES (new_position, seq, flow_id);
  END IF;
  RETURN seq;
END $_$;
CREATE FUNCTION outbox.canonical_duplicate(payload json) RETURNS text
    LANGUAGE sql
    AS $$
  WITH RECURSIVE part (value) AS (
    SELECT payload
    UNION ALL
    SELECT child FROM part, LATERAL (
      SELECT value FROM json_each(CASE json_typeof(part.value) WHEN 'object' THEN part.value END)
      UNION ALL
      SELECT value FROM json_array_elements(CASE json_typeof(part.value) WHEN 'array' THEN part.value END)
    ) AS children (child)
  )
  SELECT name FROM part, LATERAL (
    SELECT name FROM json_object_keys(CASE json_typeof(part.value) WHEN 'object' THEN part.value END) AS name
    GROUP BY name HAVING count(*) > 1
  ) AS repeated LIMIT 1
$$;
CREATE FUNCTION outbox.canonical_json(tree jsonb, depth integer, budget integer) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $_$
DECLARE
  is_array constant boolean := jsonb_typeof(tree) = 'array';
  items pg_catalog.text[] := '{}';
  item pg_catalog.jsonb := tree;
  names pg_catalog.text[];
  name pg_catalog.text;
  members pg_catalog.text[];
  member pg_catalog.jsonb;
  value pg_catalog.text;
  template pg_catalog.text;
  spent integer := 0;
BEGIN
  IF NOT is_array AND jsonb_typeof(tree) <> 'object' THEN
    value := tree;
    IF jsonb_typeof(tree) = 'number' AND length(translate(value, '-.', '')) > 400 THEN
      RETURN append_refuse(400, 'a number in the payload must have at most 400 digits in plain notation');
    END IF;
    RETURN value;
  ELSIF depth > 32 THEN
    RETURN append_refuse(400, 'the payload must be nested at most 32 levels deep');
  END IF;
  <<elements>>
  FOR i IN 1 .. CASE WHEN is_array THEN jsonb_array_length(tree) ELSE 1 END LOOP
    EXIT WHEN budget < 0;
    IF is_array THEN
      item := tree -> (i - 1);
      IF jsonb_typeof(item) <> 'object' OR depth = 32 THEN
        items[i] := canonical_json(item, depth + 1, budget);
        budget := budget - octet_length(items[i]) - 1;
        CONTINUE;
      END IF;
    END IF;
    IF (cardinality(names) < 100 AND item ?& names AND item - names = '{}') IS NOT TRUE THEN
      names := ARRAY(SELECT jsonb_object_keys(item) COLLATE "C" ORDER BY 1);
      template := array_to_string(names, '');
      IF template COLLATE "C" ~ '^[-.0-9A-Z_a-z]+$' THEN
        template := '{"' || array_to_string(names, '":%s,"') || '":%s}';
      ELSE
        SELECT coalesce(array_agg(key), '{}'), concat('{', string_agg(replace(to_json(key)::text, '%', '%%') || ':%s', ','), '}')
        INTO names, template FROM (
          SELECT key FROM unnest(names) AS key
          ORDER BY CASE WHEN octet_length(key) = length(key) THEN key ELSE canonical_sort_key(key) END COLLATE "C"
        ) AS sorted;
      END IF;
    END IF;
    members := '{}';
    FOREACH name IN ARRAY names LOOP
      member := item -> name;
      value := CASE WHEN jsonb_typeof(member) COLLATE "C" NOT IN ('object', 'array') THEN member::text END;
      -- Short values count with their object, because the limit on the given text bounds their sum.
      IF value IS NULL OR octet_length(value) > 64 THEN
        IF value IS NULL OR octet_length(value) > 400 THEN
          value := canonical_json(member, depth + is_array::integer + 1, budget - spent);
        END IF;
        spent := spent + octet_length(value);
        IF spent > budget THEN
          budget := -1;
          EXIT elements;
        END IF;
      END IF;
      members := members || value;
    END LOOP;
    items[i] := format(template, VARIADIC members);
    budget := budget - octet_length(items[i]);
    spent := 0;
  END LOOP;
  IF budget < 0 THEN
    RETURN append_refuse(400, 'the event has more than 262144 bytes in canonical form');
  END IF;
  RETURN CASE WHEN is_array THEN '[' || array_to_string(items, ',') || ']' ELSE items[1] END;
END $_$;
CREATE FUNCTION outbox.canonical_payload(given text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  has_nul constant boolean := strpos(given, E'\\u0000') > 0;
  tree pg_catalog.jsonb;
  result pg_catalog.text;
  detail pg_catalog.text;
BEGIN
  IF octet_length(given) > 1048576 THEN
    RETURN append_refuse(400, format('the payload has %s bytes, but may have at most 1048576', octet_length(given)));
  ELSIF has_nul THEN
    -- jsonb cannot hold U+0000. It and U+0001 travel as two characters that sort in the same order.
    given := replace(replace(replace(given, E'\\\\', E'\\u005c'),
      E'\\u0001', E'\\u0001\\u0002'), E'\\u0000', E'\\u0001\\u0001');
  END IF;
  BEGIN
    tree := given::jsonb;
  EXCEPTION WHEN data_exception OR statement_too_complex OR program_limit_exceeded THEN
    GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL;
    RETURN append_refuse(400, 'the payload is not valid JSON: ' || left(coalesce(nullif(detail, ''), SQLERRM), 200));
  END;
  IF jsonb_typeof(tree) IS DISTINCT FROM 'object' THEN
    RETURN append_refuse(400, 'the payload must be a JSON object, but is ' || coalesce('a JSON ' || jsonb_typeof(tree), 'NULL'));
  END IF;
  result := canonical_json(tree, 1, CASE WHEN has_nul THEN 524288 ELSE 262144 END);
  -- jsonb silently keeps only the last of two equal names, and then a string is missing.
  IF canonical_quotes(result) <> canonical_quotes(given) THEN
    RETURN append_refuse(400, format('the payload has the name %s twice in one object', to_json(left(canonical_duplicate(given::json), 64))));
  ELSIF has_nul THEN
    result := replace(replace(replace(replace(result, E'\\\\', chr(1)),
      E'\\u0001\\u0001', E'\\u0000'), E'\\u0001\\u0002', E'\\u0001'), chr(1), E'\\\\');
  END IF;
  RETURN result;
END $$;
CREATE FUNCTION outbox.canonical_quotes(json_text text) RETURNS integer
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  IF strpos(json_text, E'\\') > 0 THEN
    json_text := replace(replace(json_text, E'\\\\', ''), E'\\"', '');
  END IF;
  RETURN octet_length(json_text) - octet_length(replace(json_text, '"', ''));
END $$;
CREATE FUNCTION outbox.canonical_sort_key(name text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE
    AS $$
BEGIN
  RETURN regexp_replace(replace(name, chr(1114111), chr(1114111) || chr(1)),
    '[' || chr(57344) || '-' || chr(65535) || ']', chr(1114111) || E'\\&', 'g');
END $$;
CREATE FUNCTION outbox.dispatch_wake() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
  EXECUTE format('INSERT INTO %I.dispatch_wakeup (flow_id) VALUES ($1)', TG_TABLE_SCHEMA) USING OLD.flow_id;
  RETURN NULL;
END $_$;
CREATE FUNCTION outbox.epoch_home(own_table oid) RETURNS text
    LANGUAGE sql STABLE
    AS $$
  SELECT concat_ws(' ', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), own_table)
  FROM pg_control_system()
$$;
CREATE FUNCTION outbox.epoch_stamp(written_by xid, own_table oid) RETURNS text
    LANGUAGE sql STABLE
    AS $$ SELECT written_by::text || ' ' || own_table::text || ' ' || current_database()::text $$;
CREATE FUNCTION outbox.erase(flow_id text, actor text DEFAULT NULL::text, reason text DEFAULT NULL::text, dry_run boolean DEFAULT false) RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'outbox', 'pg_temp'
    AS $$
#variable_conflict use_variable
DECLARE
  id constant pg_catalog.text COLLATE pg_catalog."C" := gen_random_uuid();
  now_ms constant bigint := date_part('epoch', clock_timestamp()) * 1000;
  flow pg_catalog.record;
  seq bigint;
  body pg_catalog.text COLLATE pg_catalog."C";
  history pg_catalog.text COLLATE pg_catalog."C";
  new_position bigint;
BEGIN
  PERFORM append_check(flow_id COLLATE "C", 'any.kind', NULL, NULL, 1);
  IF btrim(actor) = '' OR length(actor) > 128 OR btrim(reason) = '' OR length(reason) > 1000 THEN
    RETURN append_refuse(400, 'actor must be NULL or 1 to 128 characters, and reason NULL or 1 to 1000');
  END IF;
  IF dry_run IS NOT TRUE THEN
    PERFORM FROM flow_state AS own WHERE own.flow_id = flow_id COLLATE "C" FOR NO KEY UPDATE;
  END IF;
  SELECT own.seq, own.type, (SELECT known.seq FROM erasure AS known WHERE known.flow_id = own.flow_id) AS erased
  INTO flow FROM flow_state AS own WHERE own.flow_id = flow_id COLLATE "C";
  IF NOT FOUND THEN
    RETURN append_refuse(404, format('flow %s has no committed events', flow_id));
  ELSIF flow.type IS NULL THEN
    RETURN append_refuse(409, format('flow %s has the built-in type, whose payloads are only amounts; it cannot be erased', flow_id));
  ELSIF flow.erased IS NOT NULL THEN
    RETURN flow.erased;
  ELSIF (
    SELECT restored_at IS NULL AND (stamp = epoch_stamp(xmin, tableoid) OR home = epoch_home(tableoid))
    FROM epoch ORDER BY number DESC LIMIT 1
  ) IS NOT TRUE THEN
    RETURN append_refuse(503, 'the database was restored, copied or upgraded; start the producer, and run ./inorder resume if it asks for that');
  END IF;
  seq := flow.seq + 1;
  IF dry_run THEN
    RETURN seq;
  END IF;
  body := concat('{"event_id":"', id, '","flow_id":', to_json(flow_id), ',"kind":"', flow.type,
    '.@erased","payload":{},"schema":1,"seq":', seq, '}');
  history := 'sha256:' || encode(sha256(convert_to(body, 'UTF8')), 'hex');
  UPDATE flow_state AS own SET seq = seq, state = '@erased', history = history, due_at = NULL
  WHERE own.flow_id = flow_id COLLATE "C";
  -- This turns the trigger outbox_position off until the transaction ends.
  PERFORM set_config('inorder.has_position', 'on', true);
  INSERT INTO outbox_log AS own (position, event_id, flow_id, seq, body, committed_at, history)
  VALUES (append_position(), id, flow_id, seq, body, now_ms, history) RETURNING own.position INTO new_position;
  INSERT INTO outbox_pending (position, seq, flow_id) SELECT new_position, seq, flow_id
  WHERE new_position > (SELECT * FROM outbox_unqueued_after()) IS NOT TRUE;
  INSERT INTO erasure (flow_id, seq, since, actor, reason)
  VALUES (flow_id, seq, now_ms, coalesce(actor, session_user), coalesce(reason, 'erased in SQL'));
  RETURN seq;
END $$;
CREATE FUNCTION outbox.flow_insert() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  INSERT INTO flow_state (flow_id, seq, state, amount, history, type, due_at)
  VALUES (NEW.flow_id, NEW.seq, NEW.state, NEW.amount, NEW.history, NEW.type, NEW.due_at);
  IF NEW.applied > 0 THEN
    INSERT INTO flow_applied VALUES (NEW.flow_id, NEW.applied, NEW.applied_at);
  END IF;
  RETURN NEW;
END $$;
CREATE FUNCTION outbox.json_each(list text) RETURNS TABLE(value text)
    LANGUAGE sql IMMUTABLE
    AS $$SELECT json_array_elements_text(list::json)$$;
CREATE FUNCTION outbox.json_extract(element text, path text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> '{}'$$;
CREATE FUNCTION outbox.outbox_delete() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  EXECUTE format('DELETE FROM %I.outbox_pending WHERE position IN (SELECT position FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
CREATE FUNCTION outbox.outbox_insert() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.position := coalesce(NEW.position, nextval(pg_get_serial_sequence('outbox_log', 'position')));
  INSERT INTO outbox_log (position, event_id, flow_id, seq, body, traceparent, committed_at, accepted_at, history)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.committed_at,
    NEW.accepted_at, NEW.history);
  IF NEW.accepted IS DISTINCT FROM 1 THEN
    INSERT INTO outbox_pending (position, seq, flow_id) VALUES (NEW.position, NEW.seq, NEW.flow_id);
  END IF;
  RETURN NEW;
END $$;
CREATE FUNCTION outbox.outbox_unqueued_after() RETURNS SETOF bigint
    LANGUAGE sql STABLE
    AS $$
  SELECT after_position FROM outbox_unqueued WHERE one = 1 AND xmax = '0' AND NOT is_closed
$$;
CREATE FUNCTION outbox.position_raise(counter regclass, used bigint) RETURNS void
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
CREATE FUNCTION outbox.position_refresh() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'outbox', 'pg_temp'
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
CREATE FUNCTION outbox.read_events(flow_id text, after_seq bigint DEFAULT 0) RETURNS TABLE(seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'outbox', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $_$
#variable_conflict use_variable
DECLARE
  body pg_catalog.text COLLATE pg_catalog."C";
  head pg_catalog.text COLLATE pg_catalog."C";
  tail pg_catalog.text COLLATE pg_catalog."C";
BEGIN
  PERFORM append_check(flow_id COLLATE "C", 'any.kind', NULL, NULL, 1);
  IF EXISTS (SELECT FROM flow_state AS own WHERE own.flow_id = flow_id COLLATE "C" AND own.type IS NULL) THEN
    PERFORM append_refuse(422, format('flow %s has the built-in type, which only the HTTP API can read', flow_id));
  END IF;
  FOR seq, event_id, body IN
    SELECT stored.seq, stored.event_id, stored.body FROM (
      SELECT live.flow_id, live.seq, live.event_id, live.body FROM outbox_log AS live
      UNION ALL SELECT old.flow_id, old.seq, old.event_id, old.body FROM typed_archive AS old
    ) AS stored WHERE stored.flow_id = flow_id COLLATE "C" AND stored.seq > coalesce(after_seq, 0) ORDER BY stored.seq
  LOOP
    head := concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow_id), ',"kind":"');
    kind := split_part(substr(body, length(head) + 1, 200), '"', 1);
    schema := substring(right(body, 48) FROM '},"schema":([0-9]{1,5}),"seq":[0-9]+}$');
    head := concat(head, kind, '","payload":');
    tail := concat(',"schema":', schema, ',"seq":', seq, '}');
    BEGIN
      payload := CASE WHEN starts_with(body, head || '{') AND right(body, length(tail)) = tail
        THEN left(substr(body, length(head) + 1), -length(tail)) END;
    EXCEPTION WHEN data_exception THEN
      payload := NULL;
    END;
    IF payload IS NULL THEN
      RAISE 'the stored body of seq % of flow % is damaged; restore it with ./inorder repair', seq, flow_id
      USING ERRCODE = 'data_corrupted';
    END IF;
    RETURN NEXT;
  END LOOP;
END $_$;
CREATE FUNCTION outbox.read_flow(flow_id text, type text) RETURNS TABLE(seq bigint, state text, legal text[])
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'outbox', 'pg_temp'
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    AS $$
#variable_conflict use_variable
DECLARE
  rules pg_catalog.jsonb;
  stored_type pg_catalog.text COLLATE pg_catalog."C";
BEGIN
  PERFORM append_check(flow_id COLLATE "C", 'any.kind', NULL, NULL, 1);
  SELECT own.rules INTO rules FROM flow_type AS own WHERE own.type = type COLLATE "C";
  IF NOT FOUND THEN
    PERFORM append_refuse(400, format('the flow type %s is not registered', coalesce(to_json(left(type, 70))::text, 'NULL')));
  END IF;
  SELECT own.seq, own.state, own.type INTO seq, state, stored_type FROM flow_state AS own WHERE own.flow_id = flow_id COLLATE "C";
  IF NOT FOUND THEN
    seq := 0;
    state := coalesce(rules ->> 'initial', rules ->> 'stream');
  ELSIF stored_type IS DISTINCT FROM type COLLATE "C" THEN
    PERFORM append_refuse(422, format('flow %s does not have the type %s', flow_id, type));
  END IF;
  -- Any event is legal in a free stream, until it is erased.
  IF append_next_state(rules, state, '') IS NULL THEN
    legal := ARRAY(SELECT type || '.' || name FROM jsonb_object_keys(nullif(rules -> 'states' -> state -> 'on', 'null')) AS name
      ORDER BY name COLLATE "C");
  END IF;
  RETURN NEXT;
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
CREATE TABLE inbox_branch.act (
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
ALTER TABLE inbox_branch.act ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_branch.act_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_branch.archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    received_at bigint,
    traceparent text,
    committed_at bigint
);
CREATE VIEW inbox_branch.builtin_archived AS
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
   FROM inbox_branch.archive;
CREATE TABLE inbox_branch.typed_archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    received_at bigint,
    body text NOT NULL,
    traceparent text,
    committed_at bigint
);
CREATE VIEW inbox_branch.typed_archived AS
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
   FROM inbox_branch.typed_archive;
CREATE VIEW inbox_branch.archived AS
 SELECT builtin_archived."position",
    builtin_archived.event_id,
    builtin_archived.flow_id,
    builtin_archived.seq,
    builtin_archived.body,
    builtin_archived.traceparent,
    builtin_archived.state,
    builtin_archived.reason,
    builtin_archived.received_at
   FROM inbox_branch.builtin_archived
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
   FROM inbox_branch.typed_archived;
CREATE TABLE inbox_branch.audit (
    "position" bigint NOT NULL,
    entry text NOT NULL,
    digest text NOT NULL
);
CREATE TABLE inbox_branch.deleted_subscription (
    id bigint NOT NULL
);
CREATE TABLE inbox_branch.deletion (
    one integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    events bigint DEFAULT 0 NOT NULL,
    started_at_base bigint DEFAULT 0 NOT NULL,
    CONSTRAINT deletion_is_one_row CHECK ((one = 1))
);
CREATE TABLE inbox_branch.doubtful_duplicate (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE inbox_branch.effect (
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
CREATE SEQUENCE inbox_branch.effect_high_water_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE inbox_branch.effect ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_branch.effect_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_branch.erased_range (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    first_seq bigint NOT NULL,
    last_seq bigint NOT NULL
);
CREATE TABLE inbox_branch.erasure (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    since bigint NOT NULL,
    erased_at bigint
);
CREATE TABLE inbox_branch.evicted (
    "position" bigint NOT NULL,
    inbox_position bigint NOT NULL,
    state text NOT NULL,
    body text NOT NULL
);
CREATE TABLE inbox_branch.flow_start (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL
);
CREATE TABLE inbox_branch.flow_type (
    type text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL,
    definition text NOT NULL
);
CREATE TABLE inbox_branch.flow_type_event (
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_branch.identity (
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
CREATE TABLE inbox_branch.inbox_log (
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
CREATE TABLE inbox_branch.inbox_pending (
    "position" bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    state text DEFAULT 'pending'::text NOT NULL,
    reason text,
    CONSTRAINT inbox_pending_has_a_state CHECK ((((state = 'pending'::text) AND (reason IS NULL)) OR ((state = 'blocked'::text) AND (reason IS NOT NULL))))
);
CREATE VIEW inbox_branch.inbox AS
 SELECT own."position",
    own.event_id,
    own.flow_id,
    own.seq,
    own.body,
    own.traceparent,
    COALESCE(( SELECT inbox_pending.state
           FROM inbox_branch.inbox_pending
          WHERE ((inbox_pending.flow_id = own.flow_id) AND (inbox_pending.seq = own.seq))), 'applied'::text) AS state,
    ( SELECT inbox_pending.reason
           FROM inbox_branch.inbox_pending
          WHERE ((inbox_pending.flow_id = own.flow_id) AND (inbox_pending.seq = own.seq))) AS reason,
    own.received_at,
    own.voided,
    own.committed_at
   FROM inbox_branch.inbox_log own;
ALTER TABLE inbox_branch.inbox_log ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_branch.inbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE VIEW inbox_branch.inbox_unapplied AS
 SELECT own."position",
    ( SELECT inbox_log.event_id
           FROM inbox_branch.inbox_log
          WHERE (inbox_log."position" = own."position")) AS event_id,
    own.flow_id,
    own.seq,
    ( SELECT inbox_log.body
           FROM inbox_branch.inbox_log
          WHERE (inbox_log."position" = own."position")) AS body,
    own.state
   FROM inbox_branch.inbox_pending own;
CREATE TABLE inbox_branch.kind_change (
    at bigint NOT NULL
);
CREATE TABLE inbox_branch.known_source (
    source text NOT NULL COLLATE pg_catalog."C",
    identity text NOT NULL
);
CREATE VIEW inbox_branch.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox_branch.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox_branch.inbox_pending) left_over;
CREATE TABLE inbox_branch.lost_subscription (
    id bigint NOT NULL,
    "position" bigint NOT NULL,
    existed_at bigint NOT NULL,
    noticed_at bigint NOT NULL,
    returned_as bigint,
    returned_at bigint,
    awaited_name text
);
CREATE TABLE inbox_branch.named_source (
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_branch.own_name (
    one integer NOT NULL,
    name text NOT NULL,
    CONSTRAINT own_name_is_one_row CHECK ((one = 1))
);
CREATE TABLE inbox_branch.parked (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text,
    reason text NOT NULL,
    since bigint NOT NULL,
    tries bigint NOT NULL,
    retry_at bigint NOT NULL
);
CREATE TABLE inbox_branch.projection (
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
CREATE TABLE inbox_branch.projection_data (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    data text
);
CREATE TABLE inbox_branch.purged_queue (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    named_at bigint,
    subscription_name text
);
CREATE TABLE inbox_branch.replica_kinds (
    subscription text NOT NULL COLLATE pg_catalog."C",
    replica text NOT NULL COLLATE pg_catalog."C",
    kinds text NOT NULL,
    seen_at bigint NOT NULL,
    has_stopped boolean DEFAULT false NOT NULL
);
CREATE TABLE inbox_branch.restored_type (
    type text NOT NULL COLLATE pg_catalog."C",
    incarnation text NOT NULL COLLATE pg_catalog."C",
    "position" bigint NOT NULL,
    at bigint NOT NULL
);
CREATE TABLE inbox_branch.schema_support (
    schema integer NOT NULL,
    supported smallint NOT NULL,
    CONSTRAINT schema_supported_is_a_flag CHECK ((supported = ANY (ARRAY[0, 1])))
);
CREATE TABLE inbox_branch.source (
    one integer NOT NULL,
    source text,
    epoch bigint,
    "position" bigint,
    event_id text COLLATE pg_catalog."C",
    name text,
    CONSTRAINT source_is_in_the_first_row CHECK (((one = 1) OR (source IS NULL))),
    CONSTRAINT source_mark_is_whole_or_none CHECK ((((epoch IS NULL) = ("position" IS NULL)) AND ((epoch IS NULL) = (event_id IS NULL))))
);
CREATE TABLE inbox_branch.stall (
    "position" bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text COLLATE pg_catalog."C",
    reason text,
    since text NOT NULL,
    schema integer,
    CONSTRAINT stall_by_an_event_has_a_reason CHECK (((event_id IS NULL) = (reason IS NULL)))
);
CREATE SEQUENCE inbox_branch.stall_high_water_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE inbox_branch.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_branch.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE inbox_branch.subscription_acknowledged (
    subscription bigint NOT NULL,
    last_seq bigint NOT NULL,
    first_seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    is_replayed smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox_branch.subscription_bound (
    subscription bigint NOT NULL,
    version bigint NOT NULL,
    "position" bigint NOT NULL,
    held_until bigint
);
CREATE TABLE inbox_branch.subscription_cursor (
    subscription bigint NOT NULL,
    seq bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_branch.subscription_event (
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
CREATE TABLE inbox_branch.subscription_feed (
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
CREATE VIEW inbox_branch.subscription_head AS
 SELECT own.subscription,
    own.flow_id,
    own.seq,
    own."position",
    own.ready,
    own.retry_at,
    own.xmax AS taker,
    ((own.xmax <> '0'::xid) AND (own.xmax <> own.xmin)) AS is_taken,
    own.ctid AS address
   FROM inbox_branch.subscription_event own
  WHERE (( SELECT subscription_event.seq
           FROM inbox_branch.subscription_event
          WHERE ((subscription_event.subscription = own.subscription) AND (subscription_event.flow_id = own.flow_id) AND (subscription_event.seq < own.seq) AND (subscription_event.seq > COALESCE(( SELECT subscription_cursor.seq
                   FROM inbox_branch.subscription_cursor
                  WHERE ((subscription_cursor.subscription = own.subscription) AND (subscription_cursor.flow_id = own.flow_id))
                  ORDER BY subscription_cursor.seq DESC
                 LIMIT 1), (0)::bigint)))
          ORDER BY subscription_event.seq
         LIMIT 1) IS NULL);
CREATE TABLE inbox_branch.subscription_kind (
    subscription bigint NOT NULL,
    after_position bigint NOT NULL,
    last_position bigint NOT NULL,
    is_absence smallint NOT NULL,
    kind text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE inbox_branch.subscription_miss (
    subscription bigint NOT NULL,
    last_seq bigint NOT NULL,
    first_seq bigint NOT NULL,
    at bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    cause text NOT NULL COLLATE pg_catalog."C",
    is_history smallint DEFAULT 0 NOT NULL
);
CREATE TABLE inbox_branch.subscription_replay (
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
CREATE TABLE inbox_branch.subscription_topic (
    subscription bigint NOT NULL,
    topic text NOT NULL COLLATE pg_catalog."C",
    cluster_id text NOT NULL,
    topic_id text NOT NULL,
    partitions integer NOT NULL,
    used_partitions integer NOT NULL,
    CONSTRAINT used_partitions_exist CHECK (((used_partitions >= 1) AND (used_partitions <= partitions)))
);
CREATE TABLE inbox_branch.upstream (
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
CREATE TABLE outbox.acknowledged (
    "position" bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL
);
CREATE TABLE outbox.ahead (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    applied bigint NOT NULL,
    history text,
    history_seq bigint,
    CONSTRAINT ahead_is_something CHECK ((applied >= 1))
);
CREATE TABLE outbox.archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    committed_at bigint,
    accepted_at bigint
);
CREATE VIEW outbox.builtin_archived AS
 SELECT archive."position",
    archive.event_id,
    archive.flow_id,
    archive.seq,
    archive.body,
    NULL::text AS traceparent,
    (1)::smallint AS accepted,
    archive.committed_at,
    archive.accepted_at
   FROM outbox.archive;
CREATE TABLE outbox.typed_archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    committed_at bigint,
    accepted_at bigint,
    history text,
    body text NOT NULL
);
CREATE VIEW outbox.typed_archived AS
 SELECT typed_archive."position",
    typed_archive.event_id,
    typed_archive.flow_id,
    typed_archive.seq,
    typed_archive.body,
    NULL::text AS traceparent,
    (1)::smallint AS accepted,
    typed_archive.committed_at,
    typed_archive.accepted_at
   FROM outbox.typed_archive;
CREATE VIEW outbox.archived AS
 SELECT builtin_archived."position",
    builtin_archived.event_id,
    builtin_archived.flow_id,
    builtin_archived.seq,
    builtin_archived.body,
    builtin_archived.traceparent,
    builtin_archived.accepted,
    builtin_archived.committed_at,
    builtin_archived.accepted_at
   FROM outbox.builtin_archived
UNION ALL
 SELECT typed_archived."position",
    typed_archived.event_id,
    typed_archived.flow_id,
    typed_archived.seq,
    typed_archived.body,
    typed_archived.traceparent,
    typed_archived.accepted,
    typed_archived.committed_at,
    typed_archived.accepted_at
   FROM outbox.typed_archived;
CREATE TABLE outbox.audit (
    "position" bigint NOT NULL,
    entry text NOT NULL,
    digest text NOT NULL
);
CREATE TABLE outbox.consumer_pairing (
    consumer text NOT NULL COLLATE pg_catalog."C",
    address text NOT NULL,
    status text NOT NULL,
    silence_ms bigint NOT NULL,
    seen_at bigint NOT NULL,
    CONSTRAINT consumer_pairing_status_is_known CHECK ((status = ANY (ARRAY['paired'::text, 'waiting'::text, 'refused'::text, 'displaced'::text])))
);
CREATE TABLE outbox.consumer_position (
    one integer NOT NULL,
    "position" text NOT NULL,
    all_told smallint DEFAULT 1 NOT NULL,
    refill_after text COLLATE pg_catalog."C",
    typed_events smallint DEFAULT 0 NOT NULL,
    refill_seq bigint,
    deletion smallint DEFAULT 0 NOT NULL,
    bookmark text DEFAULT 'none'::text NOT NULL,
    CONSTRAINT consumer_position_all_told_is_a_flag CHECK ((all_told = ANY (ARRAY[0, 1]))),
    CONSTRAINT consumer_position_is_one_row CHECK ((one = 1)),
    CONSTRAINT consumer_position_typed_events_is_a_flag CHECK ((typed_events = ANY (ARRAY[0, 1])))
);
CREATE TABLE outbox.deletion (
    one integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    events bigint DEFAULT 0 NOT NULL,
    started_at_base bigint DEFAULT 0 NOT NULL,
    CONSTRAINT deletion_is_one_row CHECK ((one = 1))
);
CREATE TABLE outbox.dispatch_lease (
    claim text NOT NULL COLLATE pg_catalog."C",
    event_ids text[] NOT NULL,
    flow_ids text[] NOT NULL,
    seqs bigint[] NOT NULL,
    deferred bigint[] NOT NULL
);
CREATE TABLE outbox.dispatch_state (
    version bigint NOT NULL,
    written_by xid,
    holds_typed boolean DEFAULT false NOT NULL,
    cursor text DEFAULT ''::text NOT NULL,
    leases text[] DEFAULT '{}'::text[] NOT NULL,
    ordinary_due bigint,
    failing_due bigint,
    alone_due bigint,
    asked_at bigint DEFAULT 0 NOT NULL,
    failure text
);
CREATE TABLE outbox.dispatch_turn (
    ready_at bigint NOT NULL,
    version bigint NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    lost_relays integer DEFAULT 0 NOT NULL,
    in_flight integer DEFAULT 0 NOT NULL,
    sent_through bigint DEFAULT 0 NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    queue text DEFAULT 'ordinary'::text NOT NULL
);
CREATE TABLE outbox.dispatch_wakeup (
    "position" bigint NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
);
ALTER TABLE outbox.dispatch_wakeup ALTER COLUMN "position" ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME outbox.dispatch_wakeup_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE outbox.diverged (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    since bigint NOT NULL
);
CREATE TABLE outbox.epoch (
    number bigint NOT NULL,
    incarnation text NOT NULL,
    opened_at bigint NOT NULL,
    actor text,
    reason text,
    restored_at bigint,
    restored text,
    stamp text,
    home text,
    CONSTRAINT epoch_restored_has_a_time CHECK (((restored_at IS NULL) = (restored IS NULL)))
);
CREATE TABLE outbox.erasure (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    since bigint NOT NULL,
    erased_at bigint,
    actor text,
    reason text,
    audited smallint DEFAULT 0 NOT NULL
);
CREATE TABLE outbox.feed (
    one integer NOT NULL,
    cursor_key text NOT NULL,
    CONSTRAINT feed_is_one_row CHECK ((one = 1))
);
CREATE TABLE outbox.feed_epoch (
    epoch bigint NOT NULL,
    start bigint NOT NULL
);
CREATE TABLE outbox.feed_run (
    first_number bigint NOT NULL,
    first_position bigint NOT NULL,
    length bigint NOT NULL,
    token text NOT NULL,
    open_spans text NOT NULL,
    CONSTRAINT feed_run_has_an_event CHECK ((length >= 1))
);
CREATE TABLE outbox.flow_applied (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    applied bigint NOT NULL,
    applied_at bigint
)
WITH (fillfactor='80');
CREATE TABLE outbox.flow_base (
    seq bigint NOT NULL,
    "position" bigint NOT NULL,
    number bigint NOT NULL,
    is_applied boolean DEFAULT false NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    history text
);
CREATE TABLE outbox.flow_state (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    state text NOT NULL,
    amount bigint NOT NULL,
    history text,
    type text COLLATE pg_catalog."C",
    due_at bigint,
    CONSTRAINT flow_has_a_step CHECK ((seq >= 1))
)
WITH (fillfactor='80');
CREATE VIEW outbox.flow AS
 SELECT own.flow_id,
    own.seq,
    own.state,
    own.amount,
    own.history,
    GREATEST((0)::bigint, ( SELECT flow_applied.applied
           FROM outbox.flow_applied
          WHERE (flow_applied.flow_id = own.flow_id)), ( SELECT flow_base.seq
           FROM outbox.flow_base
          WHERE ((flow_base.flow_id = own.flow_id) AND flow_base.is_applied))) AS applied,
    ( SELECT flow_applied.applied_at
           FROM outbox.flow_applied
          WHERE (flow_applied.flow_id = own.flow_id)) AS applied_at,
    own.type,
    own.due_at
   FROM outbox.flow_state own;
CREATE TABLE outbox.flow_type (
    type text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL,
    definition text NOT NULL,
    rules jsonb GENERATED ALWAYS AS (outbox.append_rules(definition)) STORED,
    untimed_digest text GENERATED ALWAYS AS (('sha256:'::text || encode(sha256(decode(replace(outbox.append_untimed(definition), '\'::text, '\\'::text), 'escape'::text)), 'hex'::text))) STORED
);
CREATE TABLE outbox.flow_type_event (
    kind text NOT NULL COLLATE pg_catalog."C",
    type text NOT NULL COLLATE pg_catalog."C"
);
ALTER TABLE ONLY outbox.flow_type_event REPLICA IDENTITY FULL;
CREATE TABLE outbox.identity (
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
    CONSTRAINT identity_is_whole_is_a_flag CHECK ((is_whole = ANY (ARRAY[0, 1])))
);
CREATE TABLE outbox.late_mark (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE outbox.outbox_acceptance (
    last_position bigint NOT NULL,
    first_position bigint NOT NULL,
    accepted_at bigint NOT NULL
);
CREATE TABLE outbox.outbox_log (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    traceparent text,
    committed_at bigint,
    accepted_at bigint,
    history text,
    CONSTRAINT outbox_seq_counts_from_one CHECK ((seq >= 1))
);
CREATE TABLE outbox.outbox_pending (
    "position" bigint NOT NULL,
    seq bigint NOT NULL,
    transaction xid8 DEFAULT pg_current_xact_id() NOT NULL,
    is_resent boolean DEFAULT false NOT NULL,
    flow_id text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE outbox.outbox_unqueued (
    one integer NOT NULL,
    after_position bigint NOT NULL,
    is_closed boolean DEFAULT false NOT NULL,
    writers_below xid8,
    CONSTRAINT outbox_unqueued_is_one_row CHECK ((one = 1))
);
CREATE VIEW outbox.outbox AS
 SELECT own."position",
    own.event_id,
    own.flow_id,
    own.seq,
    own.body,
    own.traceparent,
    (
        CASE
            WHEN (own."position" > ( SELECT outbox_unqueued.after_position
               FROM outbox.outbox_unqueued
              WHERE (outbox_unqueued.one = 1))) THEN 0
            ELSE COALESCE(( SELECT 0
               FROM outbox.outbox_pending
              WHERE (outbox_pending."position" = own."position")), 1)
        END)::smallint AS accepted,
    own.committed_at,
        CASE
            WHEN (( SELECT 0
               FROM outbox.outbox_pending
              WHERE (outbox_pending."position" = own."position")) IS NULL) THEN COALESCE(own.accepted_at, ( SELECT
                    CASE
                        WHEN (outbox_acceptance.first_position <= own."position") THEN outbox_acceptance.accepted_at
                        ELSE NULL::bigint
                    END AS "case"
               FROM outbox.outbox_acceptance
              WHERE (outbox_acceptance.last_position >= own."position")
              ORDER BY outbox_acceptance.last_position
             LIMIT 1))
            ELSE NULL::bigint
        END AS accepted_at,
    own.history,
    NULL::bigint AS ready_at,
    NULL::text AS claim,
    NULL::integer AS attempts,
    NULL::integer AS failures,
    NULL::integer AS lost_relays,
    NULL::text AS queue
   FROM outbox.outbox_log own;
ALTER TABLE outbox.outbox_log ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME outbox.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE VIEW outbox.outbox_unaccepted AS
 SELECT own."position",
    ( SELECT outbox_log.event_id
           FROM outbox.outbox_log
          WHERE (outbox_log."position" = own."position")) AS event_id,
    own.flow_id,
    own.seq,
    ( SELECT outbox_log.body
           FROM outbox.outbox_log
          WHERE (outbox_log."position" = own."position")) AS body,
    ( SELECT outbox_log.traceparent
           FROM outbox.outbox_log
          WHERE (outbox_log."position" = own."position")) AS traceparent,
    (0)::smallint AS accepted,
    ( SELECT outbox_log.committed_at
           FROM outbox.outbox_log
          WHERE (outbox_log."position" = own."position")) AS committed_at,
    NULL::bigint AS accepted_at
   FROM ( SELECT outbox_pending."position",
            outbox_pending.flow_id,
            outbox_pending.seq,
            true AS is_queued
           FROM outbox.outbox_pending
        UNION ALL
         SELECT outbox_log."position",
            outbox_log.flow_id,
            outbox_log.seq,
            false
           FROM outbox.outbox_log) own
  WHERE (own.is_queued OR (( SELECT true
           FROM outbox.outbox_unqueued
          WHERE (outbox_unqueued.one = 1)) AND (own."position" > ( SELECT outbox_unqueued.after_position
           FROM outbox.outbox_unqueued
          WHERE (outbox_unqueued.one = 1))) AND (( SELECT false
           FROM outbox.outbox_pending
          WHERE (outbox_pending."position" = own."position")) IS NOT FALSE)));
CREATE TABLE outbox.own_name (
    one integer NOT NULL,
    name text NOT NULL,
    CONSTRAINT own_name_is_one_row CHECK ((one = 1))
);
CREATE TABLE outbox.quarantine (
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    reason text NOT NULL,
    since text NOT NULL,
    last_at text,
    refusals bigint DEFAULT 1 NOT NULL,
    holds smallint DEFAULT 1 NOT NULL,
    CONSTRAINT quarantine_holds_is_a_flag CHECK ((holds = ANY (ARRAY[0, 1])))
);
CREATE TABLE outbox.reader (
    name text NOT NULL COLLATE pg_catalog."C",
    consumer text NOT NULL,
    types text NOT NULL,
    url text,
    start bigint NOT NULL,
    fetched bigint NOT NULL,
    proven bigint NOT NULL,
    stalled_flows bigint NOT NULL,
    created_at bigint NOT NULL,
    seen_at bigint NOT NULL,
    restored_at bigint,
    ahead smallint DEFAULT 0 NOT NULL,
    past_types text,
    is_narrowed smallint DEFAULT 0 NOT NULL,
    instance text,
    instance_since bigint,
    bookmark text DEFAULT 'none'::text NOT NULL,
    held_since bigint DEFAULT 0 NOT NULL
)
WITH (fillfactor='50');
CREATE TABLE outbox.reader_decision (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    reader text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    act text NOT NULL COLLATE pg_catalog."C",
    digest text NOT NULL,
    actor text NOT NULL,
    reason text NOT NULL
);
CREATE TABLE outbox.reader_flow (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    reader text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    accepted bigint NOT NULL,
    applied bigint NOT NULL,
    cause text NOT NULL,
    reason text NOT NULL,
    event_id text,
    detail text,
    since bigint NOT NULL
);
CREATE TABLE outbox.redelivery (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    actor text NOT NULL,
    reason text NOT NULL,
    at text NOT NULL,
    act text DEFAULT 'redeliver'::text NOT NULL
);
ALTER TABLE outbox.redelivery ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME outbox.redelivery_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE outbox.stall (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text COLLATE pg_catalog."C",
    reason text,
    since text NOT NULL,
    lost smallint DEFAULT 0 NOT NULL,
    CONSTRAINT stall_lost_is_a_flag CHECK ((lost = ANY (ARRAY[0, 1]))),
    CONSTRAINT stall_reason_is_of_the_blocked CHECK (((event_id IS NULL) = (reason IS NULL))),
    CONSTRAINT stall_seq_counts_from_one CHECK ((seq >= 1))
);
CREATE TABLE outbox.unhandled (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    subscription text NOT NULL,
    cause text NOT NULL,
    since text NOT NULL COLLATE pg_catalog."C",
    reason text
);
CREATE VIEW outbox.unsent AS
 SELECT outbox_unaccepted."position",
    outbox_unaccepted.event_id,
    outbox_unaccepted.flow_id,
    outbox_unaccepted.seq,
    outbox_unaccepted.body,
    outbox_unaccepted.traceparent,
    outbox_unaccepted.accepted,
    outbox_unaccepted.committed_at,
    outbox_unaccepted.accepted_at
   FROM outbox.outbox_unaccepted
  WHERE (NOT (outbox_unaccepted."position" IN ( SELECT acknowledged."position"
           FROM outbox.acknowledged)));
CREATE TABLE outbox.voided (
    digest text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    actor text NOT NULL,
    reason text NOT NULL,
    known smallint DEFAULT 1 NOT NULL
);
INSERT INTO inbox.act VALUES (1, 1764842711227, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'mirror', 9206856360886, NULL, 0);
INSERT INTO inbox.act VALUES (2, 1764842712347, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'report', 138355574310787, NULL, 0);
INSERT INTO inbox.act VALUES (3, 1764842713604, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'totals', 210425062419604, NULL, 0);
INSERT INTO inbox.act VALUES (4, 1764842741365, 'pause', NULL, NULL, 'anna', 'unfinished rebuild: new column', NULL, NULL, NULL, 'report', 138355574310787, NULL, 0);
INSERT INTO inbox.act VALUES (5, 1764842770661, 'pause', NULL, NULL, 'anna', 'unfinished rebuild: new column', NULL, NULL, NULL, 'totals', 210425062419604, NULL, 0);
INSERT INTO inbox.audit VALUES (1, '{"at":"2025-12-01T10:00:44.382998612Z","act":"create","subject":"subscription events","actor":"","reason":""}', '13a91a324ee203bb38e0dffcd9a1643a079c59dd2ef8a4aa98bb891557dcb0f8');
INSERT INTO inbox.audit VALUES (2, '{"at":"2025-12-01T10:00:58.636366365Z","act":"remember_topic","subject":"subscription events, topic branch.loan with ID uTCn_2WZSHuqyuQ9zffnaQ and 4 partitions in cluster cmVsZWFzZS0wLjUtZGF0YQ","actor":"","reason":""}', 'e0fac49e7cd5e7ad7cc1efc7f3e9a9721f0e57bbd804d85590cd647d35e457cf');
INSERT INTO inbox.audit VALUES (3, '{"at":"2025-12-04T10:03:02.054959150Z","act":"create","subject":"subscription stock","actor":"","reason":""}', '4103b9d1b2fa666ddbc07ffc35af81f0df884a4c18857a2131fad32d3d5c6a24');
INSERT INTO inbox.audit VALUES (4, '{"at":"2025-12-04T10:03:06.882794160Z","act":"create","subject":"subscription mail","actor":"","reason":""}', '76c0cdef4e42cefe154a40c5f2ff043a88d92972df443a6d6cdb49405b9e5061');
INSERT INTO inbox.audit VALUES (5, '{"at":"2025-12-04T10:03:14.238905695Z","act":"create","subject":"subscription report","actor":"","reason":""}', '0c9c74412e49ffdf11e51b458ef5d93cf27fc56543cce1074146ea93fd06f10f');
INSERT INTO inbox.audit VALUES (6, '{"at":"2025-12-04T10:03:17.922897349Z","act":"create","subject":"subscription mirror","actor":"","reason":""}', 'c6c8562c197ecf81ca301c67cdabd95bd9bffdd62b804ebea8c60750d657a9c0');
INSERT INTO inbox.audit VALUES (7, '{"at":"2025-12-04T10:03:21.196991269Z","act":"create","subject":"subscription tagged","actor":"","reason":""}', '9949fbe093e2f81e7d5c0ba930e4d0a3936af4d54effb193f67f16e846530ce8');
INSERT INTO inbox.audit VALUES (8, '{"at":"2025-12-04T10:03:24.770764163Z","act":"create","subject":"subscription totals","actor":"","reason":""}', 'ee5c07b8668b3a54483deb5b0299653651c68fdaea35816d53b1a9341893ec4b');
INSERT INTO inbox.audit VALUES (9, '{"at":"2025-12-04T10:03:32.624976437Z","act":"acknowledge_missed","subject":"subscription mail, 1 missed events","actor":"anna","reason":"ticket 42"}', '675110cb6a77a5b1bf07b94412d0dfa7e45c8bc78552736596f1eee44fd122de');
INSERT INTO inbox.audit VALUES (10, '{"at":"2025-12-04T10:03:35.143588121Z","act":"change_kinds","subject":"subscription stock","actor":"","reason":""}', '996c224e564957fdafbed9a2554b7826513d649dd12e8292426d87841c1876f2');
INSERT INTO inbox.audit VALUES (11, '{"at":"2025-12-04T10:03:54.506361443Z","act":"remember_topic","subject":"subscription tagged, topic tagged with ID xvqL44eKQqqXAx2Nl8G_ug and 4 partitions in cluster cmVsZWFzZS0wLjUtZGF0YQ","actor":"","reason":""}', '3fe848e66de32531c13c24d7b8170f94f2b477bbe694773fa5b48f18c9001b7e');
INSERT INTO inbox.audit VALUES (12, '{"at":"2025-12-04T10:04:10.366750147Z","act":"change_kinds","subject":"subscription stock","actor":"","reason":""}', 'bbbe995d528611115f4f1549cde5092f8a3ae7f68dd0f8e4f24cc1fe46cc83f8');
INSERT INTO inbox.audit VALUES (13, '{"at":"2025-12-04T10:05:09.488804924Z","act":"replay","subject":"subscription mirror, 1 events of loan.* in flow loan:held from seq 1 up to seq 1, resent","actor":"anna","reason":"ticket 42"}', 'b0f9b9c1f8bc54357912d04eaa11658ef04559b60d0fa20476d1003d99991459');
INSERT INTO inbox.audit VALUES (14, '{"at":"2025-12-04T10:05:11.227123110Z","act":"pause","subject":"subscription mirror","actor":"anna","reason":"ticket 42"}', '417ff8f33054cceb20e1bae90070e9e28c88cfd94ea355314757dd64e7219229');
INSERT INTO inbox.audit VALUES (15, '{"at":"2025-12-04T10:05:12.347211293Z","act":"pause","subject":"subscription report","actor":"anna","reason":"ticket 42"}', '40a0663631352a84a9e4eafa0725ca5939c29971d42a6e8909ebfaf4b2afe266');
INSERT INTO inbox.audit VALUES (16, '{"at":"2025-12-04T10:05:13.604619634Z","act":"pause","subject":"subscription totals","actor":"anna","reason":"ticket 42"}', '4f564e58125332c71c4b254044eff47c0feaa16925e90dd2a1cd5368aa8a40fa');
INSERT INTO inbox.audit VALUES (17, '{"at":"2025-12-04T10:05:15.515688654Z","act":"replay","subject":"subscription mirror, 1 events of loan.* in flow loan:held from seq 2 up to seq 2, resent","actor":"anna","reason":"ticket 42"}', 'ef2797d2e6ceefaf46f7272a852ccfd9091a1d9b4c96eba45f8ecb0b32c6d058');
INSERT INTO inbox.audit VALUES (18, '{"at":"2025-12-04T10:05:41.365377998Z","act":"pause","subject":"subscription report","actor":"anna","reason":"unfinished rebuild: new column"}', 'eddf3e3f71390fd3df11e30f8414536388e59bd0c5e1de805ff9e35cd7f703ae');
INSERT INTO inbox.audit VALUES (19, '{"at":"2025-12-04T10:05:43.467066019Z","act":"replay","subject":"subscription report, 9 events of loan.*","actor":"anna","reason":"new column"}', 'dbd17e31d16fd51952d1a38eb26ca6bc7f6c583b3d585ccc085c7ce65dc39d6b');
INSERT INTO inbox.audit VALUES (20, '{"at":"2025-12-04T10:06:10.661883461Z","act":"pause","subject":"subscription totals","actor":"anna","reason":"unfinished rebuild: new column"}', 'a3a6468abc6fc6aef078dfef2541ba1120b09101a5efc2818ad4a31a8a6438f4');
INSERT INTO inbox.audit VALUES (21, '{"at":"2025-12-04T10:06:14.122785737Z","act":"replay","subject":"subscription totals, 9 events of loan.*","actor":"anna","reason":"new column"}', '1b84cc0dfe87ad5482f084c3505aadb28e1dc069a6368fc86d44b9bd8aa529f7');
INSERT INTO inbox.deletion VALUES (1, 0, 0, 0);
INSERT INTO inbox.identity VALUES (1, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', '7728829894855122097-16384', 1229868867, 25, 1, NULL, '2025-12-01T10:00:41.287169423Z', 25, '0.5', 'a Kafka subscription with headers or tombstones');
INSERT INTO inbox.kind_change VALUES (1764583244700);
INSERT INTO inbox.kind_change VALUES (1764842583742);
INSERT INTO inbox.kind_change VALUES (1764842589404);
INSERT INTO inbox.kind_change VALUES (1764842596057);
INSERT INTO inbox.kind_change VALUES (1764842598639);
INSERT INTO inbox.kind_change VALUES (1764842602549);
INSERT INTO inbox.kind_change VALUES (1764842606680);
INSERT INTO inbox.kind_change VALUES (1764842615968);
INSERT INTO inbox.kind_change VALUES (1764842650543);
INSERT INTO inbox.known_source VALUES ('branch', 'fa753b88-4727-4f68-b0a3-6dee787d01ad');
INSERT INTO inbox.named_source VALUES ('branch');
INSERT INTO inbox.own_name VALUES (1, 'branch');
INSERT INTO inbox.replica_kinds VALUES ('events', 'da196004-cdc5-42e6-b7eb-4afa8e5bac36', 'loan.*', 1764842785595, true);
INSERT INTO inbox.schema_support VALUES (1, 1);
INSERT INTO inbox.source VALUES (1, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (42, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (68, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (124, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (126, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (129, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (130, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (131, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (132, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (133, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (134, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (135, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (136, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (137, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (139, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (140, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (142, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (158, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (185, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (244, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.subscription VALUES ('totals', 210425062419604, '{"kinds":["loan.*"],"from":"now"}', 0, '{"fa753b88-4727-4f68-b0a3-6dee787d01ad":2,"1914a41c-61ce-4ae7-9c32-2b45ae46894f":0}', 1764842713594, 'unfinished rebuild: new column', NULL, NULL, NULL, NULL, 1764842604704, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('stock', 231947770096517, '{"kinds":["loan.opened","loan.noted"],"from":"beginning","webhook":{"url":"http://127.0.0.1:22099/stock","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 0, '{}', NULL, NULL, NULL, NULL, NULL, '2025-12-04 10:06:27.960375+00', 1764842582012, NULL, NULL, '113e7de7-db4b-442e-8309-850a9834de1c', NULL, 0, NULL);
INSERT INTO inbox.subscription VALUES ('mail', 187880183483970, '{"kinds":["loan.*"],"from":"beginning","webhook":{"url":"http://127.0.0.1:22099/mail","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 0, '{}', NULL, NULL, NULL, NULL, NULL, '2025-12-04 10:06:29.264533+00', 1764842586869, NULL, NULL, '113e7de7-db4b-442e-8309-850a9834de1c', NULL, 0, NULL);
INSERT INTO inbox.subscription VALUES ('mirror', 9206856360886, '{"kinds":["loan.*"],"from":"now","webhook":{"url":"http://127.0.0.1:22099/mirror","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 0, '{"fa753b88-4727-4f68-b0a3-6dee787d01ad":2,"1914a41c-61ce-4ae7-9c32-2b45ae46894f":0}', 1764842711200, 'ticket 42', NULL, NULL, NULL, '2025-12-04 10:06:30.208683+00', 1764842597887, NULL, NULL, '113e7de7-db4b-442e-8309-850a9834de1c', 1764842711200, 0, NULL);
INSERT INTO inbox.subscription VALUES ('events', 168863063711987, '{"kinds":["loan.*"],"from":"beginning","webhook":{"url":"https://kafka.invalid/branch.%7Btype%7D","secrets":["whsec_kafka+++kafka+++kafka+++kafka+++"],"concurrency":1,"timeout_ms":5000,"temporary":false}}', 1, '{}', NULL, NULL, 1764842702102, 'no Kafka broker responded at 127.0.0.1:22500; check the address, that one is running there, and security.protocol', NULL, '2025-12-04 10:06:29.628181+00', 1764583244378, NULL, NULL, '113e7de7-db4b-442e-8309-850a9834de1c', NULL, 0, '2025-12-04 10:01:42.925587+00');
INSERT INTO inbox.subscription VALUES ('report', 138355574310787, '{"kinds":["loan.*"],"from":"now","webhook":{"url":"http://127.0.0.1:22099/report","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 0, '{"fa753b88-4727-4f68-b0a3-6dee787d01ad":2,"1914a41c-61ce-4ae7-9c32-2b45ae46894f":0}', 1764842712343, 'unfinished rebuild: new column', NULL, NULL, NULL, '2025-12-04 10:06:29.437222+00', 1764842594205, NULL, NULL, '113e7de7-db4b-442e-8309-850a9834de1c', 1764842712343, 0, NULL);
INSERT INTO inbox.subscription VALUES ('tagged', 55665333072632, '{"kinds":["loan.*","loan.@erased"],"from":"now","webhook":{"url":"https://kafka.invalid/tagged","secrets":["whsec_kafka+++kafka+++kafka+++kafka+++"],"concurrency":1,"timeout_ms":5000,"temporary":false},"kafka":{"topic":"tagged","timeout_ms":5000,"headers":{"eventType":"{kind}"},"tombstones":true}}', 0, '{"fa753b88-4727-4f68-b0a3-6dee787d01ad":2,"1914a41c-61ce-4ae7-9c32-2b45ae46894f":0}', NULL, NULL, 1764842702135, 'no Kafka broker responded at 127.0.0.1:22500; check the address, that one is running there, and security.protocol', NULL, '2025-12-04 10:06:29.766598+00', 1764842601155, NULL, NULL, '113e7de7-db4b-442e-8309-850a9834de1c', NULL, 0, NULL);
INSERT INTO inbox.subscription_bound VALUES (210425062419604, 1, 1, NULL);
INSERT INTO inbox.subscription_feed VALUES (168863063711987, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:42b8971c8ff339827516a32d08653b121fbf8c2c68c60a9bf09cbecef35754dd', 0, NULL, 'events', 1764583244700, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (187880183483970, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:227921e56be4be9bd52cb82a57b8d2583600876f2e3f88bcefdd68f04ce737e7', 0, NULL, 'mail', 1764842589404, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (138355574310787, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:599ffcc9a72bafed571c301347106a36698eea5fda13289244847d2cc4ee80df', 0, NULL, 'report', 1764842596057, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (9206856360886, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:d2b0908ee115ccb53dc2394d67cb77fe7a0be92d7c53abe2e12ba91b06d138eb', 0, NULL, 'mirror', 1764842598639, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (55665333072632, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:0c3ba6a25f2fc74c4931174eb993911ec961d93fee734a3349ebd5a22add3249', 0, NULL, 'tagged', 1764842602549, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (210425062419604, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:dbec9358538e4841771ff33fb0120d5e96726237108a7133f1e219acf496e407', 0, NULL, 'totals', 1764842606680, NULL, 0);
INSERT INTO inbox.subscription_feed VALUES (231947770096517, 0, '1914a41c-61ce-4ae7-9c32-2b45ae46894f', NULL, NULL, 'sha256:fcd4009536775d49c5dc0689d41fc2a0738bb494f2f365734447e1fc2d2a910f', 0, NULL, 'stock', 1764842583742, NULL, 0);
INSERT INTO inbox.subscription_kind VALUES (168863063711987, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox.subscription_kind VALUES (187880183483970, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox.subscription_kind VALUES (138355574310787, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox.subscription_kind VALUES (9206856360886, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox.subscription_kind VALUES (55665333072632, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox.subscription_kind VALUES (55665333072632, 0, 9223372036854775807, 0, 'loan.@erased');
INSERT INTO inbox.subscription_kind VALUES (210425062419604, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox.subscription_kind VALUES (231947770096517, 0, 9223372036854775807, 0, 'loan.noted');
INSERT INTO inbox.subscription_kind VALUES (231947770096517, 0, 9223372036854775807, 0, 'loan.opened');
INSERT INTO inbox.subscription_topic VALUES (168863063711987, 'branch.loan', 'cmVsZWFzZS0wLjUtZGF0YQ', 'uTCn_2WZSHuqyuQ9zffnaQ', 4, 4);
INSERT INTO inbox.subscription_topic VALUES (55665333072632, 'tagged', 'cmVsZWFzZS0wLjUtZGF0YQ', 'xvqL44eKQqqXAx2Nl8G_ug', 4, 4);
INSERT INTO inbox.upstream VALUES (1, NULL, '', 0, 0, '', 0, 0, NULL, NULL, NULL, '');
INSERT INTO inbox_branch.act VALUES (1, 1764842660680, 'skip', 'loan:first', NULL, 'anna', 'ticket 42', NULL, 2, NULL, 'mail', 187880183483970, NULL, 0);
INSERT INTO inbox_branch.act VALUES (2, 1764842661849, 'skip', 'loan:last', NULL, 'anna', 'ticket 42', NULL, 1, NULL, 'mail', 187880183483970, NULL, 0);
INSERT INTO inbox_branch.audit VALUES (1, '{"at":"2025-12-01T10:00:47.021074611Z","act":"register_flow_type","subject":"flow type loan sha256:1363d928aa015ccb64b240fa50c96edd51fb4b93ba92fbbeb9574548f79e80a7","actor":"","reason":""}', 'b29eb6e31d8ef415f0bdb8a29b8adb35b7a3d51d8bd2a9d90e4784e5af00eb9b');
INSERT INTO inbox_branch.audit VALUES (2, '{"at":"2025-12-01T10:00:47.070980521Z","act":"take_events","subject":"source f8297b1d-3fec-4316-81d9-1972d7430a58","actor":"","reason":""}', 'e5dc120a1efd8e92648a8d6cd2ad40fcb29102c9d9b6217a0204a05a5b4f1dcc');
INSERT INTO inbox_branch.audit VALUES (3, '{"at":"2025-12-04T10:04:20.747726098Z","act":"skip","subject":"subscription mail, seq 2 of flow loan:first","actor":"anna","reason":"ticket 42"}', '159b82c0a83da736af570880bfea9a69e2b8667056ce7302a7d66ba4fed4885f');
INSERT INTO inbox_branch.audit VALUES (4, '{"at":"2025-12-04T10:04:21.873600523Z","act":"skip","subject":"subscription mail, seq 1 of flow loan:last","actor":"anna","reason":"ticket 42"}', '44134d5994e5847fcfa56f2acabccd7f7bee13874cce151daeb9d674fb087b4f');
INSERT INTO inbox_branch.deletion VALUES (1, 1, 1, 0);
INSERT INTO inbox_branch.effect VALUES (2, 'based2', 'loan:based', 2, 'loan.noted', 0, 1764842431319, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (3, 'first1', 'loan:first', 1, 'loan.opened', 0, 1764842623440, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (4, 'first2', 'loan:first', 2, 'loan.noted', 0, 1764842630547, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (5, 'held1', 'loan:held', 1, 'loan.opened', 0, 1764842638514, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (6, 'held2', 'loan:held', 2, 'loan.noted', 0, 1764842643006, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (7, 'last1', 'loan:last', 1, 'loan.opened', 0, 1764842655949, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (8, 'last2', 'loan:last', 2, 'loan.noted', 0, 1764842697627, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (9, 'waiting1', 'loan:waiting', 1, 'loan.opened', 0, 1764842700306, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.effect VALUES (10, 'waiting2', 'loan:waiting', 2, 'loan.noted', 0, 1764842704148, NULL, NULL, 'open', NULL);
INSERT INTO inbox_branch.flow_type VALUES ('loan', 'sha256:1363d928aa015ccb64b240fa50c96edd51fb4b93ba92fbbeb9574548f79e80a7', '{"initial":"new","projection":"merge","states":{"closed":{"final":true},"lent":{"after":{"36500d":"expired"},"on":{"expired":"closed"}},"new":{"on":{"opened":"open"}},"offered":{"after":{"1h":"expired"},"on":{"expired":"closed","lent":"lent"}},"open":{"on":{"lent":"lent","noted":"open","offered":"offered"}}},"type":"loan"}');
INSERT INTO inbox_branch.flow_type_event VALUES ('loan.opened', 'loan');
INSERT INTO inbox_branch.flow_type_event VALUES ('loan.noted', 'loan');
INSERT INTO inbox_branch.identity VALUES (1, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', '7728829894855122097-16384', 1229868867, 25, 1, NULL, '2025-12-01T10:00:43.051279895Z', 25, '0.5', 'a resend, or a replay by skip, seq or time');
INSERT INTO inbox_branch.inbox_log VALUES (2, 'based2', 'loan:based', 2, '{"event_id":"based2","flow_id":"loan:based","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842431319, 0, 1764842430673);
INSERT INTO inbox_branch.inbox_log VALUES (3, 'first1', 'loan:first', 1, '{"event_id":"first1","flow_id":"loan:first","kind":"loan.opened","payload":{"fee":12.5,"title":"Müller 订单"},"schema":1,"seq":1}', NULL, 1764842623440, 0, 1764842622565);
INSERT INTO inbox_branch.inbox_log VALUES (4, 'first2', 'loan:first', 2, '{"event_id":"first2","flow_id":"loan:first","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842630547, 0, 1764842630208);
INSERT INTO inbox_branch.inbox_log VALUES (5, 'held1', 'loan:held', 1, '{"event_id":"held1","flow_id":"loan:held","kind":"loan.opened","payload":{},"schema":1,"seq":1}', NULL, 1764842638514, 0, 1764842637660);
INSERT INTO inbox_branch.inbox_log VALUES (6, 'held2', 'loan:held', 2, '{"event_id":"held2","flow_id":"loan:held","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842643006, 0, 1764842642741);
INSERT INTO inbox_branch.inbox_log VALUES (7, 'last1', 'loan:last', 1, '{"event_id":"last1","flow_id":"loan:last","kind":"loan.opened","payload":{},"schema":1,"seq":1}', NULL, 1764842655949, 0, 1764842655206);
INSERT INTO inbox_branch.inbox_log VALUES (8, 'last2', 'loan:last', 2, '{"event_id":"last2","flow_id":"loan:last","kind":"loan.noted","payload":{"page":7},"schema":1,"seq":2}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1764842697627, 0, 1764842697525);
INSERT INTO inbox_branch.inbox_log VALUES (9, 'waiting1', 'loan:waiting', 1, '{"event_id":"waiting1","flow_id":"loan:waiting","kind":"loan.opened","payload":{"fee":12.5,"title":"Müller 订单"},"schema":1,"seq":1}', NULL, 1764842700306, 0, 1764842700206);
INSERT INTO inbox_branch.inbox_log VALUES (10, 'waiting2', 'loan:waiting', 2, '{"event_id":"waiting2","flow_id":"loan:waiting","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842704148, 0, 1764842703632);
INSERT INTO inbox_branch.kind_change VALUES (1764583244902);
INSERT INTO inbox_branch.kind_change VALUES (1764842585435);
INSERT INTO inbox_branch.kind_change VALUES (1764842590346);
INSERT INTO inbox_branch.kind_change VALUES (1764842596653);
INSERT INTO inbox_branch.kind_change VALUES (1764842599546);
INSERT INTO inbox_branch.kind_change VALUES (1764842603432);
INSERT INTO inbox_branch.kind_change VALUES (1764842607755);
INSERT INTO inbox_branch.kind_change VALUES (1764842616569);
INSERT INTO inbox_branch.kind_change VALUES (1764842651246);
INSERT INTO inbox_branch.own_name VALUES (1, 'branch');
INSERT INTO inbox_branch.projection VALUES ('loan:based', 2, 'open', 0, 0, 'sha256:af25a96d9811d09b48616745e89cbefc289abc46b3ecd7c6d92caff0fa324daf', 'loan', 1, 1, 'open', 'sha256:073b656ffd0cce5e66a82b5f6e16180e71d7aacdfb35a013d371e37d62abde16', 1764583247444);
INSERT INTO inbox_branch.projection VALUES ('loan:first', 2, 'open', 0, 0, 'sha256:4de00197716cfb68fd70696857e5da017db666bf9e0fb42a45edc35da9ee2ebd', 'loan', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.projection VALUES ('loan:held', 2, 'open', 0, 0, 'sha256:70d192a14bada7282c19c352441fca04b462b70f5de4958424d9bb5ee83ea95c', 'loan', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.projection VALUES ('loan:last', 2, 'open', 0, 0, 'sha256:c26e548816438dbe4d3476a2d14ce2a84e6f15e770b1abc1924d7c25fee7ecd7', 'loan', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.projection VALUES ('loan:waiting', 2, 'open', 0, 0, 'sha256:1f7527c1fa5f0bd139ab8bbb2b2dabc53f27db0ce64b81a3607a0711a04bc67a', 'loan', NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.projection_data VALUES ('loan:based', '{}');
INSERT INTO inbox_branch.projection_data VALUES ('loan:first', '{"fee":12.5,"title":"Müller 订单"}');
INSERT INTO inbox_branch.projection_data VALUES ('loan:held', '{}');
INSERT INTO inbox_branch.projection_data VALUES ('loan:last', '{"page":7}');
INSERT INTO inbox_branch.projection_data VALUES ('loan:waiting', '{"fee":12.5,"title":"Müller 订单"}');
INSERT INTO inbox_branch.replica_kinds VALUES ('@types', '6dbafbb3-2192-45f0-8393-3ea8656a0d94', '*', 1764842784161, true);
INSERT INTO inbox_branch.schema_support VALUES (1, 1);
INSERT INTO inbox_branch.source VALUES (2, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (3, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (4, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (5, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (6, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (7, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (8, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (9, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (10, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (11, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (12, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (13, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (14, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (15, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (16, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (17, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (18, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (19, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (20, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (21, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (22, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (23, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (24, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (25, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (26, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (27, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (28, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (29, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (30, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (31, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (32, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (33, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (34, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (35, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (36, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (37, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (38, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (39, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (40, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (41, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (42, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (43, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (44, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (45, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (46, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (47, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (48, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (49, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (50, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (51, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (52, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (53, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (54, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (55, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (56, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (57, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (58, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (59, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (60, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (61, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (62, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (63, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (64, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (65, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (66, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (67, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (68, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (69, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (70, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (71, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (72, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (73, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (74, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (75, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (76, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (77, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (78, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (79, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (80, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (81, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (82, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (83, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (84, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (85, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (86, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (87, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (88, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (89, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (90, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (91, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (92, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (93, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (94, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (95, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (96, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (97, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (98, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (99, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (100, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (101, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (102, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (103, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (104, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (105, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (106, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (107, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (108, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (109, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (110, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (111, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (112, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (113, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (114, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (116, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (117, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (118, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (119, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (120, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (121, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (122, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (123, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (124, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (126, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (129, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (130, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (131, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (132, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (133, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (134, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (135, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (136, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (137, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (139, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (140, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (142, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (143, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (145, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (146, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (147, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (148, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (149, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (150, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (151, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (152, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (153, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (154, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (155, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (156, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (157, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (159, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (160, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (162, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (163, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (167, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (169, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (170, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (171, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (172, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (173, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (174, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (175, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (176, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (177, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (178, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (180, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (181, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (182, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (183, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (185, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (186, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (187, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (188, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (189, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (190, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (191, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (192, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (193, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (194, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (195, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (196, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (197, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (198, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (199, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (200, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (201, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (202, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (203, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (204, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (205, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (207, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (209, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (210, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (211, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (212, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (213, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (215, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (216, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (217, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (218, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (219, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (220, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (221, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (222, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (224, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (225, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (226, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (227, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (228, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (229, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (231, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (232, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (234, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (235, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (236, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (237, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (238, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (239, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (240, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (241, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (242, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (243, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (244, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (245, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (246, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (247, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (248, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (249, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (250, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (251, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (252, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (253, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (254, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (255, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (256, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.source VALUES (1, 'f8297b1d-3fec-4316-81d9-1972d7430a58', NULL, NULL, NULL, 'branch');
INSERT INTO inbox_branch.subscription_acknowledged VALUES (187880183483970, 1, 1, 'loan:based', 0);
INSERT INTO inbox_branch.subscription_bound VALUES (210425062419604, 2, 8, NULL);
INSERT INTO inbox_branch.subscription_bound VALUES (9206856360886, 0, 0, NULL);
INSERT INTO inbox_branch.subscription_bound VALUES (138355574310787, 0, 0, NULL);
INSERT INTO inbox_branch.subscription_cursor VALUES (168863063711987, 2, 'loan:based');
INSERT INTO inbox_branch.subscription_cursor VALUES (187880183483970, 2, 'loan:based');
INSERT INTO inbox_branch.subscription_cursor VALUES (231947770096517, 2, 'loan:based');
INSERT INTO inbox_branch.subscription_cursor VALUES (231947770096517, 1, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (187880183483970, 1, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (138355574310787, 2, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (9206856360886, 2, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (168863063711987, 2, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (55665333072632, 2, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (231947770096517, 1, 'loan:held');
INSERT INTO inbox_branch.subscription_cursor VALUES (187880183483970, 2, 'loan:held');
INSERT INTO inbox_branch.subscription_cursor VALUES (138355574310787, 2, 'loan:held');
INSERT INTO inbox_branch.subscription_cursor VALUES (168863063711987, 2, 'loan:held');
INSERT INTO inbox_branch.subscription_cursor VALUES (55665333072632, 2, 'loan:held');
INSERT INTO inbox_branch.subscription_cursor VALUES (9206856360886, 1, 'loan:last');
INSERT INTO inbox_branch.subscription_cursor VALUES (138355574310787, 1, 'loan:last');
INSERT INTO inbox_branch.subscription_cursor VALUES (168863063711987, 1, 'loan:last');
INSERT INTO inbox_branch.subscription_cursor VALUES (231947770096517, 1, 'loan:last');
INSERT INTO inbox_branch.subscription_cursor VALUES (55665333072632, 1, 'loan:last');
INSERT INTO inbox_branch.subscription_cursor VALUES (210425062419604, 2, 'loan:first');
INSERT INTO inbox_branch.subscription_cursor VALUES (210425062419604, 2, 'loan:held');
INSERT INTO inbox_branch.subscription_cursor VALUES (210425062419604, 1, 'loan:last');
INSERT INTO inbox_branch.subscription_event VALUES (210425062419604, 2, 8, 0, 1, 'loan:last', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (138355574310787, 1, 9, 0, 1, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1764842701140);
INSERT INTO inbox_branch.subscription_event VALUES (231947770096517, 1, 9, 7, 0, 'loan:waiting', 'status 500', 1764842756157, 1764842813770, NULL, NULL, NULL, NULL, 1764842700839);
INSERT INTO inbox_branch.subscription_event VALUES (231947770096517, 2, 8, 7, 0, 'loan:last', 'status 500', 1764842756178, 1764842807738, NULL, NULL, NULL, NULL, 1764842698903);
INSERT INTO inbox_branch.subscription_event VALUES (187880183483970, 1, 9, 7, 0, 'loan:waiting', 'status 500', 1764842756635, 1764842804962, NULL, NULL, NULL, NULL, 1764842700974);
INSERT INTO inbox_branch.subscription_event VALUES (187880183483970, 2, 8, 7, 0, 'loan:last', 'status 500', 1764842759749, 1764842818501, NULL, NULL, NULL, NULL, 1764842698769);
INSERT INTO inbox_branch.subscription_event VALUES (168863063711987, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (187880183483970, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (9206856360886, 2, 8, 4, 0, 'loan:last', 'status 500', 1764842706813, 1764842713722, NULL, NULL, NULL, NULL, 1764842698603);
INSERT INTO inbox_branch.subscription_event VALUES (9206856360886, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (138355574310787, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (9206856360886, 1, 9, 4, 0, 'loan:waiting', 'status 500', 1764842708458, 1764842715429, NULL, NULL, NULL, NULL, 1764842701358);
INSERT INTO inbox_branch.subscription_event VALUES (231947770096517, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (55665333072632, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (210425062419604, 2, 10, 0, 0, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (9206856360886, 1, 5, 1, 0, 'loan:held', 'status 500', 1764842710938, 1764842711791, 1764842709532, 0, 'passed', 2, 1764842710938);
INSERT INTO inbox_branch.subscription_event VALUES (138355574310787, 2, 8, 5, 0, 'loan:last', 'status 500', 1764842712271, 1764842724718, NULL, NULL, NULL, NULL, 1764842698475);
INSERT INTO inbox_branch.subscription_event VALUES (168863063711987, 2, 8, 11, 0, 'loan:last', 'no Kafka broker responded at 127.0.0.1:22500; check the address, that one is running there, and security.protocol', 1764842772397, 1764842772397, NULL, NULL, NULL, NULL, 1764842702102);
INSERT INTO inbox_branch.subscription_event VALUES (55665333072632, 2, 8, 11, 0, 'loan:last', 'no Kafka broker responded at 127.0.0.1:22500; check the address, that one is running there, and security.protocol', 1764842774730, 1764842774730, NULL, NULL, NULL, NULL, 1764842702135);
INSERT INTO inbox_branch.subscription_event VALUES (168863063711987, 1, 9, 11, 0, 'loan:waiting', 'no Kafka broker responded at 127.0.0.1:22500; check the address, that one is running there, and security.protocol', 1764842775003, 1764842775003, NULL, NULL, NULL, NULL, 1764842702163);
INSERT INTO inbox_branch.subscription_event VALUES (210425062419604, 1, 9, 0, 1, 'loan:waiting', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox_branch.subscription_event VALUES (55665333072632, 1, 9, 11, 0, 'loan:waiting', 'no Kafka broker responded at 127.0.0.1:22500; check the address, that one is running there, and security.protocol', 1764842782741, 1764842782741, NULL, NULL, NULL, NULL, 1764842702163);
INSERT INTO inbox_branch.subscription_feed VALUES (168863063711987, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', NULL, NULL, 'sha256:42b8971c8ff339827516a32d08653b121fbf8c2c68c60a9bf09cbecef35754dd', 0, NULL, 'events', 1764583244902, NULL, 10);
INSERT INTO inbox_branch.subscription_feed VALUES (187880183483970, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', NULL, NULL, 'sha256:227921e56be4be9bd52cb82a57b8d2583600876f2e3f88bcefdd68f04ce737e7', 0, 1764842590618, 'mail', 1764842590346, NULL, 9);
INSERT INTO inbox_branch.subscription_feed VALUES (138355574310787, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', NULL, NULL, 'sha256:599ffcc9a72bafed571c301347106a36698eea5fda13289244847d2cc4ee80df', 1, NULL, 'report', 1764842596653, NULL, 8);
INSERT INTO inbox_branch.subscription_feed VALUES (231947770096517, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', NULL, NULL, 'sha256:fcd4009536775d49c5dc0689d41fc2a0738bb494f2f365734447e1fc2d2a910f', 0, NULL, 'stock', 1764842585435, NULL, 7);
INSERT INTO inbox_branch.subscription_feed VALUES (55665333072632, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', NULL, NULL, 'sha256:0c3ba6a25f2fc74c4931174eb993911ec961d93fee734a3349ebd5a22add3249', 0, NULL, 'tagged', 1764842603432, NULL, 8);
INSERT INTO inbox_branch.subscription_feed VALUES (9206856360886, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', NULL, NULL, 'sha256:d2b0908ee115ccb53dc2394d67cb77fe7a0be92d7c53abe2e12ba91b06d138eb', 1, NULL, 'mirror', 1764842599546, NULL, 8);
INSERT INTO inbox_branch.subscription_feed VALUES (210425062419604, 10, 'fa753b88-4727-4f68-b0a3-6dee787d01ad', 8, '1497', 'sha256:dbec9358538e4841771ff33fb0120d5e96726237108a7133f1e219acf496e407', 1, NULL, 'totals', 1764842607755, NULL, 8);
INSERT INTO inbox_branch.subscription_kind VALUES (168863063711987, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox_branch.subscription_kind VALUES (187880183483970, 0, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox_branch.subscription_kind VALUES (138355574310787, 2, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox_branch.subscription_kind VALUES (9206856360886, 2, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox_branch.subscription_kind VALUES (55665333072632, 2, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox_branch.subscription_kind VALUES (55665333072632, 2, 9223372036854775807, 0, 'loan.@erased');
INSERT INTO inbox_branch.subscription_kind VALUES (210425062419604, 2, 9223372036854775807, 0, 'loan.*');
INSERT INTO inbox_branch.subscription_kind VALUES (231947770096517, 0, 9223372036854775807, 0, 'loan.noted');
INSERT INTO inbox_branch.subscription_kind VALUES (231947770096517, 0, 9223372036854775807, 0, 'loan.opened');
INSERT INTO inbox_branch.subscription_miss VALUES (231947770096517, 1, 1, 1764842585673, 'loan:based', 'deleted_at_consumer', 0);
INSERT INTO inbox_branch.subscription_miss VALUES (231947770096517, 2, 2, 1764842651456, 'loan:first', 'kind_absent', 0);
INSERT INTO inbox_branch.subscription_miss VALUES (231947770096517, 2, 2, 1764842651456, 'loan:held', 'kind_absent', 0);
INSERT INTO inbox_branch.subscription_replay VALUES (9206856360886, '	loan:held', 0, 'loan.*', 'loan:held', 2, 1, 0, 0, 2, 2, 0, 9223372036854775807, 1764842715775, 1);
INSERT INTO inbox_branch.subscription_replay VALUES (138355574310787, NULL, 0, 'loan.*', 'loan:last', 2, 9, 2, 0, 0, 9223372036854775807, 0, 9223372036854775807, 1764842743516, 0);
INSERT INTO inbox_branch.subscription_replay VALUES (210425062419604, NULL, 0, 'loan.*', 'loan:last', 2, 9, 2, 0, 0, 9223372036854775807, 0, 9223372036854775807, 1764842774226, 0);
INSERT INTO inbox_branch.upstream VALUES (1, 0, '1.10.0..1764583246388.10.96563e15655d7032.cee63ef340cbc830', 11, 0, 'f5c7eb8c-6485-4f21-a7c5-2f8f913dc076', 1764842783879, 0, 1764842783354, NULL, NULL, '1.10.0..1764583246388.10.96563e15655d7032.cee63ef340cbc830');
INSERT INTO outbox.audit VALUES (1, '{"at":"2025-12-01T10:00:36.603642481Z","act":"register_flow_type","subject":"flow type loan sha256:1363d928aa015ccb64b240fa50c96edd51fb4b93ba92fbbeb9574548f79e80a7","actor":"","reason":""}', '9fdc8f2024d21d3d42222d2eac7185f994d4a79c0316760c3ca8a161f10b32e1');
INSERT INTO outbox.audit VALUES (2, '{"at":"2025-12-01T10:00:46.388Z","act":"add_reader","subject":"reader branch","actor":"","reason":""}', 'a2dacdffcaba1f123d0cc7e1f67622b22d0a211a0d7196a5ac7065f7cb647ad6');
INSERT INTO outbox.consumer_position VALUES (1, '', 1, '', 0, NULL, 0, 'none');
INSERT INTO outbox.deletion VALUES (1, 1, 1, 0);
INSERT INTO outbox.dispatch_state VALUES (1, NULL, false, '0-0-9223372036854775807', '{}', NULL, NULL, NULL, 1764842552607, NULL);
INSERT INTO outbox.epoch VALUES (1, 'f8297b1d-3fec-4316-81d9-1972d7430a58', 1764583236721, NULL, NULL, NULL, NULL, '729 16506 branch', '7728829894855122097 16384 16506');
INSERT INTO outbox.feed VALUES (1, 'a4a81759-0797-4971-98c6-8765756ee477');
INSERT INTO outbox.feed_run VALUES (2, 2, 1, 'f817ff73556b4011', '2');
INSERT INTO outbox.feed_run VALUES (3, 3, 1, '6e376e671d5d4186', '3');
INSERT INTO outbox.feed_run VALUES (4, 4, 1, '1c97ea6e33568835', '4');
INSERT INTO outbox.feed_run VALUES (5, 5, 1, '70e5ce27af95e24f', '5');
INSERT INTO outbox.feed_run VALUES (6, 6, 1, '67575d7e6236a0e', '6');
INSERT INTO outbox.feed_run VALUES (7, 7, 1, '69dd4aa2b06285f2', '7');
INSERT INTO outbox.feed_run VALUES (8, 8, 1, '3341c23ca54ef1c7', '8');
INSERT INTO outbox.feed_run VALUES (9, 9, 1, 'a3982493f5aafcec', '9');
INSERT INTO outbox.feed_run VALUES (10, 10, 1, '79d0905b298a194', '10');
INSERT INTO outbox.flow_base VALUES (1, 1, 1, false, 'loan:based', 'open', 'sha256:073b656ffd0cce5e66a82b5f6e16180e71d7aacdfb35a013d371e37d62abde16');
INSERT INTO outbox.flow_state VALUES ('loan:based', 2, 'open', 0, 'sha256:af25a96d9811d09b48616745e89cbefc289abc46b3ecd7c6d92caff0fa324daf', 'loan', NULL);
INSERT INTO outbox.flow_state VALUES ('loan:first', 2, 'open', 0, 'sha256:4de00197716cfb68fd70696857e5da017db666bf9e0fb42a45edc35da9ee2ebd', 'loan', NULL);
INSERT INTO outbox.flow_state VALUES ('loan:held', 2, 'open', 0, 'sha256:70d192a14bada7282c19c352441fca04b462b70f5de4958424d9bb5ee83ea95c', 'loan', NULL);
INSERT INTO outbox.flow_state VALUES ('loan:last', 2, 'open', 0, 'sha256:c26e548816438dbe4d3476a2d14ce2a84e6f15e770b1abc1924d7c25fee7ecd7', 'loan', NULL);
INSERT INTO outbox.flow_state VALUES ('loan:waiting', 2, 'open', 0, 'sha256:1f7527c1fa5f0bd139ab8bbb2b2dabc53f27db0ce64b81a3607a0711a04bc67a', 'loan', NULL);
INSERT INTO outbox.flow_type VALUES ('loan', 'sha256:1363d928aa015ccb64b240fa50c96edd51fb4b93ba92fbbeb9574548f79e80a7', '{"initial":"new","projection":"merge","states":{"closed":{"final":true},"lent":{"after":{"36500d":"expired"},"on":{"expired":"closed"}},"new":{"on":{"opened":"open"}},"offered":{"after":{"1h":"expired"},"on":{"expired":"closed","lent":"lent"}},"open":{"on":{"lent":"lent","noted":"open","offered":"offered"}}},"type":"loan"}', DEFAULT, DEFAULT);
INSERT INTO outbox.flow_type_event VALUES ('loan.opened', 'loan');
INSERT INTO outbox.flow_type_event VALUES ('loan.noted', 'loan');
INSERT INTO outbox.identity VALUES (1, 'f8297b1d-3fec-4316-81d9-1972d7430a58', '7728829894855122097-16384', 1229868880, 22, 1, NULL, '2025-12-01T10:00:32.621582663Z', 23, '0.4', 'its tables');
INSERT INTO outbox.outbox_log VALUES (2, 'based2', 'loan:based', 2, '{"event_id":"based2","flow_id":"loan:based","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842430673, NULL, 'sha256:af25a96d9811d09b48616745e89cbefc289abc46b3ecd7c6d92caff0fa324daf');
INSERT INTO outbox.outbox_log VALUES (3, 'first1', 'loan:first', 1, '{"event_id":"first1","flow_id":"loan:first","kind":"loan.opened","payload":{"fee":12.5,"title":"Müller 订单"},"schema":1,"seq":1}', NULL, 1764842622565, NULL, 'sha256:6bb0d808d6ae75697bd340e20f49b6445a17342020e3dada27cb6cec26e619bd');
INSERT INTO outbox.outbox_log VALUES (4, 'first2', 'loan:first', 2, '{"event_id":"first2","flow_id":"loan:first","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842630208, NULL, 'sha256:4de00197716cfb68fd70696857e5da017db666bf9e0fb42a45edc35da9ee2ebd');
INSERT INTO outbox.outbox_log VALUES (5, 'held1', 'loan:held', 1, '{"event_id":"held1","flow_id":"loan:held","kind":"loan.opened","payload":{},"schema":1,"seq":1}', NULL, 1764842637660, NULL, 'sha256:6ec6b7afe2bca507c8f63911df3d4c1e1da4f81a2b2dfafae007b448a36e53b4');
INSERT INTO outbox.outbox_log VALUES (6, 'held2', 'loan:held', 2, '{"event_id":"held2","flow_id":"loan:held","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842642741, NULL, 'sha256:70d192a14bada7282c19c352441fca04b462b70f5de4958424d9bb5ee83ea95c');
INSERT INTO outbox.outbox_log VALUES (7, 'last1', 'loan:last', 1, '{"event_id":"last1","flow_id":"loan:last","kind":"loan.opened","payload":{},"schema":1,"seq":1}', NULL, 1764842655206, NULL, 'sha256:2293cb2e51e143e6ef238c3988e641920276b47d60b5c12752d8d02a58147ac9');
INSERT INTO outbox.outbox_log VALUES (8, 'last2', 'loan:last', 2, '{"event_id":"last2","flow_id":"loan:last","kind":"loan.noted","payload":{"page":7},"schema":1,"seq":2}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1764842697525, NULL, 'sha256:c26e548816438dbe4d3476a2d14ce2a84e6f15e770b1abc1924d7c25fee7ecd7');
INSERT INTO outbox.outbox_log VALUES (9, 'waiting1', 'loan:waiting', 1, '{"event_id":"waiting1","flow_id":"loan:waiting","kind":"loan.opened","payload":{"fee":12.5,"title":"Müller 订单"},"schema":1,"seq":1}', NULL, 1764842700206, NULL, 'sha256:bb5f06792a7b140ea4523637573c95e8aa514adb05229f6ca7c23bc35eb7ba8f');
INSERT INTO outbox.outbox_log VALUES (10, 'waiting2', 'loan:waiting', 2, '{"event_id":"waiting2","flow_id":"loan:waiting","kind":"loan.noted","payload":{},"schema":1,"seq":2}', NULL, 1764842703632, NULL, 'sha256:1f7527c1fa5f0bd139ab8bbb2b2dabc53f27db0ce64b81a3607a0711a04bc67a');
INSERT INTO outbox.outbox_unqueued VALUES (1, 0, false, NULL);
INSERT INTO outbox.own_name VALUES (1, 'branch');
INSERT INTO outbox.reader VALUES ('branch', 'fa753b88-4727-4f68-b0a3-6dee787d01ad', '', 'http://127.0.0.1:35951', 0, 10, 10, 3, 1764583246388, 1764842783654, NULL, 0, '', 0, 'own.eb31b144e3ac.81704cbe2ffa.08f7f0282f0e66dc', 1764583246388, 'eb31b144e3ac.eb31b144e3ac.11.1764842651246', 0);
INSERT INTO outbox.reader_flow VALUES ('loan:last', 'branch', 2, 9007199254740991, 9007199254740991, 'unhandled', 'failing', NULL, 'Subscription mail: status 500', 1764842697627);
INSERT INTO outbox.reader_flow VALUES ('loan:waiting', 'branch', 1, 9007199254740991, 9007199254740991, 'unhandled', 'failing', NULL, 'Subscription mail: status 500', 1764842700306);
INSERT INTO outbox.reader_flow VALUES ('loan:held', 'branch', 1, 9007199254740991, 9007199254740991, 'unhandled', 'paused', NULL, 'Subscription mirror: ticket 42', 1764842638514);
SELECT pg_catalog.setval('inbox.act_position_seq', 5, true);
SELECT pg_catalog.setval('inbox.effect_high_water_mark', 1, false);
SELECT pg_catalog.setval('inbox.effect_position_seq', 1, false);
SELECT pg_catalog.setval('inbox.inbox_position_seq', 1, false);
SELECT pg_catalog.setval('inbox.stall_high_water_mark', 1, false);
SELECT pg_catalog.setval('inbox.stall_position_seq', 1, false);
SELECT pg_catalog.setval('inbox_branch.act_position_seq', 2, true);
SELECT pg_catalog.setval('inbox_branch.effect_high_water_mark', 10, true);
SELECT pg_catalog.setval('inbox_branch.effect_position_seq', 10, true);
SELECT pg_catalog.setval('inbox_branch.inbox_position_seq', 10, true);
SELECT pg_catalog.setval('inbox_branch.stall_high_water_mark', 1, false);
SELECT pg_catalog.setval('inbox_branch.stall_position_seq', 1, false);
SELECT pg_catalog.setval('outbox.dispatch_wakeup_position_seq', 1, false);
SELECT pg_catalog.setval('outbox.outbox_position_seq', 10, true);
SELECT pg_catalog.setval('outbox.redelivery_position_seq', 1, false);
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
ALTER TABLE ONLY inbox_branch.act
    ADD CONSTRAINT act_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_branch.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.deleted_subscription
    ADD CONSTRAINT deleted_subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inbox_branch.deletion
    ADD CONSTRAINT deletion_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_branch.doubtful_duplicate
    ADD CONSTRAINT doubtful_duplicate_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_branch.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.erased_range
    ADD CONSTRAINT erased_range_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.erasure
    ADD CONSTRAINT erasure_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.evicted
    ADD CONSTRAINT evicted_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.flow_start
    ADD CONSTRAINT flow_start_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.flow_type_event
    ADD CONSTRAINT flow_type_event_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY inbox_branch.flow_type
    ADD CONSTRAINT flow_type_pkey PRIMARY KEY (type);
ALTER TABLE ONLY inbox_branch.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_branch.inbox_log
    ADD CONSTRAINT inbox_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox_branch.inbox_pending
    ADD CONSTRAINT inbox_pending_pkey PRIMARY KEY (flow_id, seq);
ALTER TABLE ONLY inbox_branch.inbox_log
    ADD CONSTRAINT inbox_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.inbox_log
    ADD CONSTRAINT inbox_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_branch.kind_change
    ADD CONSTRAINT kind_change_pkey PRIMARY KEY (at);
ALTER TABLE ONLY inbox_branch.known_source
    ADD CONSTRAINT known_source_pkey PRIMARY KEY (source);
ALTER TABLE ONLY inbox_branch.lost_subscription
    ADD CONSTRAINT lost_subscription_pkey PRIMARY KEY (id);
ALTER TABLE ONLY inbox_branch.named_source
    ADD CONSTRAINT named_source_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox_branch.own_name
    ADD CONSTRAINT own_name_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_branch.parked
    ADD CONSTRAINT parked_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.projection_data
    ADD CONSTRAINT projection_data_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.projection
    ADD CONSTRAINT projection_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY inbox_branch.purged_queue
    ADD CONSTRAINT purged_queue_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_branch.replica_kinds
    ADD CONSTRAINT replica_kinds_pkey PRIMARY KEY (subscription, replica);
ALTER TABLE ONLY inbox_branch.restored_type
    ADD CONSTRAINT restored_type_pkey PRIMARY KEY (type, incarnation);
ALTER TABLE ONLY inbox_branch.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox_branch.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_branch.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox_branch.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.subscription_acknowledged
    ADD CONSTRAINT subscription_acknowledged_pkey PRIMARY KEY (subscription, flow_id, last_seq);
ALTER TABLE ONLY inbox_branch.subscription_bound
    ADD CONSTRAINT subscription_bound_pkey PRIMARY KEY (subscription, version, "position");
ALTER TABLE ONLY inbox_branch.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox_branch.subscription_event
    ADD CONSTRAINT subscription_event_pkey PRIMARY KEY (subscription, flow_id, seq);
ALTER TABLE ONLY inbox_branch.subscription_feed
    ADD CONSTRAINT subscription_feed_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_branch.subscription_kind
    ADD CONSTRAINT subscription_kind_pkey PRIMARY KEY (subscription, kind, is_absence, after_position);
ALTER TABLE ONLY inbox_branch.subscription_miss
    ADD CONSTRAINT subscription_miss_pkey PRIMARY KEY (subscription, flow_id, last_seq);
ALTER TABLE ONLY inbox_branch.subscription
    ADD CONSTRAINT subscription_pkey PRIMARY KEY (name);
ALTER TABLE ONLY inbox_branch.subscription_replay
    ADD CONSTRAINT subscription_replay_pkey PRIMARY KEY (subscription);
ALTER TABLE ONLY inbox_branch.subscription_topic
    ADD CONSTRAINT subscription_topic_pkey PRIMARY KEY (subscription, topic);
ALTER TABLE ONLY inbox_branch.typed_archive
    ADD CONSTRAINT typed_archive_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY inbox_branch.typed_archive
    ADD CONSTRAINT typed_archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_branch.typed_archive
    ADD CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_branch.upstream
    ADD CONSTRAINT upstream_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.acknowledged
    ADD CONSTRAINT acknowledged_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.acknowledged
    ADD CONSTRAINT acknowledged_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY outbox.ahead
    ADD CONSTRAINT ahead_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY outbox.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.consumer_pairing
    ADD CONSTRAINT consumer_pairing_pkey PRIMARY KEY (consumer);
ALTER TABLE ONLY outbox.consumer_position
    ADD CONSTRAINT consumer_position_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.deletion
    ADD CONSTRAINT deletion_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.dispatch_lease
    ADD CONSTRAINT dispatch_lease_pkey PRIMARY KEY (claim);
ALTER TABLE ONLY outbox.dispatch_state
    ADD CONSTRAINT dispatch_state_pkey PRIMARY KEY (version);
ALTER TABLE ONLY outbox.dispatch_turn
    ADD CONSTRAINT dispatch_turn_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.dispatch_wakeup
    ADD CONSTRAINT dispatch_wakeup_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.diverged
    ADD CONSTRAINT diverged_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.epoch
    ADD CONSTRAINT epoch_pkey PRIMARY KEY (number);
ALTER TABLE ONLY outbox.erasure
    ADD CONSTRAINT erasure_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.feed_epoch
    ADD CONSTRAINT feed_epoch_pkey PRIMARY KEY (epoch);
ALTER TABLE ONLY outbox.feed
    ADD CONSTRAINT feed_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.feed_run
    ADD CONSTRAINT feed_run_pkey PRIMARY KEY (first_number);
ALTER TABLE ONLY outbox.feed_run
    ADD CONSTRAINT feed_run_position_is_once UNIQUE (first_position);
ALTER TABLE ONLY outbox.flow_applied
    ADD CONSTRAINT flow_applied_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.flow_base
    ADD CONSTRAINT flow_base_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.flow_state
    ADD CONSTRAINT flow_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.flow_type
    ADD CONSTRAINT flow_type_pkey PRIMARY KEY (type);
ALTER TABLE ONLY outbox.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.late_mark
    ADD CONSTRAINT late_mark_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.outbox_acceptance
    ADD CONSTRAINT outbox_acceptance_pkey PRIMARY KEY (last_position);
ALTER TABLE ONLY outbox.outbox_log
    ADD CONSTRAINT outbox_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY outbox.outbox_pending
    ADD CONSTRAINT outbox_pending_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.outbox_log
    ADD CONSTRAINT outbox_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.outbox_log
    ADD CONSTRAINT outbox_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY outbox.outbox_unqueued
    ADD CONSTRAINT outbox_unqueued_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.own_name
    ADD CONSTRAINT own_name_pkey PRIMARY KEY (one);
ALTER TABLE ONLY outbox.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY outbox.quarantine
    ADD CONSTRAINT quarantine_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY outbox.reader_decision
    ADD CONSTRAINT reader_decision_pkey PRIMARY KEY (flow_id, reader, seq, act);
ALTER TABLE ONLY outbox.reader_flow
    ADD CONSTRAINT reader_flow_pkey PRIMARY KEY (flow_id, reader);
ALTER TABLE ONLY outbox.reader
    ADD CONSTRAINT reader_pkey PRIMARY KEY (name);
ALTER TABLE ONLY outbox.redelivery
    ADD CONSTRAINT redelivery_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.typed_archive
    ADD CONSTRAINT typed_archive_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY outbox.typed_archive
    ADD CONSTRAINT typed_archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY outbox.typed_archive
    ADD CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY outbox.unhandled
    ADD CONSTRAINT unhandled_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY outbox.voided
    ADD CONSTRAINT voided_pkey PRIMARY KEY (digest);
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
CREATE INDEX act_on_event ON inbox_branch.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox_branch.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
CREATE INDEX act_skip ON inbox_branch.act USING btree (flow_id, seq) WHERE ((act = 'skip'::text) AND (replayed_at IS NULL));
CREATE INDEX effect_by_transaction ON inbox_branch.effect USING btree (transaction, "position") WHERE (transaction IS NOT NULL);
CREATE INDEX erasure_pending ON inbox_branch.erasure USING btree (flow_id) WHERE (erased_at IS NULL);
CREATE INDEX evicted_from ON inbox_branch.evicted USING btree (inbox_position);
CREATE INDEX flow_type_event_of_type ON inbox_branch.flow_type_event USING btree (type);
CREATE INDEX inbox_log_page ON inbox_branch.inbox_log USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX inbox_pending_blocked ON inbox_branch.inbox_pending USING btree (flow_id) WHERE (state = 'blocked'::text);
CREATE INDEX inbox_pending_page ON inbox_branch.inbox_pending USING btree (flow_id, state, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX parked_due ON inbox_branch.parked USING btree (retry_at);
CREATE INDEX projection_by_base ON inbox_branch.projection USING btree (base_position) WHERE (base_position IS NOT NULL);
CREATE INDEX projection_of_type ON inbox_branch.projection USING btree (type, flow_id) WHERE (type IS NOT NULL);
CREATE INDEX stall_longest ON inbox_branch.stall USING btree (reason, schema, since);
CREATE INDEX subscription_event_failed ON inbox_branch.subscription_event USING btree (subscription, retry_at) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_failed_flow ON inbox_branch.subscription_event USING btree (subscription, ((flow_id || ''::text))) WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_failed_oldest ON inbox_branch.subscription_event USING btree (subscription, "position") WHERE (retry_at IS NOT NULL);
CREATE INDEX subscription_event_ready ON inbox_branch.subscription_event USING btree (subscription, "position") WHERE (ready = 1);
CREATE INDEX typed_archive_page ON inbox_branch.typed_archive USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE UNIQUE INDEX consumer_pairing_is_once ON outbox.consumer_pairing USING btree (status) WHERE (status = 'paired'::text);
CREATE INDEX dispatch_turn_in_flight ON outbox.dispatch_turn USING btree (((ready_at + 0))) WHERE (in_flight > 0);
CREATE INDEX dispatch_turn_ready ON outbox.dispatch_turn USING btree (queue, ready_at, version);
CREATE INDEX erasure_pending ON outbox.erasure USING btree (flow_id) WHERE (erased_at IS NULL);
CREATE INDEX erasure_unaudited ON outbox.erasure USING btree (flow_id) WHERE (audited = 0);
CREATE INDEX flow_base_in_feed ON outbox.flow_base USING btree (number);
CREATE INDEX flow_due ON outbox.flow_state USING btree (due_at) WHERE (due_at IS NOT NULL);
CREATE INDEX flow_of_type ON outbox.flow_state USING btree (type, flow_id) WHERE (type IS NOT NULL);
CREATE INDEX flow_type_event_of_kind ON outbox.flow_type_event USING btree (kind);
CREATE INDEX flow_type_event_of_type ON outbox.flow_type_event USING btree (type);
CREATE INDEX outbox_pending_by_transaction ON outbox.outbox_pending USING btree (transaction, (("position" + 0)));
CREATE INDEX outbox_pending_of_flow ON outbox.outbox_pending USING btree (flow_id, seq);
CREATE INDEX quarantine_longest ON outbox.quarantine USING btree (since, flow_id) WHERE (holds = 1);
CREATE INDEX reader_flow_of_reader ON outbox.reader_flow USING btree (reader, since);
CREATE INDEX redelivery_of_event ON outbox.redelivery USING btree (event_id, "position");
CREATE INDEX stall_longest_block ON outbox.stall USING btree (since) WHERE (event_id IS NOT NULL);
CREATE INDEX stall_longest_gap ON outbox.stall USING btree (since) WHERE (event_id IS NULL);
CREATE INDEX voided_of_flow ON outbox.voided USING btree (flow_id, seq);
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
CREATE TRIGGER act_position BEFORE INSERT ON inbox_branch.act FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox_branch.position_refresh();
CREATE TRIGGER effect_order AFTER INSERT ON inbox_branch.effect REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION inbox_branch.position_order();
CREATE TRIGGER effect_position BEFORE INSERT ON inbox_branch.effect FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox_branch.position_refresh();
CREATE TRIGGER inbox_delete AFTER DELETE ON inbox_branch.inbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION inbox_branch.inbox_delete();
CREATE TRIGGER inbox_insert INSTEAD OF INSERT ON inbox_branch.inbox FOR EACH ROW EXECUTE FUNCTION inbox_branch.inbox_insert();
CREATE TRIGGER inbox_position BEFORE INSERT ON inbox_branch.inbox_log FOR EACH STATEMENT WHEN (((pg_trigger_depth() = 0) AND (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION inbox_branch.position_refresh();
CREATE TRIGGER stall_order AFTER INSERT ON inbox_branch.stall REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION inbox_branch.position_order();
CREATE TRIGGER stall_position BEFORE INSERT ON inbox_branch.stall FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION inbox_branch.position_refresh();
CREATE TRIGGER subscription_delete AFTER DELETE ON inbox_branch.subscription FOR EACH ROW EXECUTE FUNCTION inbox_branch.subscription_delete();
CREATE CONSTRAINT TRIGGER subscription_guard AFTER INSERT ON inbox_branch.subscription_cursor DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((current_setting('inorder.guard'::text, true) = 'on'::text)) EXECUTE FUNCTION inbox_branch.subscription_guard();
CREATE TRIGGER subscription_purge AFTER DELETE ON inbox_branch.subscription_feed FOR EACH ROW EXECUTE FUNCTION inbox_branch.subscription_purge();
CREATE TRIGGER acknowledged_wake AFTER DELETE ON outbox.acknowledged FOR EACH ROW EXECUTE FUNCTION outbox.dispatch_wake();
CREATE TRIGGER flow_insert INSTEAD OF INSERT ON outbox.flow FOR EACH ROW EXECUTE FUNCTION outbox.flow_insert();
CREATE TRIGGER outbox_delete AFTER DELETE ON outbox.outbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION outbox.outbox_delete();
CREATE TRIGGER outbox_insert INSTEAD OF INSERT ON outbox.outbox FOR EACH ROW EXECUTE FUNCTION outbox.outbox_insert();
CREATE TRIGGER outbox_position BEFORE INSERT ON outbox.outbox_log FOR EACH STATEMENT WHEN (((pg_trigger_depth() = 0) AND (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION outbox.position_refresh();
CREATE TRIGGER quarantine_wake AFTER DELETE OR UPDATE OF holds ON outbox.quarantine FOR EACH ROW WHEN ((old.holds = 1)) EXECUTE FUNCTION outbox.dispatch_wake();
CREATE TRIGGER redelivery_position BEFORE INSERT ON outbox.redelivery FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION outbox.position_refresh();
ALTER TABLE ONLY inbox.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES inbox.flow_type(type);
ALTER TABLE ONLY inbox_branch.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES inbox_branch.flow_type(type);
ALTER TABLE ONLY outbox.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES outbox.flow_type(type);
ALTER TABLE ONLY outbox.quarantine
    ADD CONSTRAINT quarantine_event_id_fkey FOREIGN KEY (event_id) REFERENCES outbox.outbox_log(event_id);
ALTER TABLE ONLY outbox.redelivery
    ADD CONSTRAINT redelivery_event_id_fkey FOREIGN KEY (event_id) REFERENCES outbox.outbox_log(event_id);
REVOKE ALL ON FUNCTION inbox.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.position_order() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.position_refresh() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscribe(subscription text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_audit(action text, wanted text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_create(wanted text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_guard() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.take(subscription text, max_events double precision) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.position_order() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.position_refresh() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.subscribe(subscription text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.subscription_audit(action text, wanted text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.subscription_create(wanted text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.subscription_guard() FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_branch.take(subscription text, max_events double precision) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.append(flow_id text, kind text, payload anycompatible, event_id text, expected_seq bigint, schema double precision, traceparent text) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.append_validated(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer, traceparent text, digest text) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.erase(flow_id text, actor text, reason text, dry_run boolean) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.position_refresh() FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.read_events(flow_id text, after_seq bigint) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.read_flow(flow_id text, type text) FROM PUBLIC;
GRANT SELECT ON SEQUENCE inbox.effect_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox.stall_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox.stall_position_seq TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox_branch.effect_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox_branch.stall_high_water_mark TO PUBLIC;
GRANT SELECT ON SEQUENCE inbox_branch.stall_position_seq TO PUBLIC;
