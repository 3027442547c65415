-- Their bodies are in functions/. They get the owner of the older functions, whichever role runs this migration.
CREATE FUNCTION read_flow(flow_id text, type text) RETURNS TABLE (seq bigint, state text, legal text[])
LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION read_events(flow_id text, after_seq bigint DEFAULT 0)
RETURNS TABLE (seq bigint, event_id text, kind text, schema integer, payload json) LANGUAGE plpgsql AS 'BEGIN END';
REVOKE ALL ON FUNCTION read_flow, read_events FROM PUBLIC;
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION read_flow OWNER TO %s; ALTER FUNCTION read_events OWNER TO %1$s',
    (SELECT proowner::regrole FROM pg_proc WHERE oid = 'append_validated'::regproc));
END $$;
