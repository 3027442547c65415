-- Rows that come from SQLite are inserted through the view.
CREATE OR REPLACE FUNCTION inbox_insert() RETURNS trigger LANGUAGE plpgsql AS $$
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
