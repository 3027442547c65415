-- For applications: see docs/develop/subscriptions.md. Every role may call it, so that the grants on take are enough. A role that
-- may not execute take needs a grant of its own on peek.
CREATE OR REPLACE FUNCTION peek(subscription text, max_events double precision DEFAULT 100)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  caller constant pg_catalog.oid := subscription_caller();
  own pg_catalog.record;
  place pg_catalog.name;
  wanted integer;
  returned integer;
BEGIN
  IF NOT has_function_privilege(caller, 'take(text, double precision)', 'EXECUTE') AND NOT EXISTS (
    SELECT FROM pg_proc, aclexplode(proacl) WHERE oid = 'peek(text, double precision)'::regprocedure
    AND pg_has_role(caller, nullif(grantee, 0), 'USAGE')
  ) THEN
    RAISE 'permission denied for function peek' USING ERRCODE = 'insufficient_privilege',
      HINT = format('GRANT EXECUTE ON FUNCTION %I.peek TO %s', current_schema(), caller::regrole);
  END IF;
  own := subscription_for_workers(subscription);
  IF NOT has_table_privilege(caller, 'inbox_log', 'SELECT') THEN
    PERFORM subscription_require_role(own.name, own.definition);
  END IF;
  wanted := subscription_batch_size(max_events);
  FOR place IN SELECT * FROM subscription_schemas() ORDER BY 1 LOOP
    BEGIN
      RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_peek($1, $2)', place) USING own.id, wanted;
      GET DIAGNOSTICS returned = ROW_COUNT;
      wanted := wanted - returned;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- As in take.
      IF place COLLATE "C" = current_schema() THEN
        RAISE;
      END IF;
      RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
    END;
    EXIT WHEN wanted = 0;
  END LOOP;
END $$;
