-- Creates a subscription for subscribe, and returns false if another transaction was first. A name that an operator has
-- deleted comes back paused, because its events would otherwise be handled a second time.
CREATE OR REPLACE FUNCTION subscription_create(wanted text, kinds text[], start text) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  was_deleted constant boolean := EXISTS (
    SELECT FROM audit WHERE strpos(entry, format('"act":"delete","subject":"subscription %s"', wanted)) > 0);
  positions pg_catalog.jsonb;
BEGIN
  IF (SELECT count(*) FROM subscription WHERE name <> wanted) >= 64 THEN
    RAISE 'subscription % exceeds the limit of 64 subscriptions', quote_literal(wanted)
    USING ERRCODE = 'invalid_parameter_value';
  END IF;
  positions := subscription_start(wanted, NULL, kinds, '{}', start);
  INSERT INTO subscription (name, id, definition, declared, starts, paused_at, paused_reason)
  VALUES (wanted, greatest(1, ('x' || right(gen_random_uuid()::text, 12))::bit(48)::bigint),
    json_strip_nulls(json_build_object('kinds', ARRAY(SELECT DISTINCT unnest(kinds) ORDER BY 1), 'from', start)), 2,
    CASE start WHEN 'now' THEN positions ELSE '{}' END,
    CASE WHEN was_deleted THEN subscription_now() END,
    CASE WHEN was_deleted THEN format('it was deleted, but an application still declares it; resume to handle events from %s,'
      ' or delete it again once that application has stopped', coalesce(start, 'beginning')) END)
  ON CONFLICT DO NOTHING;
  IF NOT FOUND THEN
    RETURN false;
  END IF;
  PERFORM subscription_audit('create', wanted);
  RETURN true;
END $$;
