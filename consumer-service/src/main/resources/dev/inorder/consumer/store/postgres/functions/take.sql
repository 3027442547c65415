-- For applications: see docs/develop/subscriptions.md.
-- PL/pgSQL prepares each statement and expression again in every transaction, so the common path has few and small ones.
CREATE OR REPLACE FUNCTION take(subscription text, max_events double precision DEFAULT 100)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json)
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET jit = off AS $$
DECLARE
  own bigint;
  wanted integer;
  checked pg_catalog.record;
  -- NULL stands for this schema, which in a node never has events.
  places pg_catalog.name[];
  place pg_catalog.name;
  setting pg_catalog.text;
BEGIN
  -- A pause waits for the holders of this lock. The row must still be current once the lock is held, which currtid2 tells at
  -- every isolation level. Otherwise own is NULL, and nothing is taken.
  SELECT CASE WHEN paused_at IS NULL AND pg_try_advisory_xact_lock_shared(tableoid::integer, hashint8(id))
      AND (xmax = '0' OR currtid2('subscription', ctid) = ctid) THEN id END,
    CASE WHEN paused_at IS NULL AND definition NOT LIKE '%"roles"%' AND definition NOT LIKE '%"webhook"%'
      AND definition NOT LIKE '%"kafka"%' AND max_events BETWEEN 1 AND 1000 THEN max_events::integer END,
    coalesce(subscription_planned_schemas(), subscription_other_schemas(false))
      || (SELECT ARRAY[NULL::name] FROM effect ORDER BY position DESC LIMIT 1)
  INTO own, wanted, places FROM subscription AS stored WHERE name = subscription COLLATE "C";
  IF (wanted = max_events) IS NOT TRUE THEN
    checked := subscription_for_workers(subscription);
    wanted := subscription_batch_size(max_events);
    PERFORM subscription_require_role(checked.name, checked.definition);
    -- The subscription may have been created or replaced between the two queries.
    IF checked.paused_at IS NOT NULL OR checked.id IS DISTINCT FROM own THEN
      RETURN;
    END IF;
  END IF;
  IF cardinality(places) > 1 THEN
    places := ARRAY(SELECT each FROM unnest(places) AS each ORDER BY gen_random_uuid());
  END IF;

  FOREACH place IN ARRAY places LOOP
    IF place IS NULL THEN
      RETURN QUERY SELECT * FROM subscription_take(own, wanted);
    ELSE
      BEGIN
        -- A plan is kept only while the search path stays the same, so this serves one source. The path is restored on return.
        IF cardinality(places) = 1 THEN
          setting := set_config('search_path', quote_ident(place) || ', pg_temp', true);
          RETURN QUERY SELECT * FROM subscription_take(own, wanted);
        ELSE
          RETURN QUERY EXECUTE format('SELECT * FROM %I.subscription_take($1, $2)', place) USING own, wanted;
        END IF;
      EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
        -- The consumer reports such a source. It must not stop the others.
        RAISE WARNING 'the source in schema % is unusable: %', place, SQLERRM;
        CONTINUE;
      END;
    END IF;
    IF FOUND THEN
      setting := set_config('inorder.taken_' || own, 'on', true);
      RETURN;
    END IF;
  END LOOP;
END $$;
