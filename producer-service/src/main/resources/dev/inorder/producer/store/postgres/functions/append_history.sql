-- The history digest after the event that follows a seq. head is the event's body up to its seq.
CREATE OR REPLACE FUNCTION append_history(history text, head text, seq bigint) RETURNS text LANGUAGE sql STABLE
AS $$ SELECT 'sha256:' || encode(sha256(convert_to(concat(history, head, seq + 1, '}'), 'UTF8')), 'hex') $$;
