-- What append needs of a definition: the state machine, the schema versions of each event without their schemas, and
-- the timeout of each state in milliseconds.
CREATE OR REPLACE FUNCTION append_rules(definition text) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
  SELECT jsonb_build_object('initial', whole ->> 'initial', 'states', whole -> 'states',
    'stream', CASE WHEN NOT whole ? 'states' THEN 'open' END, 'versions', (
    SELECT jsonb_object_agg(key, ARRAY(SELECT jsonb_object_keys(value)::integer ORDER BY 1))
    FROM jsonb_each(nullif(whole -> 'events', 'null'))), 'after', (
    SELECT jsonb_object_agg(key, (
      SELECT sum(part[1]::bigint * CASE part[2] WHEN 'd' THEN 86400 WHEN 'h' THEN 3600 WHEN 'm' THEN 60 ELSE 1 END) * 1000
      FROM jsonb_object_keys(value -> 'after') AS duration, regexp_matches(duration, '([0-9]+)([dhms])', 'g') AS part))
    FROM jsonb_each(nullif(whole -> 'states', 'null')) WHERE value ? 'after'))
  FROM (SELECT replace(replace(definition, E'\\\\', E'\\u005c'), E'\\u0000', '')::jsonb) AS parsed (whole)
$$;
