-- For applications: see docs/develop/append.md. The payload is cut out of the canonical text, because the JSON operators
-- reject \u0000.
-- It is volatile, because a stable function would use a snapshot from before it had its locks; see snapshot_require.
CREATE OR REPLACE FUNCTION read_events(flow_id text, after_seq bigint DEFAULT 0)
RETURNS TABLE (seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET enable_seqscan = off SET jit = off AS $$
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
  PERFORM snapshot_require('{flow_state, outbox_log, typed_archive}');
END $$;
