CREATE OR REPLACE FUNCTION outbox_insert() RETURNS trigger LANGUAGE plpgsql AS $$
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
