-- Refuses an event whose ID a different one has. The message is that of the HTTP API: it names the stored flow and seq
-- and the first member that differs, but no stored value. head is the new event's canonical form up to its seq.
CREATE OR REPLACE FUNCTION append_refuse_conflict(id text, head text, expected_seq bigint, stored_seq bigint, stored_body text)
RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  stored pg_catalog.jsonb;
  requested pg_catalog.jsonb;
  flow pg_catalog.text;
  member pg_catalog.text;
  step pg_catalog.text;
BEGIN
  BEGIN
    -- jsonb cannot hold U+0000.
    stored := replace(stored_body COLLATE "C", E'\\u0000', E'\\ufffd');
    requested := replace(head COLLATE "C", E'\\u0000', E'\\ufffd') || '0}';
  EXCEPTION WHEN data_exception THEN
    stored := NULL;
  END;
  flow := stored ->> 'flow_id';
  IF flow IS NULL THEN
    RETURN append_refuse(409, format('event %s was already committed at seq %s, but its stored body is damaged and cannot be'
      ' compared; restore it with ./inorder repair', id, stored_seq));
  END IF;
  member := CASE
    WHEN stored -> 'flow_id' <> requested -> 'flow_id' THEN 'flow_id'
    WHEN expected_seq + 1 <> stored_seq THEN 'expected_seq'
    WHEN stored -> 'kind' <> requested -> 'kind' THEN 'kind'
    WHEN stored -> 'schema' <> requested -> 'schema' THEN 'schema'
    ELSE 'payload'
  END;
  stored := stored -> member;
  requested := requested -> member;
  -- Values are compared as text, because 1.0 and 1 are equal as jsonb.
  LOOP
    IF jsonb_typeof(stored) = 'object' AND jsonb_typeof(requested) = 'object' THEN
      SELECT key, one.value, other.value INTO step, stored, requested
      FROM jsonb_each(stored) AS one FULL JOIN jsonb_each(requested) AS other USING (key)
      WHERE one.value::text IS DISTINCT FROM other.value::text ORDER BY canonical_sort_key(key) COLLATE "C" LIMIT 1;
    ELSIF jsonb_typeof(stored) = 'array' AND jsonb_typeof(requested) = 'array' THEN
      SELECT place - 1, one, other INTO step, stored, requested
      FROM ROWS FROM (jsonb_array_elements(stored), jsonb_array_elements(requested)) WITH ORDINALITY AS pair (one, other, place)
      WHERE one::text IS DISTINCT FROM other::text ORDER BY place LIMIT 1;
    ELSE
      EXIT;
    END IF;
    EXIT WHEN step IS NULL;
    member := member || '/' || replace(replace(left(step, 64), '~', '~0'), '/', '~1')
      || CASE WHEN length(step) > 64 THEN chr(8230) ELSE '' END;
  END LOOP;
  RETURN append_refuse(409,
    format('event %s was already committed at seq %s of flow %s with a different %s', id, stored_seq, flow, member));
END $$;
