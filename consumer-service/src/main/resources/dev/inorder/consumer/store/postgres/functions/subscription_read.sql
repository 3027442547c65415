-- An event as take returns it, without a payload if its stored body is damaged. The payload is cut out of the canonical
-- text, because the JSON operators reject \u0000. It is cut by bytes, because counting characters scans the text.
CREATE OR REPLACE FUNCTION subscription_read(flow text, number bigint, effect_position bigint,
  OUT event_id text, OUT kind text, OUT schema integer, OUT payload json)
LANGUAGE plpgsql STABLE AS $$
DECLARE
  stored pg_catalog.bytea;
  head pg_catalog.bytea;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, (SELECT convert_to(body, 'UTF8') FROM inbox_log WHERE flow_id = flow AND seq = number)
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  IF stored IS NULL THEN
    stored := (SELECT convert_to(body, 'UTF8') FROM archived WHERE flow_id = flow AND seq = number);
  END IF;
  head := convert_to(concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow), ',"kind":"', kind, '","payload":{'), 'UTF8');
  -- The payload may have the same members as the event, so only the end of the body counts. The regular expression
  -- costs as much as the rest of this function.
  IF substr(stored, length(stored) - length(number::text) - 19, 13) = '},"schema":1,' THEN
    schema := 1;
  ELSE
    schema := substring(encode(substr(stored, length(stored) - 47), 'escape') FROM '},"schema":([0-9]{1,5}),"seq":[0-9]+}$');
  END IF;
  last := length(stored) - length(concat(',"schema":', schema, ',"seq":', number, '}'));
  IF schema IS NOT NULL AND last > length(head) AND substr(stored, 1, length(head)) = head
    AND substr(stored, last) = concat('},"schema":', schema, ',"seq":', number, '}')::bytea
  THEN
    BEGIN
      payload := convert_from(substr(stored, length(head), last - length(head) + 1), 'UTF8');
    EXCEPTION WHEN data_exception THEN
      payload := NULL;
    END;
  END IF;
END $$;
