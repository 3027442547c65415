-- Appends a flow's erasure unless it has one, and returns its seq. The producer adds the entry to the audit log.
CREATE OR REPLACE FUNCTION erase(flow_id text, actor text DEFAULT NULL, reason text DEFAULT NULL, dry_run boolean DEFAULT false)
RETURNS bigint LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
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
    SELECT restored_at IS NULL
      AND (stamp = epoch_stamp(xmin, tableoid) OR home = epoch_home(tableoid) AND epoch_is_unbroken(timeline, had_standby))
    FROM epoch ORDER BY number DESC LIMIT 1
  ) IS NOT TRUE THEN
    RETURN append_refuse(503, 'the database was restored, copied, promoted or upgraded; start the producer, and run ./inorder resume if it asks for that');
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
