-- For each source, the effect position after which new kinds get events. It is the rule of StartRule (decision 0065).
-- For a new subscription, own is NULL and had is empty.
CREATE OR REPLACE FUNCTION subscription_start(wanted text, own bigint, added text[], had text[], start text) RETURNS jsonb
LANGUAGE plpgsql SET jit = off AS $$
DECLARE
  matching constant pg_catalog.text := $sql$
    FROM %1$I.effect WHERE (kind = ANY ($1) OR kind NOT LIKE '%%@%%' AND kind ^@ ANY ($2)) AND voided_to IS NULL
    AND seq > coalesce((SELECT seq FROM %1$I.flow_start WHERE flow_id = effect.flow_id), 0)$sql$;
  prefixes constant pg_catalog.text[] := ARRAY(SELECT left(kind, -1) FROM unnest(added) AS kind WHERE kind LIKE '%*');
  positions pg_catalog.jsonb := '{}';
  place pg_catalog.name;
  source pg_catalog.record;
  events bigint := 0;
  oldest bigint;
  handler pg_catalog.text;
  doubt pg_catalog.text;
BEGIN
  FOR place IN SELECT * FROM subscription_schemas() WHERE start IS DISTINCT FROM 'beginning' LOOP
    BEGIN
      EXECUTE format($sql$
        WITH had AS (SELECT unnest($3) AS kind UNION SELECT kind FROM %1$I.subscription_kind WHERE subscription = $4 AND is_absence = 0)
        SELECT (SELECT id FROM %1$I.identity), count(*) AS events, min(coalesce(at, 0)) AS oldest,
          coalesce(min(position) - 1, (SELECT max(position) FROM %1$I.effect), 0) AS after
        FROM (SELECT position, at $sql$ || matching || $sql$ AND kind <> ALL (ARRAY(SELECT kind FROM had))
          AND (kind LIKE '%%@%%' OR NOT kind ^@ ANY (ARRAY(SELECT left(kind, -1) FROM had WHERE kind LIKE '%%*')))
          ORDER BY position LIMIT $5) AS matching$sql$, place)
      INTO source USING added, prefixes, had, own, CASE start WHEN 'now' THEN 0 ELSE 10000 END;
      PERFORM snapshot_require(ARRAY(SELECT format('%I.%I', place, name)::regclass
        FROM unnest('{effect,flow_start,subscription_kind}'::text[]) AS name));
      positions := positions || jsonb_build_object(source.id, source.after);
      events := events + source.events;
      oldest := least(oldest, source.oldest);
      IF own IS NULL AND handler IS NULL AND oldest >= subscription_now() - 3600000 THEN
        EXECUTE format($sql$
          SELECT other.name FROM subscription AS other, LATERAL (
            SELECT array_agg(kind) AS kinds, array_agg(left(kind, -1)) FILTER (WHERE kind LIKE '%%*') AS prefixes
            FROM %1$I.subscription_kind WHERE subscription = other.id AND is_absence = 0
          ) AS had
          WHERE other.name <> $5 AND other.definition::json #>> '{webhook,temporary}' IS DISTINCT FROM 'true' AND EXISTS (
            SELECT $sql$ || matching || $sql$ AND position > greatest($3, (other.starts::json ->> $4)::bigint)
            AND (kind = ANY (had.kinds) OR kind NOT LIKE '%%@%%' AND kind ^@ ANY (had.prefixes)) AND seq <= (
              SELECT max(seq) FROM %1$I.subscription_cursor WHERE subscription = other.id AND flow_id = effect.flow_id))
          ORDER BY 1 LIMIT 1$sql$, place)
        INTO handler USING added, prefixes, source.after, source.id, wanted;
        PERFORM snapshot_require(ARRAY[format('%I.subscription_cursor', place)::regclass]);
      END IF;
    EXCEPTION WHEN syntax_error_or_access_rule_violation OR invalid_schema_name THEN
      RAISE 'subscription % can only % while the source in schema % is unusable: %', quote_literal(wanted),
        CASE WHEN own IS NULL THEN 'start from beginning' ELSE 'gain kinds from now or from beginning' END, place, SQLERRM USING ERRCODE = 'invalid_parameter_value';
    END;
  END LOOP;
  doubt := CASE
    WHEN oldest < subscription_now() - 3600000 THEN 'the first was applied over an hour ago'
    WHEN handler IS NOT NULL THEN format('subscription %s has handled some of them', handler)
    WHEN own IS NULL AND to_timestamp(oldest / 1000.0) <= (
      SELECT (entry::json ->> 'at')::timestamptz FROM audit WHERE entry LIKE '%"act":"delete","subject":"subscription %'
      AND entry NOT LIKE '%"reason":"temporary"}' ORDER BY position DESC LIMIT 1
    ) THEN 'a subscription that was deleted since may have handled them' END;
  PERFORM snapshot_require('{subscription,audit}');
  IF start IS NULL AND doubt IS NOT NULL THEN
    RAISE 'subscription % needs a start, because % %, and %. Start from beginning to handle them, or from now to leave them out%',
      quote_literal(wanted), CASE WHEN own IS NULL THEN 'its kinds match' ELSE format('adding %s matches', array_to_string(added, ', ')) END,
      concat(CASE WHEN events >= 10000 THEN 'at least ' END, events, ' stored event', CASE WHEN events <> 1 THEN 's' END), doubt,
      CASE WHEN own IS NULL THEN '. If it had another name before, state that with formerly, or in SQL with the start formerly:NAME'
        ELSE '; its other kinds keep their progress. Keep formerly, if you state it' END
    USING ERRCODE = 'invalid_parameter_value';
  END IF;
  RETURN positions;
END $$;
