-- A UUIDv7, so that the index of event IDs grows at its end.
CREATE OR REPLACE FUNCTION append_event_id(now_ms bigint) RETURNS text LANGUAGE sql
AS $$ SELECT overlay(lpad(to_hex(now_ms), 12, '0') PLACING '-' FROM 9 FOR 0) || '-7' || right(gen_random_uuid()::text, 21) $$;
