-- For applications: see docs/develop/subscriptions.md.
CREATE OR REPLACE FUNCTION take(subscription text, max_events double precision DEFAULT 100)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  own pg_catalog.record := subscription_for_workers(subscription);
  place pg_catalog.name;
  wanted constant integer := subscription_batch_size(max_events);
  has_taken boolean;
BEGIN
  PERFORM subscription_require_role(own.name, own.definition);
  FOR place IN SELECT * FROM subscription_schemas() WHERE own.paused_at IS NULL ORDER BY gen_random_uuid() LOOP
    IF place COLLATE "C" = current_schema() THEN
      -- In a node this schema never has events, and looking for them costs far more.
      CONTINUE WHEN pg_relation_size('subscription_event') = 0;
      RETURN QUERY SELECT * FROM subscription_take(own.id, wanted);
      has_taken := FOUND;
    ELSE
      BEGIN
        RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own.id, wanted;
        has_taken := FOUND;
      EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
        -- The consumer reports such a source. It must not stop the others.
        RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
      END;
    END IF;
    IF has_taken THEN
      PERFORM set_config('inorder.taken_' || own.id, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $$;
