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
CREATE SCHEMA outbox;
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
SET default_tablespace = '';
SET default_table_access_method = heap;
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
INSERT INTO outbox.audit VALUES (1, '{"at":"2025-11-27T10:34:59.117279420Z","act":"register_flow_type","subject":"flow type log sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844","actor":"","reason":""}', '1f740887526862b9b773b10db91489b50d1183e21c9d68dfb8ecb67db4cfd1a9');
INSERT INTO outbox.audit VALUES (2, '{"at":"2025-11-27T10:34:59.138799500Z","act":"register_flow_type","subject":"flow type order sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c","actor":"","reason":""}', '831670af28231439a4436c83a7745f0dd41861cb8971e4a4a635e41ec8251d8e');
INSERT INTO outbox.audit VALUES (3, '{"at":"2025-11-30T10:35:30.743180017Z","act":"register_flow_type","subject":"flow type parcel sha256:1a71c164cb0277d38578e26c3070ef22e265e447dde9ceb548319378e7b9c024","actor":"","reason":""}', '4dfde19b5b2b6435186cc8ec0989f1913134bd8d4ff5d7a4d1b7abf2861e1023');
INSERT INTO outbox.consumer_pairing VALUES ('4825b8c4-0263-340a-933f-c629b8ceab6c', 'http://127.0.0.1:22082', 'paired', 0, 1764498929045);
INSERT INTO outbox.consumer_position VALUES (1, 'dd6e3199-4b67-4dd3-87ae-673641487de8.10.257fdd5e.2_3-1764498931087.ue12ef31403e15ef8', 1, NULL, 1, NULL, 1, '94821b96df0d.94821b96df0d.0.1764239703195');
INSERT INTO outbox.deletion VALUES (1, 0, 0, 0);
INSERT INTO outbox.dispatch_state VALUES (18, NULL, false, '919-0-9223372036854775807', '{}', NULL, NULL, NULL, 1764499523429, NULL);
INSERT INTO outbox.epoch VALUES (1, '7458de8e-e2fa-479a-81fa-178927c023b8', 1764239699193, NULL, NULL, NULL, NULL, '4954 16524 services', '7728828601178227688 16384 16524');
INSERT INTO outbox.feed VALUES (1, '9f2da546-d7f0-4c31-b9c6-d7d01a645c3f');
INSERT INTO outbox.flow_applied VALUES ('order:archived', 3, 1764239706583);
INSERT INTO outbox.flow_applied VALUES ('order:handled', 1, 1764498929522);
INSERT INTO outbox.flow_applied VALUES ('order:failing', 3, 1764498930177);
INSERT INTO outbox.flow_applied VALUES ('order:waiting', 2, 1764498930610);
INSERT INTO outbox.flow_applied VALUES ('parcel:voided', 1, 1764498931157);
INSERT INTO outbox.flow_state VALUES ('order:archived', 3, 'shipped', 0, 'sha256:32bee35834261065287aa59bd8903a24aad733c82acd2682aff89c3e45b56934', 'order', NULL);
INSERT INTO outbox.flow_state VALUES ('order:handled', 1, 'placed', 0, 'sha256:a402cf6c5ac082f2a67395dfdf751f93f39408d99d4fd22f46339575082382e2', 'order', NULL);
INSERT INTO outbox.flow_state VALUES ('order:failing', 3, 'shipped', 0, 'sha256:93a30fc84ebbaf73329470fb5f9ce3de603f4e3dfc236f8d452cd607ae67f08a', 'order', NULL);
INSERT INTO outbox.flow_state VALUES ('order:waiting', 2, 'placed', 0, 'sha256:4f31229a930d1dc8bb1411898351f221ab2939d2ba0364479936eec951826354', 'order', NULL);
INSERT INTO outbox.flow_state VALUES ('parcel:blocked', 1, 'open', 0, 'sha256:51bd7bd05516335307df1a5506dc761e05cc150d0ed038f97c72b8d2e6cfa156', 'parcel', NULL);
INSERT INTO outbox.flow_state VALUES ('parcel:voided', 1, 'open', 0, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', 'parcel', NULL);
INSERT INTO outbox.flow_state VALUES ('log:unsent', 1, 'open', 0, 'sha256:cfff40a9a95204717db66a6d0107430415892e585bbabd32c936f8c7f40cfdfb', 'log', NULL);
INSERT INTO outbox.flow_type VALUES ('log', 'sha256:d9b864032541a376209ab3b29926c778854ac8c8489a68ed1157167527935844', '{"type":"log"}', DEFAULT, DEFAULT);
INSERT INTO outbox.flow_type VALUES ('order', 'sha256:b6e265e6f28d3db9b300c4c94b0766ef8e9027488165bab7b15b9f1023af676c', '{"events":{"placed":{"1":{"properties":{"total":{"minimum":0,"type":"number"}},"required":["total"],"type":"object"}}},"initial":"new","projection":"merge","states":{"cancelled":{"final":true},"new":{"on":{"placed":"placed"}},"paid":{"on":{"shipped":"shipped"}},"placed":{"on":{"cancelled":"cancelled","item_added":"placed","paid":"paid"}},"shipped":{"final":true}},"type":"order"}', DEFAULT, DEFAULT);
INSERT INTO outbox.flow_type VALUES ('parcel', 'sha256:1a71c164cb0277d38578e26c3070ef22e265e447dde9ceb548319378e7b9c024', '{"type":"parcel"}', DEFAULT, DEFAULT);
INSERT INTO outbox.flow_type_event VALUES ('order.placed', 'order');
INSERT INTO outbox.flow_type_event VALUES ('order.paid', 'order');
INSERT INTO outbox.flow_type_event VALUES ('order.shipped', 'order');
INSERT INTO outbox.flow_type_event VALUES ('order.item_added', 'order');
INSERT INTO outbox.flow_type_event VALUES ('parcel.sent', 'parcel');
INSERT INTO outbox.flow_type_event VALUES ('log.written', 'log');
INSERT INTO outbox.identity VALUES (1, '7458de8e-e2fa-479a-81fa-178927c023b8', '7728828601178227688-16384', 1229868880, 22, 1, NULL, '2025-11-27T10:34:58.578376799Z', 23, '0.4', 'its tables');
INSERT INTO outbox.outbox_acceptance VALUES (3, 1, 1764239706297);
INSERT INTO outbox.outbox_acceptance VALUES (4, 4, 1764498929424);
INSERT INTO outbox.outbox_acceptance VALUES (5, 5, 1764498929778);
INSERT INTO outbox.outbox_acceptance VALUES (7, 6, 1764498930157);
INSERT INTO outbox.outbox_acceptance VALUES (8, 8, 1764498930378);
INSERT INTO outbox.outbox_acceptance VALUES (9, 9, 1764498930485);
INSERT INTO outbox.outbox_acceptance VALUES (10, 10, 1764498930816);
INSERT INTO outbox.outbox_acceptance VALUES (11, 11, 1764498930989);
INSERT INTO outbox.outbox_log VALUES (3, 'archived3', 'order:archived', 3, '{"event_id":"archived3","flow_id":"order:archived","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1764239703540, NULL, 'sha256:32bee35834261065287aa59bd8903a24aad733c82acd2682aff89c3e45b56934');
INSERT INTO outbox.outbox_log VALUES (4, 'handled1', 'order:handled', 1, '{"event_id":"handled1","flow_id":"order:handled","kind":"order.placed","payload":{"total":12.5},"schema":1,"seq":1}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1764498923881, NULL, 'sha256:a402cf6c5ac082f2a67395dfdf751f93f39408d99d4fd22f46339575082382e2');
INSERT INTO outbox.outbox_log VALUES (5, 'failing1', 'order:failing', 1, '{"event_id":"failing1","flow_id":"order:failing","kind":"order.placed","payload":{"total":12.5},"schema":1,"seq":1}', NULL, 1764498929692, NULL, 'sha256:5d1ff18e171de42a3dc40adc6a351c4b5f7736a571c88c8c97829b54a88a17c9');
INSERT INTO outbox.outbox_log VALUES (6, 'failing2', 'order:failing', 2, '{"event_id":"failing2","flow_id":"order:failing","kind":"order.paid","payload":{},"schema":1,"seq":2}', NULL, 1764498930087, NULL, 'sha256:074db3c869982bfcd3adf2c8ab171909840db0b2816ab82e44b5a0725adf9f50');
INSERT INTO outbox.outbox_log VALUES (7, 'failing3', 'order:failing', 3, '{"event_id":"failing3","flow_id":"order:failing","kind":"order.shipped","payload":{},"schema":1,"seq":3}', NULL, 1764498930098, NULL, 'sha256:93a30fc84ebbaf73329470fb5f9ce3de603f4e3dfc236f8d452cd607ae67f08a');
INSERT INTO outbox.outbox_log VALUES (8, 'waiting1', 'order:waiting', 1, '{"event_id":"waiting1","flow_id":"order:waiting","kind":"order.placed","payload":{"name":"Müller 订单","total":100},"schema":1,"seq":1}', NULL, 1764498930308, NULL, 'sha256:42406649cec87c3b88623d78dcfe4253ca02628b4384907570afdc2980a55f2f');
INSERT INTO outbox.outbox_log VALUES (9, 'waiting2', 'order:waiting', 2, '{"event_id":"waiting2","flow_id":"order:waiting","kind":"order.item_added","payload":{"item":7},"schema":1,"seq":2}', NULL, 1764498930337, NULL, 'sha256:4f31229a930d1dc8bb1411898351f221ab2939d2ba0364479936eec951826354');
INSERT INTO outbox.outbox_log VALUES (10, 'blocked1', 'parcel:blocked', 1, '{"event_id":"blocked1","flow_id":"parcel:blocked","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1764498930763, NULL, 'sha256:51bd7bd05516335307df1a5506dc761e05cc150d0ed038f97c72b8d2e6cfa156');
INSERT INTO outbox.outbox_log VALUES (11, 'voided1', 'parcel:voided', 1, '{"event_id":"voided1","flow_id":"parcel:voided","kind":"parcel.sent","payload":{},"schema":1,"seq":1}', NULL, 1764498930921, NULL, 'sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd');
INSERT INTO outbox.outbox_log VALUES (12, 'unsent1', 'log:unsent', 1, '{"event_id":"unsent1","flow_id":"log:unsent","kind":"log.written","payload":{"line":"a\u0000b"},"schema":1,"seq":1}', NULL, 1764498935055, NULL, 'sha256:cfff40a9a95204717db66a6d0107430415892e585bbabd32c936f8c7f40cfdfb');
INSERT INTO outbox.outbox_pending VALUES (12, 1, '964', false, 'log:unsent');
INSERT INTO outbox.stall VALUES ('parcel:blocked', 1, 'blocked1', 'unknown_kind', '2025-11-30T10:35:30.811Z', 0);
INSERT INTO outbox.typed_archive VALUES (1, 'archived1', 'order:archived', 1, 1764239703459, 1764239706297, 'sha256:23e92333b936d67feae94096c851aee914f0a8ca6da2d973087801060c37e66e', '{"event_id":"archived1","flow_id":"order:archived","kind":"order.placed","payload":{"total":12.5},"schema":1,"seq":1}');
INSERT INTO outbox.typed_archive VALUES (2, 'archived2', 'order:archived', 2, 1764239703509, 1764239706297, 'sha256:e799f3ae81477ee43f0c349edbba6f69024e2026fb2b2e72f9961dca346e93ab', '{"event_id":"archived2","flow_id":"order:archived","kind":"order.paid","payload":{"by":"card"},"schema":1,"seq":2}');
INSERT INTO outbox.unhandled VALUES ('order:handled', 1, 'audit', 'paused', '2025-11-30T10:35:29.338Z', 'ticket 42');
INSERT INTO outbox.unhandled VALUES ('order:waiting', 1, 'audit', 'paused', '2025-11-30T10:35:30.372Z', 'ticket 42');
INSERT INTO outbox.unhandled VALUES ('order:archived', 1, 'audit', 'paused', '2025-11-27T10:35:06.182Z', 'ticket 42');
INSERT INTO outbox.unhandled VALUES ('order:failing', 2, 'mail', 'failing', '2025-11-30T10:35:30.134Z', 'status 500');
INSERT INTO outbox.voided VALUES ('sha256:cca76fa7bcca0126899d9be3c943057d5d81ba4a18ea139be4db98bbc6c343fd', 'parcel:voided', 1, 'anna', 'ticket 42', 1);
SELECT pg_catalog.setval('outbox.dispatch_wakeup_position_seq', 1, false);
SELECT pg_catalog.setval('outbox.outbox_position_seq', 12, true);
SELECT pg_catalog.setval('outbox.redelivery_position_seq', 1, false);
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
CREATE TRIGGER acknowledged_wake AFTER DELETE ON outbox.acknowledged FOR EACH ROW EXECUTE FUNCTION outbox.dispatch_wake();
CREATE TRIGGER flow_insert INSTEAD OF INSERT ON outbox.flow FOR EACH ROW EXECUTE FUNCTION outbox.flow_insert();
CREATE TRIGGER outbox_delete AFTER DELETE ON outbox.outbox_log REFERENCING OLD TABLE AS gone FOR EACH STATEMENT EXECUTE FUNCTION outbox.outbox_delete();
CREATE TRIGGER outbox_insert INSTEAD OF INSERT ON outbox.outbox FOR EACH ROW EXECUTE FUNCTION outbox.outbox_insert();
CREATE TRIGGER outbox_position BEFORE INSERT ON outbox.outbox_log FOR EACH STATEMENT WHEN (((pg_trigger_depth() = 0) AND (current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text))) EXECUTE FUNCTION outbox.position_refresh();
CREATE TRIGGER quarantine_wake AFTER DELETE OR UPDATE OF holds ON outbox.quarantine FOR EACH ROW WHEN ((old.holds = 1)) EXECUTE FUNCTION outbox.dispatch_wake();
CREATE TRIGGER redelivery_position BEFORE INSERT ON outbox.redelivery FOR EACH STATEMENT WHEN ((current_setting('inorder.has_position'::text, true) IS DISTINCT FROM 'on'::text)) EXECUTE FUNCTION outbox.position_refresh();
ALTER TABLE ONLY outbox.flow_type_event
    ADD CONSTRAINT flow_type_event_type_fkey FOREIGN KEY (type) REFERENCES outbox.flow_type(type);
ALTER TABLE ONLY outbox.quarantine
    ADD CONSTRAINT quarantine_event_id_fkey FOREIGN KEY (event_id) REFERENCES outbox.outbox_log(event_id);
ALTER TABLE ONLY outbox.redelivery
    ADD CONSTRAINT redelivery_event_id_fkey FOREIGN KEY (event_id) REFERENCES outbox.outbox_log(event_id);
REVOKE ALL ON FUNCTION outbox.append(flow_id text, kind text, payload anycompatible, event_id text, expected_seq bigint, schema double precision, traceparent text) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.append_validated(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer, traceparent text, digest text) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.erase(flow_id text, actor text, reason text, dry_run boolean) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.position_refresh() FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.read_events(flow_id text, after_seq bigint) FROM PUBLIC;
REVOKE ALL ON FUNCTION outbox.read_flow(flow_id text, type text) FROM PUBLIC;
