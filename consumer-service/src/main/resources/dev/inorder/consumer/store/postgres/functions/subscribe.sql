-- For applications: see docs/develop/subscriptions.md. A plain call only adds kinds, because an older replica may call it last.
-- A worker that renews its kinds says so in a setting, since another argument or function would need a new grant.
CREATE OR REPLACE FUNCTION subscribe(subscription text, kinds text[], start text DEFAULT 'beginning') RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  wanted constant pg_catalog.text COLLATE pg_catalog."C" := subscription;
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  origin constant pg_catalog.text COLLATE pg_catalog."C" := start;
  caller constant pg_catalog.text COLLATE pg_catalog."C" := coalesce(current_setting('inorder.worker', true), '');
  result pg_catalog.text := 'unchanged';
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  missing pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
  IF caller = 'running' THEN
    -- A renewal neither waits for another caller nor brings a deleted subscription back.
    PERFORM FROM subscription AS s WHERE s.name = wanted AND s.declared = 2 FOR UPDATE SKIP LOCKED;
    IF NOT FOUND THEN
      RETURN result;
    END IF;
  END IF;
  PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  IF NOT FOUND THEN
    IF subscription_create(wanted, named, origin) THEN
      result := 'created';
    END IF;
    PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  END IF;
  own := subscription_for_workers(wanted);
  PERFORM subscription_require_role(own.name, own.definition);
  stored := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  missing := ARRAY(SELECT DISTINCT kind FROM unnest(named) AS kind WHERE NOT subscription_covers(stored, kind) ORDER BY 1);
  IF own.declared <> 2 THEN
    result := 'kept';
    -- A wildcard over fewer kinds is usual.
    missing := ARRAY(SELECT kind FROM unnest(missing) AS kind
      WHERE kind NOT LIKE '%*' OR NOT EXISTS (SELECT FROM unnest(stored) AS listed WHERE starts_with(listed, left(kind, -1))));
    IF cardinality(missing) > 0 THEN
      RAISE WARNING 'subscription % does not get %; add that where it is defined, %', quote_literal(wanted), to_json(missing),
        CASE own.declared WHEN 1 THEN 'in the consumer''s file' ELSE 'with PUT /subscriptions/' || wanted END;
    END IF;
  ELSE
    PERFORM subscription_check(wanted, named, origin);
    IF cardinality(missing) > 0 THEN
      PERFORM subscription_check(wanted, stored || missing, origin);
      UPDATE subscription AS s SET definition = jsonb_set(own.definition::jsonb, '{kinds}', to_jsonb(stored || missing))
      WHERE s.name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      result := 'updated';
    END IF;
    PERFORM subscription_claim(wanted, named, caller);
  END IF;
  IF own.paused_at IS NOT NULL AND caller <> 'running' THEN
    RAISE WARNING 'subscription % is paused: %', quote_literal(wanted), to_json(own.paused_reason);
  END IF;
  RETURN result;
END $$;
