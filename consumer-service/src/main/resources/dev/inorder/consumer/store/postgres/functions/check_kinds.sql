-- For applications: see docs/develop/subscriptions.md. Every role may call it, so that the grants on take are enough.
CREATE OR REPLACE FUNCTION check_kinds(subscription text, kinds text[]) RETURNS text
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT SET jit = off AS $$
DECLARE
  named constant pg_catalog.text[] COLLATE pg_catalog."C" := kinds;
  own pg_catalog.record;
  stored pg_catalog.text[] COLLATE pg_catalog."C";
  known pg_catalog.text[] COLLATE pg_catalog."C" := '{}';
  place pg_catalog.name;
  absent pg_catalog.text;
BEGIN
  IF NOT has_function_privilege(subscription_caller(), 'take(text, double precision)', 'EXECUTE')
    AND NOT has_function_privilege(subscription_caller(), 'subscribe(text, text[], text)', 'EXECUTE') THEN
    RAISE 'permission denied for function take' USING ERRCODE = 'insufficient_privilege';
  END IF;
  own := subscription_for_workers(subscription);
  PERFORM subscription_require_role(own.name, own.definition);
  stored := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  FOR place IN SELECT * FROM subscription_schemas() LOOP
    BEGIN
      -- A schema in the definition may have an escaped NUL, which jsonb refuses.
      EXECUTE format($sql$SELECT $1 || ARRAY(
        SELECT DISTINCT type || '.' || name FROM %I.flow_type,
          LATERAL (SELECT replace(replace(definition, E'\\\\', E'\\u005c'), E'\\u0000', '')::jsonb OFFSET 0) AS given (whole), LATERAL (
          SELECT jsonb_object_keys(nullif(value -> 'on', 'null')) FROM jsonb_each(nullif(whole -> 'states', 'null'))
          UNION SELECT jsonb_object_keys(nullif(whole -> 'events', 'null')) UNION VALUES ('*'), ('@erased')) AS event (name))$sql$, place)
      INTO known USING known;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      -- The consumer reports such a source.
      CONTINUE;
    END;
  END LOOP;
  FOREACH absent IN ARRAY ARRAY(SELECT DISTINCT kind FROM unnest(named) AS kind WHERE current_setting('inorder.worker', true) = 'starting'
    AND NOT EXISTS (SELECT FROM unnest(known) AS other WHERE subscription_covers(ARRAY[kind], other))
    AND split_part(kind, '.', 1) IN (SELECT split_part(other, '.', 1) FROM unnest(known) AS other WHERE other !~ '[*@]'))
  LOOP
    RAISE WARNING 'a handler names the kind %, which its flow type does not list yet', absent;
  END LOOP;
  RETURN (
    SELECT string_agg(format('the handler of %s is never called, because %s', kind, fault), '; ' ORDER BY kind)
    FROM (SELECT DISTINCT unnest(named) AS kind) AS handler, LATERAL (SELECT coalesce(
      (SELECT format('no flow type has that kind. Did you mean %s? If not, add a handler for that too, which may be empty', min(other))
        FROM unnest(known) AS other WHERE kind <> ALL (known) AND other <> ALL (named) AND (kind LIKE '%*') = (other LIKE '%*')
        AND subscription_resembles(kind, other) HAVING count(*) > 0),
      -- A wildcard over fewer kinds is usual.
      CASE WHEN NOT subscription_covers(stored, kind) AND NOT EXISTS (SELECT FROM unnest(stored) AS listed WHERE kind LIKE '%*' AND starts_with(listed, left(kind, -1)))
      THEN format('subscription %s lacks that kind. Add it %s', quote_literal(own.name),
        CASE own.declared WHEN 1 THEN 'in the consumer''s file' ELSE 'with PUT /subscriptions/' || own.name END) END) AS fault) AS checked
    WHERE fault IS NOT NULL);
END $$;
