-- For applications: see docs/develop/subscriptions.md. It runs with the caller's rights, so the grants on take are the only
-- ones, now and after any later GRANT or REVOKE. The columns of take are fixed, so subscription_take leaves three more
-- values per event in a setting. That of a source which is not yet upgraded does so only if it is asked.
CREATE OR REPLACE FUNCTION take_with_context(subscription text, max_events double precision DEFAULT 100)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json,
  committed_at timestamptz, traceparent text, attempt integer)
LANGUAGE plpgsql SET search_path FROM CURRENT SET array_nulls = on AS $$
DECLARE
  contexts pg_catalog.text[];
  used integer;
  setting constant pg_catalog.text := set_config('inorder.context', 'wanted', true);
BEGIN
  FOR source, flow_id, seq, event_id, kind, schema, payload IN SELECT * FROM take(subscription, max_events) LOOP
    IF used IS NULL THEN
      used := 0;
      contexts := nullif(current_setting('inorder.context'), 'wanted');
    END IF;
    committed_at := to_timestamp(0) + contexts[used + 1]::bigint * interval '1 millisecond';
    traceparent := contexts[used + 2];
    attempt := contexts[used + 3];
    used := used + 3;
    RETURN NEXT;
  END LOOP;
END $$;
