-- jsonb prints scalars in canonical form, but sorts names by length. Starting a query costs more than everything else
-- here, so only sorting uses one, and the objects of an array share it while their names are the same.
-- A short number can have a long canonical form, so the work stops as soon as the result exceeds the budget in bytes.
CREATE OR REPLACE FUNCTION canonical_json(tree jsonb, depth integer, budget integer) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  is_array constant boolean := jsonb_typeof(tree) = 'array';
  items pg_catalog.text[] := '{}';
  item pg_catalog.jsonb := tree;
  names pg_catalog.text[];
  name pg_catalog.text;
  members pg_catalog.text[];
  member pg_catalog.jsonb;
  value pg_catalog.text;
  template pg_catalog.text;
  spent integer := 0;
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
  <<elements>>
  FOR i IN 1 .. CASE WHEN is_array THEN jsonb_array_length(tree) ELSE 1 END LOOP
    EXIT WHEN budget < 0;
    IF is_array THEN
      item := tree -> (i - 1);
      IF jsonb_typeof(item) <> 'object' OR depth = 32 THEN
        items[i] := canonical_json(item, depth + 1, budget);
        budget := budget - octet_length(items[i]) - 1;
        CONTINUE;
      END IF;
    END IF;
    IF (cardinality(names) < 100 AND item ?& names AND item - names = '{}') IS NOT TRUE THEN
      names := ARRAY(SELECT jsonb_object_keys(item) COLLATE "C" ORDER BY 1);
      template := array_to_string(names, '');
      IF template COLLATE "C" ~ '^[-.0-9A-Z_a-z]+$' THEN
        template := '{"' || array_to_string(names, '":%s,"') || '":%s}';
      ELSE
        SELECT coalesce(array_agg(key), '{}'), concat('{', string_agg(replace(to_json(key)::text, '%', '%%') || ':%s', ','), '}')
        INTO names, template FROM (
          SELECT key FROM unnest(names) AS key
          ORDER BY CASE WHEN octet_length(key) = length(key) THEN key ELSE canonical_sort_key(key) END COLLATE "C"
        ) AS sorted;
      END IF;
    END IF;
    members := '{}';
    FOREACH name IN ARRAY names LOOP
      member := item -> name;
      value := CASE WHEN jsonb_typeof(member) COLLATE "C" NOT IN ('object', 'array') THEN member::text END;
      -- Short values count with their object, because the limit on the given text bounds their sum.
      IF value IS NULL OR octet_length(value) > 64 THEN
        IF value IS NULL OR octet_length(value) > 400 THEN
          value := canonical_json(member, depth + is_array::integer + 1, budget - spent);
        END IF;
        spent := spent + octet_length(value);
        IF spent > budget THEN
          budget := -1;
          EXIT elements;
        END IF;
      END IF;
      members := members || value;
    END LOOP;
    items[i] := format(template, VARIADIC members);
    budget := budget - octet_length(items[i]);
    spent := 0;
  END LOOP;
  IF budget < 0 THEN
    RETURN append_refuse(400, 'the event has more than 262144 bytes in canonical form');
  END IF;
  RETURN CASE WHEN is_array THEN '[' || array_to_string(items, ',') || ']' ELSE items[1] END;
END $$;
