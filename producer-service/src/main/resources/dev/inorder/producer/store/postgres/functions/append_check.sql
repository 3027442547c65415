-- Refuses arguments that are out of bounds.
CREATE OR REPLACE FUNCTION append_check(flow_id text, kind text, event_id text, expected_seq bigint, schema integer)
RETURNS text LANGUAGE plpgsql AS $$
DECLARE
  ids constant pg_catalog.text[] := ARRAY[flow_id, coalesce(event_id, 'generated')];
BEGIN
  FOR i IN 1 .. 2 LOOP
    IF (length(ids[i]) <= 255 AND ids[i] NOT IN ('', '.', '..') AND ids[i] COLLATE "C" !~ E'[\\x01-\\x1f\\x7f-\\x9f]') IS NOT TRUE THEN
      RETURN append_refuse(400, (ARRAY['flow_id', 'event_id'])[i] || ' must be 1 to 255 characters without control characters, and not . or ..');
    END IF;
  END LOOP;
  IF (octet_length(kind) <= 128 AND kind COLLATE "C" ~ '^[A-Za-z0-9][A-Za-z0-9_-]*[.][A-Za-z0-9_.-]+$') IS NOT TRUE THEN
    RETURN append_refuse(400, format('kind is %s, but must be a flow type, a dot and an event name, like order.placed'
      ' (at most 128 characters of A-Z a-z 0-9 _ . -)', coalesce(to_json(left(kind, 130))::text, 'NULL')));
  ELSIF expected_seq NOT BETWEEN 0 AND 9007199254740990 THEN
    RETURN append_refuse(400, format('expected_seq is %s, but must be from 0 to 9007199254740990', expected_seq));
  ELSIF (schema BETWEEN 1 AND 65535) IS NOT TRUE THEN
    RETURN append_refuse(400, format('schema is %s, but must be from 1 to 65535', coalesce(schema::text, 'NULL')));
  END IF;
  RETURN NULL;
END $$;
