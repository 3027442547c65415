-- The same result with less work per event: the archive is read only if it has the event, and the body is cut by
-- bytes, because counting characters scans it.
CREATE OR REPLACE FUNCTION subscription_read(flow text, number bigint, effect_position bigint,
  OUT event_id text, OUT kind text, OUT schema integer, OUT payload json)
LANGUAGE plpgsql STABLE AS $$
DECLARE
  stored bytea;
  head bytea;
  last integer;
BEGIN
  SELECT own.event_id, own.kind, (SELECT convert_to(body, 'UTF8') FROM inbox_log WHERE flow_id = flow AND seq = number)
  INTO event_id, kind, stored FROM effect AS own WHERE position = effect_position;
  IF stored IS NULL THEN
    stored := (SELECT convert_to(body, 'UTF8') FROM archived WHERE flow_id = flow AND seq = number);
  END IF;
  head := convert_to(concat('{"event_id":', to_json(event_id), ',"flow_id":', to_json(flow), ',"kind":"', kind, '","payload":{'), 'UTF8');
  schema := substring(encode(substr(stored, length(stored) - 47), 'escape') FROM '},"schema":([0-9]{1,5}),"seq":');
  last := length(stored) - length(concat(',"schema":', schema, ',"seq":', number, '}'));
  IF (substr(stored, 1, length(head)) = head AND substr(stored, last) = concat('},"schema":', schema, ',"seq":', number, '}')::bytea) IS NOT TRUE THEN
    RAISE 'the stored body of seq % of flow % is damaged', number, quote_literal(flow)
    USING ERRCODE = 'data_corrupted', HINT = 'Evict the event, so that the producer''s copy replaces it.';
  END IF;
  payload := convert_from(substr(stored, length(head), last - length(head) + 1), 'UTF8');
END $$;
