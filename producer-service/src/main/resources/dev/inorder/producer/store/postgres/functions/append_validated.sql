-- Appends a payload in canonical form, and returns the seq as text. digest names the definition that the payload was
-- validated against, or is empty if it was not. For any other digest nothing is written, and the stored definition is
-- returned, without its timeouts.
-- This function has only the common case, with few and small expressions, because PL/pgSQL prepares each of them again in
-- every transaction. It leaves retries, refusals and every other case to append_general.
CREATE OR REPLACE FUNCTION append_validated(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer,
  traceparent text, digest text) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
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
      AND digest COLLATE "C" IN ('', own.digest)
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
END $$;
