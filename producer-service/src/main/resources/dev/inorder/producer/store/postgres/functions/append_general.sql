-- Does all that append_validated promises, including retries by event ID and refusals.
-- Arguments bring the caller's collation along, so each comparison of one names its own.
CREATE OR REPLACE FUNCTION append_general(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer,
  traceparent text, digest text) RETURNS text
LANGUAGE plpgsql AS $$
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
  SELECT own.digest, own.rules,
    EXISTS (SELECT FROM flow_type_event AS used WHERE used.kind = kind COLLATE "C"),
    (SELECT restored_at IS NULL
      AND (stamp = epoch_stamp(xmin, tableoid) OR home = epoch_home(tableoid) AND epoch_is_unbroken(timeline, had_standby))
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
    SELECT own.digest, own.rules INTO stored_digest, rules
    FROM flow_type AS own WHERE type = type_name FOR SHARE;
  END IF;
  IF stored_digest IS NULL THEN
    RETURN append_refuse(400, format('kind names the unknown flow type %s; register it with PUT /flow-types/%1$s,'
      ' or add its file to the flows folder and restart the producer', type_name));
  ELSIF payload IS NULL THEN
    RETURN append_refuse(400, 'the payload must be a JSON object, but is NULL');
  END IF;
  IF digest IS NULL OR digest COLLATE "C" NOT IN ('', stored_digest) THEN
    RETURN (SELECT definition FROM flow_type WHERE type = type_name);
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
      RETURN append_refuse(503, (
        SELECT CASE WHEN why IS NULL
          THEN 'the database was restored, copied, promoted or upgraded since the producer last checked it; start or restart the producer'
          WHEN why LIKE 'PostgreSQL was %' THEN why || '; start every consumer, or run ./inorder resume'
          ELSE 'the producer was restored to an older state and rejects new events until you run ./inorder resume' END
        FROM (SELECT (SELECT restored FROM epoch ORDER BY number DESC LIMIT 1)) AS own (why)));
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
END $$;
