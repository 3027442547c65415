-- For applications: see docs/develop/subscriptions.md. It only counts, and subscription_guard compares at commit, so it is
-- harmless beside the functions of release 0.5, which a source keeps until it is upgraded.
CREATE OR REPLACE FUNCTION done(events double precision) RETURNS bigint LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  setting pg_catalog.text;
BEGIN
  IF (events BETWEEN 0 AND 2147483647 AND events = trunc(events)) IS NOT TRUE THEN
    RAISE 'done was called with %, but needs the number of events that you have handled', coalesce(events::text, 'NULL')
    USING ERRCODE = 'invalid_parameter_value';
  END IF;
  setting := set_config('inorder.done', (concat('0', current_setting('inorder.done', true))::bigint + events::bigint)::text, true);
  RETURN events;
END $$;
