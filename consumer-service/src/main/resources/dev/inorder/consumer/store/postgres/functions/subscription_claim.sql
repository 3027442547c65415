-- Notes who needs these kinds of a subscription, whose row subscribe has locked. A renewal also removes the kinds that
-- only workers have claimed, and none of them for 5 minutes. The Java client looks for this function before it renews.
CREATE OR REPLACE FUNCTION subscription_claim(wanted text, named text[], caller text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  own constant pg_catalog.record := subscription_for_workers(wanted);
  now_ms constant bigint := subscription_now();
  stored constant pg_catalog.text[] COLLATE pg_catalog."C" := ARRAY(SELECT json_array_elements_text(own.definition::json -> 'kinds'));
  -- After a time without workers, such as an outage, or a step of the clock, each gets the whole grace period to come back.
  was_idle constant boolean := abs(coalesce(own.renewed_at, 0) - now_ms) > 180000;
  claimed pg_catalog.jsonb;
  expired pg_catalog.text[] COLLATE pg_catalog."C";
  kept pg_catalog.text[] COLLATE pg_catalog."C";
BEGIN
  SELECT jsonb_object_agg(kind, seen_at), array_agg(kind) FILTER (WHERE seen_at < now_ms - 300000) INTO claimed, expired FROM (
    SELECT kind, CASE WHEN bool_or(at IS NULL) THEN NULL WHEN was_idle THEN now_ms ELSE max(at) END AS seen_at FROM (
      SELECT key COLLATE "C", value::bigint FROM jsonb_each_text(own.claims)
      UNION ALL SELECT unnest(named), CASE WHEN caller IN ('starting', 'running') THEN now_ms END
    ) AS claim (kind, at) GROUP BY kind
  ) AS latest;
  IF caller <> 'running' THEN
    UPDATE subscription SET claims = claimed WHERE name = wanted AND claims IS DISTINCT FROM claimed;
    RETURN;
  END IF;
  IF stored && expired THEN
    kept := ARRAY(SELECT kind FROM unnest(stored) AS kind WHERE kind <> ALL (expired));
    -- An expired prefix may have stood for kinds that are still claimed.
    kept := kept || ARRAY(SELECT kind COLLATE "C" FROM jsonb_object_keys(claimed - expired) AS kind
      WHERE subscription_covers(stored, kind) AND NOT subscription_covers(kept, kind) ORDER BY 1);
    IF cardinality(kept) BETWEEN 1 AND 100 THEN
      UPDATE subscription SET definition = jsonb_set(definition::jsonb, '{kinds}', to_jsonb(kept)) WHERE name = wanted;
      PERFORM subscription_audit('change_kinds', wanted);
      RAISE WARNING 'subscription % now has the kinds %, because no worker declares % any more',
        quote_literal(wanted), to_json(kept), to_json(expired);
    ELSE
      expired := NULL;
    END IF;
  END IF;
  UPDATE subscription SET claims = claimed - coalesce(expired, '{}'), renewed_at = now_ms WHERE name = wanted;
END $$;
