-- A definition without its timeouts, which the released library would refuse; NULL if it has none. In canonical JSON
-- only the type follows the states, and after is the first key of a state. The json type cannot read U+0000.
CREATE OR REPLACE FUNCTION append_untimed(definition text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT nullif(left(definition, -tail)
    || regexp_replace(right(definition, tail), '[{]"after":[{]"[0-9dhms]+":"[^"]+"[}],', '{', 'g'), definition)
  FROM (SELECT replace(definition, E'\\u0000', E'\\u0001')::json) AS parsed (whole),
    length((whole -> 'states')::text || ',"type":' || (whole -> 'type')::text || '}') AS tail
$$;
