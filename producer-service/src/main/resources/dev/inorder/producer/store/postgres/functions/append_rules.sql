-- What append needs of a definition: the state machine, the schema versions of each event without their schemas, and
-- the timeout of each state in milliseconds.
-- steps has the same by kind: the state in which it starts a flow (first), where it leads from each state that a stored
-- flow can be in (next), and the timeouts that it starts there (first_after, after). A stream's other kinds have any_step.
CREATE OR REPLACE FUNCTION append_rules(definition text) RETURNS jsonb LANGUAGE sql IMMUTABLE SET jit = off AS $$
  WITH parsed AS MATERIALIZED (
    SELECT whole, whole ->> 'initial' AS initial, (whole ->> 'type') || '.' AS prefix,
      CASE WHEN NOT whole ? 'states' THEN jsonb '{"first":"open","next":{"open":"open"}}' END AS any_step
    FROM (SELECT replace(replace(definition, E'\\\\', E'\\u005c'), E'\\u0000', '')::jsonb OFFSET 0) AS given (whole)
  ), version AS (
    SELECT key AS event, ARRAY(SELECT jsonb_object_keys(value)::integer ORDER BY 1) AS numbers
    FROM parsed, jsonb_each(nullif(whole -> 'events', 'null'))
  ), timeout AS (
    SELECT key AS state, (
      SELECT sum(part[1]::bigint * CASE part[2] WHEN 'd' THEN 86400 WHEN 'h' THEN 3600 WHEN 'm' THEN 60 ELSE 1 END) * 1000
      FROM jsonb_object_keys(value -> 'after') AS duration, regexp_matches(duration, '([0-9]+)([dhms])', 'g') AS part) AS ms
    FROM parsed, jsonb_each(nullif(whole -> 'states', 'null')) WHERE value ? 'after'
  ), transition AS (
    SELECT origin, origin = initial AS is_first, event, target
    FROM parsed, jsonb_each(nullif(whole -> 'states', 'null')) AS state (origin, body),
      jsonb_each_text(nullif(body -> 'on', 'null')) AS way (event, target)
  ), move AS (
    SELECT event, jsonb_build_object(
      'first', min(target) FILTER (WHERE is_first), 'first_after', min(ms) FILTER (WHERE is_first),
      'next', jsonb_object_agg(origin, target) FILTER (WHERE origin IN (SELECT target FROM transition)),
      'after', jsonb_object_agg(origin, ms) FILTER (WHERE ms IS NOT NULL)) AS step
    FROM transition LEFT JOIN timeout ON state = target GROUP BY event
  )
  SELECT jsonb_build_object('initial', initial, 'states', whole -> 'states', 'stream', any_step -> 'first',
    'versions', (SELECT jsonb_object_agg(event, numbers) FROM version), 'after', (SELECT jsonb_object_agg(state, ms) FROM timeout),
    'any_step', any_step, 'steps', (
      SELECT jsonb_strip_nulls(jsonb_object_agg(prefix || event, coalesce(step, any_step) || jsonb_build_object('versions', numbers::text[])))
      FROM move FULL JOIN version USING (event)))
  FROM parsed
$$;
