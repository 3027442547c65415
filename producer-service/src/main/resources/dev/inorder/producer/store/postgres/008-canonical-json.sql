-- The canonical form of a payload (protocol.md, Events), byte for byte as Java writes it. All of this is internal.

-- Refuses an append. The SQLSTATE is IN and the status with which the HTTP API refuses the same event.
CREATE FUNCTION append_refuse(status integer, message text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  RAISE USING ERRCODE = 'IN' || status, MESSAGE = message;
END $$;

-- Sorts by UTF-16 code unit where COLLATE "C" sorts by code point: U+E000 to U+FFFF go after U+10FFFF.
CREATE FUNCTION canonical_sort_key(name text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN regexp_replace(replace(name, chr(1114111), chr(1114111) || chr(1)),
    '[' || chr(57344) || '-' || chr(65535) || ']', chr(1114111) || E'\\&', 'g');
END $$;

-- jsonb prints scalars in canonical form, but sorts names by length. Starting a query costs more than everything else
-- here, so only sorting uses one, and the objects of an array share it while their names are the same.
CREATE FUNCTION canonical_json(tree jsonb, depth integer) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  is_array constant boolean := jsonb_typeof(tree) = 'array';
  items text[] := '{}';
  item jsonb := tree;
  names text[];
  name text;
  members text[];
  member jsonb;
  value text;
BEGIN
  IF NOT is_array AND jsonb_typeof(tree) <> 'object' THEN
    value := tree;
    IF jsonb_typeof(tree) = 'number' AND length(translate(value, '-.', '')) > 400 THEN
      RETURN append_refuse(400, 'a number in the payload must have at most 400 digits in plain notation');
    END IF;
    RETURN value;
  ELSIF depth > 32 THEN
    RETURN append_refuse(400, 'the payload must be nested at most 32 levels deep');
  END IF;
  FOR i IN 1 .. CASE WHEN is_array THEN jsonb_array_length(tree) ELSE 1 END LOOP
    IF is_array THEN
      item := tree -> (i - 1);
      IF jsonb_typeof(item) <> 'object' OR depth = 32 THEN
        items[i] := canonical_json(item, depth + 1);
        CONTINUE;
      END IF;
    END IF;
    IF (cardinality(names) < 100 AND item ?& names AND item - names = '{}') IS NOT TRUE THEN
      names := ARRAY(SELECT key FROM (SELECT jsonb_object_keys(item)) AS keys (key)
        ORDER BY CASE WHEN octet_length(key) = length(key) THEN key ELSE canonical_sort_key(key) END COLLATE "C");
    END IF;
    members := '{}';
    FOREACH name IN ARRAY names LOOP
      member := item -> name;
      value := CASE WHEN jsonb_typeof(member) NOT IN ('object', 'array') THEN member::text END;
      IF value IS NULL OR octet_length(value) > 400 THEN
        value := canonical_json(member, depth + is_array::integer + 1);
      END IF;
      members := members || (to_json(name) || ':' || value);
    END LOOP;
    items[i] := '{' || array_to_string(members, ',') || '}';
  END LOOP;
  RETURN CASE WHEN is_array THEN '[' || array_to_string(items, ',') || ']' ELSE items[1] END;
END $$;

-- A name that one object has twice.
CREATE FUNCTION canonical_duplicate(payload json) RETURNS text LANGUAGE sql AS $$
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

-- The number of quotation marks around the strings of a JSON text.
CREATE FUNCTION canonical_quotes(json_text text) RETURNS integer LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  IF strpos(json_text, E'\\') > 0 THEN
    json_text := replace(replace(json_text, E'\\\\', ''), E'\\"', '');
  END IF;
  RETURN octet_length(json_text) - octet_length(replace(json_text, '"', ''));
END $$;

CREATE FUNCTION canonical_payload(given text) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  has_nul constant boolean := strpos(given, E'\\u0000') > 0;
  tree jsonb;
  result text;
  detail text;
BEGIN
  IF octet_length(given) > 1048576 THEN
    RETURN append_refuse(400, format('the payload has %s bytes, but may have at most 1048576', octet_length(given)));
  ELSIF has_nul THEN
    -- jsonb cannot hold U+0000. It and U+0001 travel as two characters that sort in the same order.
    given := replace(replace(replace(given, E'\\\\', E'\\u005c'),
      E'\\u0001', E'\\u0001\\u0002'), E'\\u0000', E'\\u0001\\u0001');
  END IF;
  BEGIN
    tree := given::jsonb;
  EXCEPTION WHEN data_exception OR statement_too_complex OR program_limit_exceeded THEN
    GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL;
    RETURN append_refuse(400, 'the payload is not valid JSON: ' || left(coalesce(nullif(detail, ''), SQLERRM), 200));
  END;
  IF jsonb_typeof(tree) IS DISTINCT FROM 'object' THEN
    RETURN append_refuse(400, 'the payload must be a JSON object, but is ' || coalesce('a JSON ' || jsonb_typeof(tree), 'NULL'));
  END IF;
  result := canonical_json(tree, 1);
  -- jsonb silently keeps only the last of two equal names, and then a string is missing.
  IF canonical_quotes(result) <> canonical_quotes(given) THEN
    RETURN append_refuse(400, format('the payload has the name %s twice in one object', to_json(left(canonical_duplicate(given::json), 64))));
  ELSIF has_nul THEN
    result := replace(replace(replace(replace(result, E'\\\\', chr(1)),
      E'\\u0001\\u0001', E'\\u0000'), E'\\u0001\\u0002', E'\\u0001'), chr(1), E'\\\\');
  END IF;
  RETURN result;
END $$;
