-- For applications: see docs/develop/subscriptions.md. A plain call only adds kinds, because an older replica may call it last.
-- A worker that renews its kinds says so in a setting, since another argument or function would need a new grant.
CREATE OR REPLACE FUNCTION subscribe(subscription text, kinds text[], start text DEFAULT NULL) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  wanted constant pg_catalog.text COLLATE pg_catalog."C" := subscription;
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  former constant pg_catalog.text COLLATE pg_catalog."C" := substring(start COLLATE pg_catalog."C" FROM '^formerly:([A-Za-z0-9][A-Za-z0-9_-]{0,63})(,|$)');
  origin constant pg_catalog.text COLLATE pg_catalog."C" := CASE WHEN former IS NULL THEN start
    ELSE substring(start COLLATE pg_catalog."C" FROM ',(.*)') END;
  caller constant pg_catalog.text COLLATE pg_catalog."C" := coalesce(current_setting('inorder.worker', true), '');
  result pg_catalog.text := 'unchanged';
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  missing pg_catalog.text[] COLLATE pg_catalog."C";
  positions pg_catalog.jsonb;
  fault pg_catalog.text;
BEGIN
  -- A subscription that has moved from a file into the application's code continues.
  UPDATE subscription AS s SET declared = 2, paused_at = NULL, paused_reason = NULL
  WHERE s.name = wanted AND s.declared = 1 AND s.paused_reason LIKE 'it was removed from its file%'
    AND s.definition::json -> 'webhook' IS NULL AND s.definition::json -> 'kafka' IS NULL;
  IF FOUND THEN
    PERFORM subscription_audit('update', wanted);
  END IF;
  IF caller = 'running' THEN
    -- A renewal neither waits for another caller nor brings a deleted subscription back.
    PERFORM FROM subscription AS s WHERE s.name = wanted AND s.declared = 2 FOR UPDATE SKIP LOCKED;
    IF NOT FOUND THEN
      RETURN result;
    END IF;
  END IF;
  PERFORM FROM subscription AS s WHERE s.name = wanted FOR UPDATE;
  IF NOT FOUND THEN
    PERFORM subscription_check(wanted, named, origin);
    IF subscription_rename(former, wanted) THEN
      result := 'created';
    ELSIF NOT EXISTS (SELECT FROM subscription AS s WHERE s.name = wanted) AND subscription_create(wanted, named, origin) THEN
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
  ELSE
    PERFORM subscription_check(wanted, named, origin);
    IF cardinality(missing) > 0 THEN
      PERFORM subscription_check(wanted, stored || missing, origin);
      positions := CASE WHEN origin IS DISTINCT FROM 'now' THEN subscription_start(wanted, own.id, missing, stored, origin) END;
      UPDATE subscription AS s SET definition = jsonb_set(own.definition::jsonb, '{kinds}', to_jsonb(stored || missing)), backfills = (
        SELECT jsonb_object_agg(key, value) FROM (
          SELECT * FROM jsonb_each(own.backfills::jsonb) WHERE subscription_covers(stored, key)
          UNION ALL SELECT unnest(missing), positions WHERE positions IS NOT NULL) AS entry)
      WHERE s.name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      result := replace(result, 'unchanged', 'updated');
    END IF;
    PERFORM subscription_claim(wanted, named, caller);
  END IF;
  fault := CASE WHEN caller <> 'running' THEN check_kinds(wanted, named) END;
  -- A worker asks check_kinds itself.
  IF caller = '' AND fault IS NOT NULL THEN
    RAISE WARNING '%', fault;
  END IF;
  IF own.paused_at IS NOT NULL AND caller <> 'running' THEN
    RAISE WARNING 'subscription % is paused: %', quote_literal(wanted), to_json(own.paused_reason);
  END IF;
  RETURN result;
END $$;
