-- Refuses an event that its flow cannot take. The messages are those of the HTTP API.
CREATE OR REPLACE FUNCTION append_refuse_step(flow text, at_seq bigint, state text, flow_type text, kind text, expected_seq bigint, rules jsonb)
RETURNS text LANGUAGE sql AS $$
  SELECT CASE
    WHEN expected_seq <> at_seq THEN
      append_refuse(412, format('expected_seq is %s, but flow %s is at seq %s', expected_seq, flow, at_seq))
    WHEN flow_type IS DISTINCT FROM wanted THEN
      append_refuse(422, format('flow %s has %s and cannot take %s; give each type its own ids, like %s:42',
        flow, coalesce('type ' || flow_type, 'the built-in type'), kind, wanted))
    WHEN legal IS NULL THEN append_refuse(422, format('flow %s is in the final state %s', flow, state))
    ELSE append_refuse(422, format('%s is not legal in state %s; the legal events are %s', kind, state, legal))
  END
  FROM split_part(kind, '.', 1) AS wanted, LATERAL (
    SELECT string_agg(wanted || '.' || name, ', ' ORDER BY name COLLATE "C")
    FROM jsonb_object_keys(nullif(rules -> 'states' -> state -> 'on', 'null')) AS name
  ) AS names (legal)
$$;
