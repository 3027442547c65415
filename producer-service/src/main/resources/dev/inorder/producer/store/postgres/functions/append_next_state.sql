-- NULL if the event is not legal in the state.
CREATE OR REPLACE FUNCTION append_next_state(rules jsonb, state text, event_name text) RETURNS text LANGUAGE sql IMMUTABLE
AS $$ SELECT coalesce(jsonb_extract_path_text(rules, 'states', state, 'on', event_name), CASE WHEN state IS DISTINCT FROM '@erased' THEN rules ->> 'stream' END) $$;
