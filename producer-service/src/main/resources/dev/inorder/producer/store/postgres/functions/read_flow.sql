-- For applications: see docs/develop/append.md. The type gives a flow without events its state.
-- It is volatile, because a stable function would use a snapshot from before it had its locks; see snapshot_require.
CREATE OR REPLACE FUNCTION read_flow(flow_id text, type text) RETURNS TABLE (seq bigint, state text, legal text[])
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET enable_seqscan = off SET jit = off AS $$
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
  PERFORM snapshot_require('{flow_type, flow_state}');
  RETURN NEXT;
END $$;
