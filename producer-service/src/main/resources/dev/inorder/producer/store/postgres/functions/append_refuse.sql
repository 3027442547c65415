-- Refuses an append. The SQLSTATE is IN and the status with which the HTTP API refuses the same event.
-- At READ COMMITTED it must name nothing in its schema, because the embedded node calls it with the application's search path.
CREATE OR REPLACE FUNCTION append_refuse(status integer, message text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    IF current_setting('transaction_read_only') = 'off' THEN
      -- To a snapshot from before an upgrade, a table that it rewrote looks empty. This makes that a serialization failure.
      PERFORM FROM identity FOR SHARE;
    END IF;
    PERFORM snapshot_require('{flow_type, flow_type_event, flow_state, outbox_log, typed_archive, erasure, epoch}');
  END IF;
  RAISE USING ERRCODE = 'IN' || status, MESSAGE = message;
END $$;
