-- The queued events of this schema's source, flow by flow, starting with the flow that has waited longest.
CREATE OR REPLACE FUNCTION subscription_peek(own bigint, wanted integer)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql STABLE SET search_path FROM CURRENT SET jit = off SET enable_indexscan = on SET enable_seqscan = off AS $$
DECLARE
  effect_position bigint;
BEGIN
  source := (SELECT coalesce(origin.name, origin.source) FROM source AS origin WHERE one = 1);
  FOR flow_id IN
    SELECT first.flow_id FROM (
      (SELECT * FROM subscription_head WHERE subscription = own AND ready = 1 ORDER BY position LIMIT wanted)
      UNION ALL
      (SELECT * FROM subscription_head WHERE subscription = own AND retry_at IS NOT NULL ORDER BY position LIMIT wanted)
    ) AS first ORDER BY position
  LOOP
    FOR seq, effect_position IN
      SELECT e.seq, e.position FROM subscription_event AS e
      WHERE e.subscription = own AND e.flow_id = subscription_peek.flow_id COLLATE "C" ORDER BY e.seq LIMIT wanted
    LOOP
      SELECT * INTO event_id, kind, schema, payload FROM subscription_read(flow_id, seq, effect_position);
      RETURN NEXT;
      wanted := wanted - 1;
    END LOOP;
    EXIT WHEN wanted = 0;
  END LOOP;
END $$;
