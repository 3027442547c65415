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
CREATE FUNCTION inbox.subscribe(subscription text, kinds text[], start text DEFAULT 'beginning'::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $$
DECLARE
  wanted constant pg_catalog.text COLLATE pg_catalog."C" := subscription;
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  origin constant pg_catalog.text COLLATE pg_catalog."C" := start;
  result pg_catalog.text := 'unchanged';
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  missing pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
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
  END IF;
  IF own.paused_at IS NOT NULL THEN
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
CREATE FUNCTION inbox.subscription_count_rollbacks(own bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
  head pg_catalog.record;
  oldest pg_catalog.record;
  bound pg_catalog.record;
  hold bigint;
BEGIN
  IF NOT pg_try_advisory_xact_lock('subscription_bound'::regclass::integer, hashint8(own)) THEN
    RETURN; -- Another replica is doing it.
  END IF;
  -- Workers take first rows in these two orders, so the taken ones are near the start.
  FOR head IN
    SELECT flow_id, seq, position FROM (
      (SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000)
      UNION ALL
      (SELECT * FROM subscription_head WHERE subscription = own AND retry_at <= (SELECT subscription_now())
        ORDER BY retry_at LIMIT 5000)
    ) AS first WHERE is_taken
  LOOP
    PERFORM FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq = head.seq
    AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    UPDATE subscription_event SET attempts = attempts + 1, failed_at = subscription_now(),
      error = CASE WHEN seq = head.seq AND (SELECT payload IS NULL FROM subscription_read(head.flow_id, head.seq, head.position))
        THEN subscription_damage(flow_id, seq) ELSE subscription_rollback_error() END,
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
  SELECT position, taker::text INTO oldest FROM (
    SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000
  ) AS first WHERE is_taken LIMIT 1;
  SELECT * INTO bound FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1;
  SELECT subscription_now() + 5000 INTO hold FROM subscription_feed
  WHERE subscription = own AND watched = oldest.position AND (watched_xmax <> oldest.taker OR bound.held_until IS NOT NULL);
  UPDATE subscription_feed SET watched = oldest.position, watched_xmax = oldest.taker
  WHERE subscription = own AND coalesce(watched, oldest.position) IS NOT NULL;

  -- One statement, so that the new bound covers every row for which it removes a lowered one. It searches from the
  -- start, so a wrong bound cannot last. Rows that are not first count too, because a worker may be removing the one before.
  WITH lowest AS (
    SELECT coalesce(
      (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 1),
      (SELECT position + 1 FROM subscription_feed WHERE subscription = own)) AS position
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
  SELECT xmax INTO taker FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq = number
  AND (origin IS NULL OR (SELECT origin IN (name, source) FROM source WHERE one = 1));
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
  found_one pg_catalog.record;
BEGIN
  SELECT * INTO found_one FROM subscription WHERE name = wanted COLLATE "C" AND definition::json -> 'webhook' IS NULL;
  IF FOUND THEN
    RETURN found_one;
  ELSIF EXISTS (SELECT FROM subscription WHERE name = wanted COLLATE "C") THEN
    RAISE 'subscription % is delivered by webhook', quote_literal(wanted)
    USING ERRCODE = 'wrong_object_type', HINT = 'Create another subscription without "webhook".';
  END IF;
  RAISE 'subscription % does not exist', quote_nullable(wanted)
  USING ERRCODE = 'undefined_object', HINT = 'Create it at the consumer with PUT /subscriptions/{name}.';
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
  -- is taken alone.
  UPDATE subscription_event SET ready = (attempts < 2)::integer, retry_at = CASE WHEN attempts > 1 THEN subscription_now() END
  WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1)
  RETURNING CASE ready WHEN 1 THEN position END INTO ready_at;
  -- A ready row keeps the bound below its successors, but a failed one does not.
  IF had_failed AND ready_at IS NOT NULL THEN
    INSERT INTO subscription_bound (subscription, version, position) VALUES (own, 0, ready_at) ON CONFLICT DO NOTHING;
  END IF;
END $$;
CREATE FUNCTION inbox.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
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
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE FUNCTION inbox.take(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox', 'pg_temp'
    AS $_$
DECLARE
  own pg_catalog.record := subscription_for_workers(subscription);
  place pg_catalog.name;
  wanted constant integer := subscription_batch_size(max_events);
  has_taken boolean;
BEGIN
  PERFORM subscription_require_role(own.name, own.definition);
  FOR place IN SELECT * FROM subscription_schemas() WHERE own.paused_at IS NULL ORDER BY gen_random_uuid() LOOP
    IF place COLLATE "C" = current_schema() THEN
      -- In a node this schema never has events, and looking for them costs far more.
      CONTINUE WHEN pg_relation_size('subscription_event') = 0;
      RETURN QUERY SELECT * FROM subscription_take(own.id, wanted);
      has_taken := FOUND;
    ELSE
      BEGIN
        RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own.id, wanted;
        has_taken := FOUND;
      EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
        -- The consumer reports such a source. It must not stop the others.
        RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
      END;
    END IF;
    IF has_taken THEN
      PERFORM set_config('inorder.taken_' || own.id, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $_$;
CREATE FUNCTION inbox.take_with_context(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json, committed_at timestamp with time zone, traceparent text, attempt integer)
    LANGUAGE plpgsql
    SET search_path TO 'inbox', 'pg_temp'
    AS $$
DECLARE
  contexts pg_catalog.text[];
  used integer := 0;
BEGIN
  PERFORM set_config('inorder.context', 'wanted', true);
  FOR source, flow_id, seq, event_id, kind, schema, payload IN SELECT * FROM take(subscription, max_events) LOOP
    IF used = 0 THEN
      contexts := nullif(current_setting('inorder.context'), 'wanted');
    END IF;
    committed_at := to_timestamp(0) + contexts[used + 1]::bigint * interval '1 millisecond';
    traceparent := contexts[used + 2];
    attempt := contexts[used + 3];
    used := used + 3;
    RETURN NEXT;
  END LOOP;
  PERFORM set_config('inorder.context', '', true);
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscribe(subscription text, kinds text[], start text DEFAULT 'beginning'::text) RETURNS text
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $$
DECLARE
  wanted constant pg_catalog.text COLLATE pg_catalog."C" := subscription;
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  origin constant pg_catalog.text COLLATE pg_catalog."C" := start;
  result pg_catalog.text := 'unchanged';
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  missing pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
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
  END IF;
  IF own.paused_at IS NOT NULL THEN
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_count_rollbacks(own bigint) RETURNS void
    LANGUAGE plpgsql
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
DECLARE
  head pg_catalog.record;
  oldest pg_catalog.record;
  bound pg_catalog.record;
  hold bigint;
BEGIN
  IF NOT pg_try_advisory_xact_lock('subscription_bound'::regclass::integer, hashint8(own)) THEN
    RETURN; -- Another replica is doing it.
  END IF;
  -- Workers take first rows in these two orders, so the taken ones are near the start.
  FOR head IN
    SELECT flow_id, seq, position FROM (
      (SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000)
      UNION ALL
      (SELECT * FROM subscription_head WHERE subscription = own AND retry_at <= (SELECT subscription_now())
        ORDER BY retry_at LIMIT 5000)
    ) AS first WHERE is_taken
  LOOP
    PERFORM FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq = head.seq
    AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    UPDATE subscription_event SET attempts = attempts + 1, failed_at = subscription_now(),
      error = CASE WHEN seq = head.seq AND (SELECT payload IS NULL FROM subscription_read(head.flow_id, head.seq, head.position))
        THEN subscription_damage(flow_id, seq) ELSE subscription_rollback_error() END,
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
  SELECT position, taker::text INTO oldest FROM (
    SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 5000
  ) AS first WHERE is_taken LIMIT 1;
  SELECT * INTO bound FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1;
  SELECT subscription_now() + 5000 INTO hold FROM subscription_feed
  WHERE subscription = own AND watched = oldest.position AND (watched_xmax <> oldest.taker OR bound.held_until IS NOT NULL);
  UPDATE subscription_feed SET watched = oldest.position, watched_xmax = oldest.taker
  WHERE subscription = own AND coalesce(watched, oldest.position) IS NOT NULL;

  -- One statement, so that the new bound covers every row for which it removes a lowered one. It searches from the
  -- start, so a wrong bound cannot last. Rows that are not first count too, because a worker may be removing the one before.
  WITH lowest AS (
    SELECT coalesce(
      (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 1),
      (SELECT position + 1 FROM subscription_feed WHERE subscription = own)) AS position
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
  SELECT xmax INTO taker FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq = number
  AND (origin IS NULL OR (SELECT origin IN (name, source) FROM source WHERE one = 1));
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
  found_one pg_catalog.record;
BEGIN
  SELECT * INTO found_one FROM subscription WHERE name = wanted COLLATE "C" AND definition::json -> 'webhook' IS NULL;
  IF FOUND THEN
    RETURN found_one;
  ELSIF EXISTS (SELECT FROM subscription WHERE name = wanted COLLATE "C") THEN
    RAISE 'subscription % is delivered by webhook', quote_literal(wanted)
    USING ERRCODE = 'wrong_object_type', HINT = 'Create another subscription without "webhook".';
  END IF;
  RAISE 'subscription % does not exist', quote_nullable(wanted)
  USING ERRCODE = 'undefined_object', HINT = 'Create it at the consumer with PUT /subscriptions/{name}.';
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
  -- is taken alone.
  UPDATE subscription_event SET ready = (attempts < 2)::integer, retry_at = CASE WHEN attempts > 1 THEN subscription_now() END
  WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1)
  RETURNING CASE ready WHEN 1 THEN position END INTO ready_at;
  -- A ready row keeps the bound below its successors, but a failed one does not.
  IF had_failed AND ready_at IS NOT NULL THEN
    INSERT INTO subscription_bound (subscription, version, position) VALUES (own, 0, ready_at) ON CONFLICT DO NOTHING;
  END IF;
END $$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_now() RETURNS bigint
    LANGUAGE sql
    AS $$SELECT CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)$$;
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
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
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
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $_$
DECLARE
  own pg_catalog.record := subscription_for_workers(subscription);
  place pg_catalog.name;
  wanted constant integer := subscription_batch_size(max_events);
  has_taken boolean;
BEGIN
  PERFORM subscription_require_role(own.name, own.definition);
  FOR place IN SELECT * FROM subscription_schemas() WHERE own.paused_at IS NULL ORDER BY gen_random_uuid() LOOP
    IF place COLLATE "C" = current_schema() THEN
      -- In a node this schema never has events, and looking for them costs far more.
      CONTINUE WHEN pg_relation_size('subscription_event') = 0;
      RETURN QUERY SELECT * FROM subscription_take(own.id, wanted);
      has_taken := FOUND;
    ELSE
      BEGIN
        RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own.id, wanted;
        has_taken := FOUND;
      EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
        -- The consumer reports such a source. It must not stop the others.
        RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
      END;
    END IF;
    IF has_taken THEN
      PERFORM set_config('inorder.taken_' || own.id, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $_$;
CREATE FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take_with_context(subscription text, max_events double precision DEFAULT 100) RETURNS TABLE(source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json, committed_at timestamp with time zone, traceparent text, attempt integer)
    LANGUAGE plpgsql
    SET search_path TO 'inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8', 'pg_temp'
    AS $$
DECLARE
  contexts pg_catalog.text[];
  used integer := 0;
BEGIN
  PERFORM set_config('inorder.context', 'wanted', true);
  FOR source, flow_id, seq, event_id, kind, schema, payload IN SELECT * FROM take(subscription, max_events) LOOP
    IF used = 0 THEN
      contexts := nullif(current_setting('inorder.context'), 'wanted');
    END IF;
    committed_at := to_timestamp(0) + contexts[used + 1]::bigint * interval '1 millisecond';
    traceparent := contexts[used + 2];
    attempt := contexts[used + 3];
    used := used + 3;
    RETURN NEXT;
  END LOOP;
  PERFORM set_config('inorder.context', '', true);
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
CREATE TABLE inbox.deletion (
    one integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    events bigint DEFAULT 0 NOT NULL,
    started_at_base bigint DEFAULT 0 NOT NULL,
    CONSTRAINT deletion_is_one_row CHECK ((one = 1))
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
CREATE VIEW inbox.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox.inbox_pending) left_over;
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
ALTER TABLE inbox.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    CONSTRAINT subscription_event_is_ready_or_failed CHECK (((ready = 0) OR (retry_at IS NULL)))
);
CREATE TABLE inbox.subscription_feed (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    incarnation text NOT NULL,
    watched bigint,
    watched_xmax text
);
CREATE VIEW inbox.subscription_head AS
 SELECT own.subscription,
    own.flow_id,
    own.seq,
    own."position",
    own.ready,
    own.retry_at,
    own.xmax AS taker,
    ((own.xmax <> '0'::xid) AND (own.xmax <> own.xmin)) AS is_taken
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
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deletion (
    one integer NOT NULL,
    "position" bigint DEFAULT 0 NOT NULL,
    events bigint DEFAULT 0 NOT NULL,
    started_at_base bigint DEFAULT 0 NOT NULL,
    CONSTRAINT deletion_is_one_row CHECK ((one = 1))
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
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.ledgers AS
 SELECT (done.applied + left_over.waiting) AS accepted,
    done.applied
   FROM ( SELECT COALESCE(max(effect."position"), (0)::bigint) AS applied
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect) done,
    ( SELECT count(*) AS waiting
           FROM inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_pending) left_over;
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
ALTER TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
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
    CONSTRAINT subscription_event_is_ready_or_failed CHECK (((ready = 0) OR (retry_at IS NULL)))
);
CREATE TABLE inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed (
    subscription bigint NOT NULL,
    "position" bigint NOT NULL,
    incarnation text NOT NULL,
    watched bigint,
    watched_xmax text
);
CREATE VIEW inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_head AS
 SELECT own.subscription,
    own.flow_id,
    own.seq,
    own."position",
    own.ready,
    own.retry_at,
    own.xmax AS taker,
    ((own.xmax <> '0'::xid) AND (own.xmax <> own.xmin)) AS is_taken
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
    CONSTRAINT upstream_is_one_row CHECK ((one = 1))
);
INSERT INTO inbox.act VALUES (1, 1763849070323, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'ledger');
INSERT INTO inbox.act VALUES (2, 1763849072579, 'pause', NULL, NULL, 'anna', 'ticket 42', NULL, NULL, NULL, 'audit');
INSERT INTO inbox.act VALUES (3, 1764108370281, 'void', 'parcel:voided', NULL, 'anna', 'ticket 42', 'voided1', 1, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', NULL);
INSERT INTO inbox.audit VALUES (1, '{"at":"2025-11-22T22:04:14.865955365Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', '158ca528b3c7f750841dc98412b7360c3e88d1905e761e671a89aa17c54c6a75');
INSERT INTO inbox.audit VALUES (2, '{"at":"2025-11-22T22:04:15.185313190Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', '29c578adea4517a56628eefe41777558c268a6c7f30e4df609f870323ef52c6b');
INSERT INTO inbox.audit VALUES (3, '{"at":"2025-11-22T22:04:16.038070269Z","act":"create","subject":"subscription mail","actor":"","reason":""}', '4d4af420e04f44ed3ae0449efddc8cae06eda175bd7c3ae276945b50a45526a2');
INSERT INTO inbox.audit VALUES (4, '{"at":"2025-11-22T22:04:29.746402404Z","act":"create","subject":"subscription ledger","actor":"","reason":""}', '14784dac9481bb5705fe5e843a799d30929219d7842f28bba254380355c0a5cb');
INSERT INTO inbox.audit VALUES (5, '{"at":"2025-11-22T22:04:30.323261787Z","act":"pause","subject":"subscription ledger","actor":"anna","reason":"ticket 42"}', '0057f081629933403f817bca17e1312517e38f6f0b29d9dfcef67d2c5565ec23');
INSERT INTO inbox.audit VALUES (6, '{"at":"2025-11-22T22:04:31.225371646Z","act":"create","subject":"subscription stock","actor":"","reason":""}', '44c683644b80dd4c24b844d9551ec447bfcdc86837c83eea5233609678944791');
INSERT INTO inbox.audit VALUES (7, '{"at":"2025-11-22T22:04:32.102220334Z","act":"create","subject":"subscription audit","actor":"","reason":""}', '846796a27f240848fd0711c2c9b70570bfa907a610b5196147b9b7d6dd6319cb');
INSERT INTO inbox.audit VALUES (8, '{"at":"2025-11-22T22:04:32.579963334Z","act":"pause","subject":"subscription audit","actor":"anna","reason":"ticket 42"}', 'cccf419fdbfab25d5e0b1692a1acc08876fcbf0d621b807ba1528465ed0f188a');
INSERT INTO inbox.audit VALUES (9, '{"at":"2025-11-22T22:04:35.887337466Z","act":"take_events","subject":"source 2dd63c34-0caa-4abe-a1a0-5d7f3a46284a","actor":"","reason":""}', 'df37aac9d909386d545666232e6e57f8d19ccd6350e94537871d542603e7b9f1');
INSERT INTO inbox.audit VALUES (10, '{"at":"2025-11-25T22:06:10.281431743Z","act":"void","subject":"event voided1","actor":"anna","reason":"ticket 42"}', 'af9b4ced1a58e9bd909d25864e3935b9090c3762c82605635ccb103503a1936b');
INSERT INTO inbox.deletion VALUES (1, 0, 0, 0);
INSERT INTO inbox.effect VALUES (1, 'archived1', 'order:archived', 1, 'order.placed', 0, 1763849076557, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (2, 'archived2', 'order:archived', 2, 'order.paid', 0, 1763849079821, NULL, NULL, 'paid');
INSERT INTO inbox.effect VALUES (3, 'archived3', 'order:archived', 3, 'order.shipped', 0, 1763849079821, NULL, NULL, 'shipped');
INSERT INTO inbox.effect VALUES (4, 'handled1', 'order:handled', 1, 'order.placed', 0, 1764108352594, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (5, 'failing1', 'order:failing', 1, 'order.placed', 0, 1764108354746, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (6, 'failing2', 'order:failing', 2, 'order.paid', 0, 1764108360279, NULL, NULL, 'paid');
INSERT INTO inbox.effect VALUES (7, 'failing3', 'order:failing', 3, 'order.shipped', 0, 1764108362162, NULL, NULL, 'shipped');
INSERT INTO inbox.effect VALUES (8, 'waiting1', 'order:waiting', 1, 'order.placed', 0, 1764108366923, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (9, 'waiting2', 'order:waiting', 2, 'order.item_added', 0, 1764108366923, NULL, NULL, 'placed');
INSERT INTO inbox.effect VALUES (10, 'voided1', 'parcel:voided', 1, 'parcel.sent', 0, 1764108370330, NULL, '(unknown)', '(unknown)');
INSERT INTO inbox.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}');
INSERT INTO inbox.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}');
INSERT INTO inbox.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.paid', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.shipped', 'order');
INSERT INTO inbox.flow_type_event VALUES ('order.item_added', 'order');
INSERT INTO inbox.identity VALUES (1, 'bc634bef-de1d-4c52-b2fa-499b94ce6e0a', '7575673871638838270-5', 1229868867, 16, 1, NULL, '2025-11-22T22:04:08.707731953Z');
INSERT INTO inbox.inbox_log VALUES (3, 'archived3', 'order:archived', 3, '{"event_id":"archived3","flow_id":"order:archived","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1763849079705, 0, 1763849075101);
INSERT INTO inbox.inbox_log VALUES (4, 'handled1', 'order:handled', 1, '{"event_id":"handled1","flow_id":"order:handled","kind":"order.placed","payload":{"total":12.50},"schema":1,"seq":1}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1764108352014, 0, 1764108350557);
INSERT INTO inbox.inbox_log VALUES (5, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":12.50},"schema":1,"seq":1}', NULL, 1764108354634, 0, 1764108352026);
INSERT INTO inbox.inbox_log VALUES (6, 'failing2', 'order:failing', 2, '{"event_id":"failing2","flow_id":"order:failing","kind":"order.paid","payload":{},"schema":1,"seq":2}', NULL, 1764108360254, 0, 1764108359994);
INSERT INTO inbox.inbox_log VALUES (7, 'failing3', 'order:failing', 3, '{"event_id":"failing3","flow_id":"order:failing","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1764108362138, 0, 1764108361356);
INSERT INTO inbox.inbox_log VALUES (8, 'waiting1', 'order:waiting', 1, '{"event_id":"waiting1","flow_id":"order:waiting","kind":"order.placed","payload":{"name":"Müller 订单","total":100},"schema":1,"seq":1}', NULL, 1764108366903, 0, 1764108366404);
INSERT INTO inbox.inbox_log VALUES (9, 'waiting2', 'order:waiting', 2, '{"event_id":"waiting2","flow_id":"order:waiting","kind":"order.item_added","payload":{"item":7},"schema":1,"seq":2}', NULL, 1764108366903, 0, 1764108366634);
INSERT INTO inbox.inbox_log VALUES (10, 'blocked1', 'parcel:blocked', 1, '{"event_id":"blocked1","flow_id":"parcel:blocked","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1764108368617, 0, 1764108368346);
INSERT INTO inbox.inbox_log VALUES (11, 'voided1', 'parcel:voided', 1, '{"event_id":"voided1","flow_id":"parcel:voided","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1764108369283, 1, 1764108368418);
INSERT INTO inbox.inbox_pending VALUES (10, 1, 'parcel:blocked', 'blocked', 'unknown_kind');
INSERT INTO inbox.projection VALUES ('order:archived', 3, 'shipped', 0, 0, 'sha256:3f37c634dedb0674040083d847f7a526abc4b2610d7c46a255b0b1b361521fe9', 'order', NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('order:handled', 1, 'placed', 0, 0, 'sha256:a1c1e56dfb2c74b12735e738a2a408a02193f9aa8b91a32f7a546cb2cf72e7b0', 'order', NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('order:failing', 3, 'shipped', 0, 0, 'sha256:49f437392042d4bae4bde98367da9e813a3055c2ce09d0c4b9ac9ccf6ffd1276', 'order', NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('order:waiting', 2, 'placed', 0, 0, 'sha256:4f31229a930d1dc8bb1411898351f221ab2939d2ba0364479936eec951826354', 'order', NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection VALUES ('parcel:voided', 1, '(unknown)', 0, 0, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', 'parcel', NULL, NULL, NULL, NULL);
INSERT INTO inbox.projection_data VALUES ('order:archived', '{"by":"card","total":12.50}');
INSERT INTO inbox.projection_data VALUES ('order:handled', '{"total":12.50}');
INSERT INTO inbox.projection_data VALUES ('order:failing', '{"total":12.50}');
INSERT INTO inbox.projection_data VALUES ('order:waiting', '{"item":7,"name":"Müller 订单","total":100}');
INSERT INTO inbox.schema_support VALUES (1, 1);
INSERT INTO inbox.source VALUES (2, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (94, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (95, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (167, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (169, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (170, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (171, NULL, NULL, NULL, NULL, NULL);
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
INSERT INTO inbox.source VALUES (225, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (226, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (189, NULL, 1, 3, 'archived3', NULL);
INSERT INTO inbox.source VALUES (201, NULL, 1, 5, 'failing1', NULL);
INSERT INTO inbox.source VALUES (3, NULL, 1, 7, 'failing3', NULL);
INSERT INTO inbox.source VALUES (224, NULL, 1, 11, 'voided1', NULL);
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
INSERT INTO inbox.source VALUES (1, '2dd63c34-0caa-4abe-a1a0-5d7f3a46284a', NULL, NULL, NULL, NULL);
INSERT INTO inbox.source VALUES (172, NULL, 1, 1, 'archived1', NULL);
INSERT INTO inbox.source VALUES (165, NULL, 1, 4, 'handled1', NULL);
INSERT INTO inbox.source VALUES (96, NULL, 1, 6, 'failing2', NULL);
INSERT INTO inbox.source VALUES (237, NULL, 1, 9, 'waiting2', NULL);
INSERT INTO inbox.source VALUES (93, NULL, 1, 10, 'blocked1', NULL);
INSERT INTO inbox.stall VALUES (1, 'parcel:blocked', 1, 'blocked1', 'unknown_kind', '2025-11-25T22:06:08.672Z', NULL);
INSERT INTO inbox.subscription VALUES ('stock', 127858782798706, '{"kinds":["order.*"],"from":"now"}', 0, '{"bc634bef-de1d-4c52-b2fa-499b94ce6e0a":0}', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('audit', 2476840725828, '{"kinds":["order.*","log.*"],"from":"now"}', 0, '{"bc634bef-de1d-4c52-b2fa-499b94ce6e0a":0}', 1763849072520, 'ticket 42', NULL, NULL, NULL, NULL);
INSERT INTO inbox.subscription VALUES ('mail', 275822904417687, '{"kinds":["order.*"],"from":"now","webhook":{"url":"http://127.0.0.1:18099/mail","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":16,"timeout_ms":15000,"temporary":false}}', 1, '{"bc634bef-de1d-4c52-b2fa-499b94ce6e0a":0}', NULL, NULL, NULL, NULL, NULL, '2025-11-25 22:06:23.74952+00');
INSERT INTO inbox.subscription VALUES ('ledger', 45997008978781, '{"kinds":["order.*","log.*"],"from":"now","webhook":{"url":"http://127.0.0.1:18099/ledger","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"],"concurrency":2,"timeout_ms":15000,"temporary":false}}', 0, '{"bc634bef-de1d-4c52-b2fa-499b94ce6e0a":0}', 1763849070188, 'ticket 42', NULL, NULL, NULL, '2025-11-25 22:06:23.328293+00');
INSERT INTO inbox.subscription_bound VALUES (2476840725828, 1, 1, NULL);
INSERT INTO inbox.subscription_bound VALUES (127858782798706, 4, 8, NULL);
INSERT INTO inbox.subscription_cursor VALUES (275822904417687, 3, 'order:archived');
INSERT INTO inbox.subscription_cursor VALUES (127858782798706, 3, 'order:archived');
INSERT INTO inbox.subscription_cursor VALUES (275822904417687, 1, 'order:failing');
INSERT INTO inbox.subscription_cursor VALUES (275822904417687, 1, 'order:handled');
INSERT INTO inbox.subscription_cursor VALUES (127858782798706, 1, 'order:handled');
INSERT INTO inbox.subscription_cursor VALUES (127858782798706, 1, 'order:failing');
INSERT INTO inbox.subscription_cursor VALUES (275822904417687, 2, 'order:waiting');
INSERT INTO inbox.subscription_event VALUES (2476840725828, 1, 1, 0, 1, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 2, 2, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 3, 3, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 1, 1, 0, 1, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 2, 2, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 3, 3, 0, 0, 'order:archived', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 1, 4, 0, 1, 'order:handled', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 1, 4, 0, 1, 'order:handled', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 1, 5, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 1, 5, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 2, 6, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (275822904417687, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 2, 6, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (127858782798706, 3, 7, 0, 0, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (127858782798706, 2, 6, 1, 0, 'order:failing', 'out of stock', 1764108365284, 1764108366180);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (45997008978781, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (2476840725828, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (127858782798706, 1, 8, 0, 1, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (127858782798706, 2, 9, 0, 0, 'order:waiting', NULL, NULL, NULL);
INSERT INTO inbox.subscription_event VALUES (275822904417687, 2, 6, 5, 0, 'order:failing', 'status 500', 1764108374172, 1764108388437);
INSERT INTO inbox.subscription_feed VALUES (45997008978781, 10, 'bc634bef-de1d-4c52-b2fa-499b94ce6e0a', NULL, NULL);
INSERT INTO inbox.subscription_feed VALUES (127858782798706, 10, 'bc634bef-de1d-4c52-b2fa-499b94ce6e0a', NULL, NULL);
INSERT INTO inbox.subscription_feed VALUES (2476840725828, 10, 'bc634bef-de1d-4c52-b2fa-499b94ce6e0a', NULL, NULL);
INSERT INTO inbox.subscription_feed VALUES (275822904417687, 10, 'bc634bef-de1d-4c52-b2fa-499b94ce6e0a', NULL, NULL);
INSERT INTO inbox.typed_archive VALUES (1, 'archived1', 'order:archived', 1, 1763849075887, '{"event_id":"archived1","flow_id":"order:archived","kind":"order.placed","payload":{"total":12.50},"schema":1,"seq":1}', NULL, 1763849074396);
INSERT INTO inbox.typed_archive VALUES (2, 'archived2', 'order:archived', 2, 1763849079705, '{"event_id":"archived2","flow_id":"order:archived","kind":"order.paid","payload":{"by":"card"},"schema":1,"seq":2}', NULL, 1763849074831);
INSERT INTO inbox.upstream VALUES (1, NULL, '', 0, 0, '', 0, 0, NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (1, '{"at":"2025-11-25T22:06:13.748415288Z","act":"take_events","subject":"source ca020556-75c7-4975-a8c3-11dfa8059fd8","actor":"","reason":""}', 'd56e9345acd3748bf4512899762df0295673827756c007bc46b122c9093cb8a4');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (2, '{"at":"2025-11-25T22:06:14.181552273Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', '388b13e80227312319fc3434d72750961d0b392ebb23f82b7fe984655e1881eb');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.audit VALUES (3, '{"at":"2025-11-25T22:06:14.252365753Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', '165f68a83e8a5aa41990f383326f91c969187ce39e7edc8b5e046f3ab8ed7379');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deletion VALUES (1, 0, 0, 0);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect VALUES (1, 'failing1', 'order:failing', 1, 'order.placed', 0, 1764108374488, NULL, NULL, 'placed');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.identity VALUES (1, '12eab4f3-33e0-49a4-83c3-2f498a67a544', '7575673871638838270-5', 1229868867, 16, 1, NULL, '2025-11-25T22:06:12.151065074Z');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.inbox_log VALUES (1, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":5},"schema":1,"seq":1}', NULL, 1764108374456, 0, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.projection VALUES ('order:failing', 1, 'placed', 0, 0, 'sha256:53a24c871dc12c3b01a595225d57fbab50ea0b6dcc0c7e7f8ac1fb0f0e3ce5d6', 'order', NULL, NULL, NULL, NULL);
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
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound VALUES (2476840725828, 1, 1, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound VALUES (127858782798706, 1, 1, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor VALUES (275822904417687, 1, 'order:failing');
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (2476840725828, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (45997008978781, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_event VALUES (127858782798706, 1, 1, 0, 1, 'order:failing', NULL, NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (2476840725828, 1, '12eab4f3-33e0-49a4-83c3-2f498a67a544', NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (45997008978781, 1, '12eab4f3-33e0-49a4-83c3-2f498a67a544', NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (275822904417687, 1, '12eab4f3-33e0-49a4-83c3-2f498a67a544', NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_feed VALUES (127858782798706, 1, '12eab4f3-33e0-49a4-83c3-2f498a67a544', NULL, NULL);
INSERT INTO inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.upstream VALUES (1, NULL, '', 0, 0, '', 0, 0, NULL, NULL, NULL);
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
ALTER TABLE ONLY inbox.deletion
    ADD CONSTRAINT deletion_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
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
ALTER TABLE ONLY inbox.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox.subscription_bound
    ADD CONSTRAINT subscription_bound_pkey PRIMARY KEY (subscription, version, "position");
ALTER TABLE ONLY inbox.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id, seq);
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
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.deletion
    ADD CONSTRAINT deletion_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect
    ADD CONSTRAINT effect_of_a_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.effect
    ADD CONSTRAINT effect_pkey PRIMARY KEY ("position");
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
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.schema_support
    ADD CONSTRAINT schema_support_pkey PRIMARY KEY (schema);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.source
    ADD CONSTRAINT source_pkey PRIMARY KEY (one);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall
    ADD CONSTRAINT stall_of_a_flow_is_one UNIQUE (flow_id);
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_bound
    ADD CONSTRAINT subscription_bound_pkey PRIMARY KEY (subscription, version, "position");
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_cursor
    ADD CONSTRAINT subscription_cursor_pkey PRIMARY KEY (subscription, flow_id, seq);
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
ALTER TABLE ONLY inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.upstream
    ADD CONSTRAINT upstream_pkey PRIMARY KEY (one);
CREATE INDEX act_on_event ON inbox.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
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
CREATE INDEX subscription_event_ready ON inbox.subscription_event USING btree (subscription, "position") WHERE (ready = 1);
CREATE INDEX typed_archive_page ON inbox.typed_archive USING btree (flow_id, (("position" + 0))) WHERE ((seq + 0) > 16);
CREATE INDEX act_on_event ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree ("position") WHERE (event_id IS NOT NULL);
CREATE INDEX act_on_flow ON inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.act USING btree (flow_id, "position") WHERE (flow_id IS NOT NULL);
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
REVOKE ALL ON FUNCTION inbox.subscribe(subscription text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_audit(action text, wanted text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.subscription_create(wanted text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox.take(subscription text, max_events double precision) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.fail(subscription text, flow_id text, seq bigint, error text, source text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscribe(subscription text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_audit(action text, wanted text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.subscription_create(wanted text, kinds text[], start text) FROM PUBLIC;
REVOKE ALL ON FUNCTION inbox_ca020556_75c7_4975_a8c3_11dfa8059fd8.take(subscription text, max_events double precision) FROM PUBLIC;
