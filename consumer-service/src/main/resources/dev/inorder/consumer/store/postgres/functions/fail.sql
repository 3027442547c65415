-- For applications: see docs/develop/subscriptions.md.
CREATE OR REPLACE FUNCTION fail(subscription text, flow_id text, seq bigint, error text, source text DEFAULT NULL)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  own pg_catalog.record := subscription_for_workers(subscription);
  call constant pg_catalog.text := 'SELECT %I.subscription_fail($1, $2, $3, $4, $5, $6)';
  place pg_catalog.name;
  holder pg_catalog.name;
  has_it boolean;
BEGIN
  PERFORM subscription_require_role(own.name, own.definition);
  IF current_setting('inorder.taken_' || own.id, true) = 'on' THEN
    RAISE 'fail was called in the transaction that took the events; a commit would mark them as handled'
    USING ERRCODE = 'invalid_transaction_state', HINT = 'Roll back first, then call fail.';
  END IF;
  FOR place IN SELECT * FROM subscription_schemas() LOOP
    BEGIN
      EXECUTE format(call, place) INTO has_it USING own.id, flow_id, seq, error, source, false;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- As in take.
      IF place COLLATE "C" = current_schema() THEN
        RAISE;
      END IF;
      CONTINUE;
    END;
    IF has_it AND holder IS NOT NULL THEN
      RAISE 'several sources have seq % of flow %', seq, quote_literal(flow_id)
      USING ERRCODE = 'ambiguous_parameter', HINT = 'Pass the source that take returned as the fifth argument.';
    ELSIF has_it THEN
      holder := place;
    END IF;
  END LOOP;
  IF holder IS NOT NULL THEN
    EXECUTE format(call, holder) INTO has_it USING own.id, flow_id, seq, error, source, true;
  END IF;
  RETURN holder IS NOT NULL AND has_it;
END $$;
