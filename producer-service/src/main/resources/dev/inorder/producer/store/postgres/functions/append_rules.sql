-- What append needs of a definition: the state machine, and the schema versions of each event without their schemas.
CREATE OR REPLACE FUNCTION append_rules(definition text) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
  SELECT jsonb_build_object('initial', whole ->> 'initial', 'states', whole -> 'states',
    'stream', CASE WHEN NOT whole ? 'states' THEN 'open' END, 'versions', (
    SELECT jsonb_object_agg(key, ARRAY(SELECT jsonb_object_keys(value)::integer ORDER BY 1))
    FROM jsonb_each(nullif(whole -> 'events', 'null'))))
  FROM (SELECT replace(replace(definition, E'\\\\', E'\\u005c'), E'\\u0000', '')::jsonb) AS parsed (whole)
$$;
