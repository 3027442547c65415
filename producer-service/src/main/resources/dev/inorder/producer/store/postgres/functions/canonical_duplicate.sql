-- A name that one object has twice.
CREATE OR REPLACE FUNCTION canonical_duplicate(payload json) RETURNS text LANGUAGE sql AS $$
  WITH RECURSIVE part (value) AS (
    SELECT payload
    UNION ALL
    SELECT child FROM part, LATERAL (
      SELECT value FROM json_each(CASE json_typeof(part.value) WHEN 'object' THEN part.value END)
      UNION ALL
      SELECT value FROM json_array_elements(CASE json_typeof(part.value) WHEN 'array' THEN part.value END)
    ) AS children (child)
  )
  SELECT name FROM part, LATERAL (
    SELECT name FROM json_object_keys(CASE json_typeof(part.value) WHEN 'object' THEN part.value END) AS name
    GROUP BY name HAVING count(*) > 1
  ) AS repeated LIMIT 1
$$;
