-- Gives a subscription's row, and so its progress, to a new name, and returns false if there is no such row. As in Handover,
-- the former name stays as a paused subscription, so that its workers get no more events and do not create it again.
CREATE OR REPLACE FUNCTION subscription_rename(former text, wanted text) RETURNS boolean LANGUAGE plpgsql AS $$
DECLARE
  old pg_catalog.record;
BEGIN
  PERFORM FROM subscription WHERE name = former FOR UPDATE;
  -- Another replica may have renamed it while this one waited.
  PERFORM FROM subscription WHERE name = former AND NOT EXISTS (SELECT FROM subscription WHERE name = wanted) FOR UPDATE;
  IF NOT FOUND THEN
    RETURN false;
  END IF;
  old := subscription_for_workers(former);
  PERFORM subscription_require_role(old.name, old.definition);
  IF old.paused_reason LIKE 'its progress has moved to subscription %;%' THEN
    RAISE 'subscription % cannot take over %, because %', quote_literal(wanted), quote_literal(former),
      split_part(old.paused_reason, ';', 1) USING ERRCODE = 'invalid_parameter_value';
  END IF;
  UPDATE subscription SET paused_at = NULL, paused_reason = NULL WHERE name = former AND paused_reason LIKE 'it was removed from its file%';
  UPDATE subscription SET name = wanted, declared = 2,
    definition = definition::jsonb || jsonb_build_object('from', jsonb_build_object('subscription', former))
  WHERE name = former;
  PERFORM subscription_audit('take_over', wanted);
  PERFORM subscription_create(former, ARRAY(SELECT json_array_elements_text(old.definition::json -> 'kinds')), 'now');
  UPDATE subscription SET definition = old.definition, declared = old.declared, paused_at = subscription_now(),
    paused_reason = format('its progress has moved to subscription %s; delete it, or resume it to run both,'
      ' which repeats the events that wait here', wanted)
  WHERE name = former;
  RETURN true;
END $$;
