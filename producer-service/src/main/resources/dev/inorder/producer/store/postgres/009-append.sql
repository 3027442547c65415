-- append is for applications, and append_validated for the Java library; the other functions are internal. At each
-- start the producer sets the search_path of those that have one to their own schema.

-- What append needs of a definition: the state machine, and the schema versions of each event without their schemas.
CREATE FUNCTION append_rules(definition text) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
  SELECT jsonb_build_object('initial', whole ->> 'initial', 'states', whole -> 'states',
    'stream', CASE WHEN NOT whole ? 'states' THEN 'open' END, 'versions', (
    SELECT jsonb_object_agg(key, ARRAY(SELECT jsonb_object_keys(value)::integer ORDER BY 1))
    FROM jsonb_each(nullif(whole -> 'events', 'null'))))
  FROM (SELECT replace(replace(definition, E'\\\\', E'\\u005c'), E'\\u0000', '')::jsonb) AS parsed (whole)
$$;
ALTER TABLE flow_type ADD COLUMN rules jsonb GENERATED ALWAYS AS (append_rules(definition)) STORED;

-- With a unique key, the first event of a kind would make other flows wait for its transaction.
ALTER TABLE flow_type_event DROP CONSTRAINT flow_type_event_pkey, REPLICA IDENTITY FULL;
CREATE INDEX flow_type_event_of_kind ON flow_type_event (kind);

-- The producer stamps the row after it has checked for a restore. In a copy, the stamp no longer matches.
ALTER TABLE epoch ADD COLUMN stamp text;
CREATE FUNCTION epoch_stamp(written_by xid, own_table oid) RETURNS text LANGUAGE sql STABLE
AS $$ SELECT written_by::text || ' ' || own_table::text || ' ' || current_database()::text $$;

-- A new high-water mark for an event that was committed after events with higher positions had been claimed.
CREATE TABLE late_mark (
  position bigint PRIMARY KEY,
  event_id text COLLATE "C" NOT NULL
);

-- Refuses arguments that are out of bounds.
CREATE FUNCTION append_check(flow_id text, kind text, event_id text, expected_seq bigint, schema integer)
RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  ids constant text[] := ARRAY[flow_id, coalesce(event_id, 'generated')];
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
END $$;

-- As in the HTTP header, a malformed value is ignored.
CREATE FUNCTION append_traceparent(header text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN header COLLATE "C" ~ '^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}(-|$)'
    AND header !~ '^ff|^00.{54}|^..-0{32}|^.{36}0{16}' THEN '00' || substr(header, 3, 53) END
$$;

-- The event that has an ID, if any, and the flow's seq in the same snapshot.
CREATE FUNCTION append_find(flow text, event text, OUT flow_seq bigint, OUT seq bigint, OUT body text)
LANGUAGE plpgsql SET enable_seqscan = off SET jit = off AS $$
BEGIN
  SELECT coalesce((SELECT own.seq FROM flow_state AS own WHERE flow_id = flow), 0), recorded.seq, recorded.body
  INTO flow_seq, seq, body FROM (SELECT) AS always LEFT JOIN (
    SELECT live.seq, live.body FROM outbox_log AS live WHERE event_id = event
    UNION ALL SELECT old.seq, old.body FROM typed_archive AS old WHERE event_id = event
  ) AS recorded ON true;
END $$;

-- NULL if the event is not legal in the state.
CREATE FUNCTION append_next_state(rules jsonb, state text, event_name text) RETURNS text LANGUAGE sql IMMUTABLE
AS $$ SELECT coalesce(jsonb_extract_path_text(rules, 'states', state, 'on', event_name), rules ->> 'stream') $$;

-- The history digest after the event that follows a seq. head is the event's body up to its seq.
CREATE FUNCTION append_history(history text, head text, seq bigint) RETURNS text LANGUAGE sql STABLE
AS $$ SELECT 'sha256:' || encode(sha256(textsend(concat(history, head, seq + 1, '}'))), 'hex') $$;

-- Refuses an event that its flow cannot take. The messages are those of the HTTP API.
CREATE FUNCTION append_refuse_step(flow text, at_seq bigint, state text, flow_type text, kind text, expected_seq bigint, rules jsonb)
RETURNS text LANGUAGE sql AS $$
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

-- Appends a payload in canonical form, and returns the seq as text. digest names the definition that the payload was
-- validated against, or is empty if it was not. For any other digest nothing is written, and the stored definition is
-- returned. PL/pgSQL prepares each expression again in every transaction, so the common path has few and small ones.
CREATE FUNCTION append_validated(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer,
  traceparent text, digest text) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_variable
DECLARE
  type_name constant text := split_part(kind, '.', 1);
  event_name constant text := substr(kind, length(type_name) + 2);
  now_ms constant bigint := date_part('epoch', clock_timestamp()) * 1000;
  -- A UUIDv7, so that the index of event IDs grows at its end.
  id constant text := coalesce(event_id,
    overlay(lpad(to_hex(now_ms), 12, '0') PLACING '-' FROM 9 FOR 0) || '-7' || right(gen_random_uuid()::text, 21));
  head text;
  stored_digest text;
  rules jsonb;
  is_used boolean;
  may_commit boolean;
  first_state text;
  history text;
  recorded record;
  seen_seq bigint;
  seq bigint;
  new_position bigint;
  flow record;
BEGIN
  SELECT own.digest, own.rules, EXISTS (SELECT FROM flow_type_event AS used WHERE used.kind = kind),
    (SELECT restored_at IS NULL AND stamp = epoch_stamp(xmin, tableoid) FROM epoch ORDER BY number DESC LIMIT 1)
  INTO stored_digest, rules, is_used, may_commit FROM flow_type AS own WHERE type = type_name;
  IF (is_used AND schema = 1 AND expected_seq IS NULL AND event_id IS NULL AND traceparent IS NULL
    AND payload IS NOT NULL AND octet_length(flow_id) <= 255 AND flow_id COLLATE "C" ~ '^[0-9A-Za-z][ -~]*$') IS NOT TRUE
  THEN
    head := append_check(flow_id, kind, event_id, expected_seq, schema);
    traceparent := append_traceparent(traceparent);
    IF NOT is_used THEN
      -- The definition may still change in ways that would invalidate this event. Registration waits for this lock.
      SELECT own.digest, own.rules INTO stored_digest, rules FROM flow_type AS own WHERE type = type_name FOR SHARE;
    END IF;
    IF stored_digest IS NULL THEN
      RETURN append_refuse(400, format('kind names the unknown flow type %s; register it with PUT /flow-types/%1$s,'
        ' or add its file to the flows folder and restart the producer', type_name));
    ELSIF payload IS NULL THEN
      RETURN append_refuse(400, 'the payload must be a JSON object, but is NULL');
    END IF;
  END IF;
  IF digest IS NULL OR digest NOT IN ('', stored_digest) THEN
    RETURN (SELECT definition FROM flow_type WHERE type = type_name);
  ELSIF digest = '' THEN
    IF NOT rules -> 'versions' -> event_name @> to_jsonb(schema) THEN
      RETURN append_refuse(400, format('schema is %s, but must be a known schema version of %s: %s',
        schema, kind, rules -> 'versions' -> event_name));
    END IF;
  END IF;
  head := concat('{"event_id":', to_json(id), ',"flow_id":', to_json(flow_id), ',"kind":"', kind, '","payload":', payload,
    ',"schema":', schema, ',"seq":');
  first_state := append_next_state(rules, rules ->> 'initial', event_name);

  -- At most two rounds: the first leaves the flow locked.
  LOOP
    IF event_id IS NOT NULL THEN
      recorded := append_find(flow_id, id);
      IF recorded.body = head || coalesce(expected_seq + 1, recorded.seq) || '}' THEN
        RETURN recorded.seq;
      ELSIF recorded.seq IS NOT NULL THEN
        RETURN append_refuse(409, format('event %s was already committed with a different flow, seq or body', id));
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
    INSERT INTO flow_state AS own (flow_id, seq, state, amount, history, type)
    VALUES (flow_id, 1, coalesce(first_state, ''), 0, append_history('', head, 0), type_name)
    ON CONFLICT ON CONSTRAINT flow_pkey DO UPDATE SET seq = own.seq + 1,
      state = append_next_state(rules, own.state, event_name), history = append_history(own.history, head, own.seq)
    WHERE own.type = type_name AND own.seq = coalesce(expected_seq, seen_seq, own.seq)
      AND append_next_state(rules, own.state, event_name) IS NOT NULL
    RETURNING own.seq, own.history INTO seq, history;
    IF FOUND THEN
      INSERT INTO outbox_log AS own (event_id, flow_id, seq, body, traceparent, committed_at, history)
      VALUES (id, flow_id, seq, concat(head, seq, '}'), traceparent, now_ms, history)
      ON CONFLICT ON CONSTRAINT outbox_event_is_once DO NOTHING RETURNING own.position INTO new_position;
      EXIT WHEN FOUND;
    END IF;

    SELECT own.seq, own.state, own.type INTO STRICT flow FROM flow_state AS own WHERE own.flow_id = flow_id;
    CONTINUE WHEN flow.seq <> seen_seq;
    RETURN append_refuse_step(flow_id, flow.seq, flow.state, flow.type, kind, expected_seq, rules);
  END LOOP;

  INSERT INTO outbox_pending (position, seq, flow_id) VALUES (new_position, seq, flow_id);

  -- A refusal rolls back the writes above.
  IF seq = 1 AND (first_state IS NULL OR expected_seq > 0) THEN
    RETURN append_refuse_step(flow_id, 0, rules ->> 'initial', type_name, kind, expected_seq, rules);
  ELSIF octet_length(head) + length(seq::text) >= 262144 THEN
    RETURN append_refuse(400, format('the event has %s bytes in canonical form, but may have at most 262144',
      octet_length(head) + length(seq::text) + 1));
  ELSIF NOT is_used THEN
    INSERT INTO flow_type_event VALUES (kind, type_name);
  END IF;
  RETURN seq;
END $$;

CREATE FUNCTION append(flow_id text, kind text, payload anycompatible DEFAULT '{}'::text, event_id text DEFAULT NULL,
  expected_seq bigint DEFAULT NULL, schema integer DEFAULT 1, traceparent text DEFAULT NULL)
RETURNS bigint LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
BEGIN
  -- The cast of any other type could be the caller's own code, which would run with the owner's rights.
  IF pg_typeof(payload) NOT IN ('text'::regtype, 'varchar'::regtype, 'json'::regtype, 'jsonb'::regtype) THEN
    RETURN append_refuse(400, format('the payload has the type %s; pass text, json or jsonb', pg_typeof(payload)));
  ELSIF getdatabaseencoding() <> 'UTF8' THEN
    RAISE 'append needs a database with the encoding UTF8, not %', getdatabaseencoding() USING ERRCODE = 'feature_not_supported';
  END IF;
  RETURN append_validated(flow_id, kind, canonical_payload(payload::text), event_id, expected_seq, schema,
    traceparent, '');
END $$;

REVOKE ALL ON FUNCTION append, append_validated FROM PUBLIC;
