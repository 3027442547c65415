-- Added in 0.6. Oldest release that can run on it: 0.5.

-- ANALYZE copies sampled values into pg_statistic, where no erasure reaches them. No query selects by the values of these columns,
-- which hold payloads, errors that may quote one, or hashes that would confirm a guessed one.
ALTER TABLE outbox_log ALTER body SET STATISTICS 0, ALTER history SET STATISTICS 0;
ALTER TABLE typed_archive ALTER body SET STATISTICS 0, ALTER history SET STATISTICS 0;
ALTER TABLE archive ALTER body SET STATISTICS 0;
ALTER TABLE flow_state ALTER history SET STATISTICS 0;
ALTER TABLE flow_base ALTER history SET STATISTICS 0;
ALTER TABLE ahead ALTER history SET STATISTICS 0;
ALTER TABLE voided ALTER digest SET STATISTICS 0;
ALTER TABLE reader_decision ALTER digest SET STATISTICS 0;
ALTER TABLE reader_flow ALTER detail SET STATISTICS 0;
ALTER TABLE unhandled ALTER reason SET STATISTICS 0;

-- ANALYZE leaves the samples that such a column already has. Its owner can remove them only by setting its type again, which
-- rewrites nothing, but is refused while a view reads it. Each such view is therefore empty for a moment.
DO $$ /* So that they are locked first: this may REPLACE VIEW flow, outbox, outbox_unaccepted, unsent, builtin_archived, typed_archived, archived */
DECLARE
  sampled record;
  reader record;
  restore text[];
  statement text;
BEGIN
  FOR sampled IN
    SELECT attrelid::regclass AS owner, attnum, attname, format_type(atttypid, atttypmod) AS type, attcollation::regcollation AS sorting,
      attstorage, to_jsonb(own) ->> 'attcompression' AS compression
    FROM pg_stats JOIN pg_attribute AS own USING (attname)
    WHERE schemaname = current_schema() AND attrelid = to_regclass(format('%I.%I', schemaname, tablename))
      AND tablename || '.' || attname IN (
        'outbox_log.body', 'outbox_log.history',
        'typed_archive.body', 'typed_archive.history',
        'archive.body',
        'flow_state.history',
        'flow_base.history',
        'ahead.history',
        'voided.digest',
        'reader_decision.digest',
        'reader_flow.detail',
        'unhandled.reason')
  LOOP
    restore := ARRAY[format('ALTER TABLE %s ALTER %I SET STORAGE %s', sampled.owner, sampled.attname,
      CASE sampled.attstorage WHEN 'p' THEN 'PLAIN' WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' ELSE 'EXTENDED' END)];
    IF sampled.compression IN ('l', 'p') THEN
      restore := restore || format('ALTER TABLE %s ALTER %I SET COMPRESSION %s', sampled.owner, sampled.attname,
        CASE sampled.compression WHEN 'l' THEN 'lz4' ELSE 'pglz' END);
    END IF;
    BEGIN
      FOR reader IN
        SELECT own.oid::regclass AS name, pg_get_viewdef(own.oid) AS query, format('CREATE OR REPLACE VIEW %s%s AS ', own.oid::regclass,
          ' WITH (' || array_to_string(reloptions, ', ') || ')') AS head, (
          SELECT string_agg(format('NULL::%s%s AS %I', format_type(atttypid, atttypmod),
            ' COLLATE ' || nullif(attcollation, 0)::regcollation, attname), ', ' ORDER BY attnum)
          FROM pg_attribute WHERE attrelid = own.oid AND attnum > 0) AS nulls
        FROM pg_class AS own WHERE relkind = 'v' AND own.oid IN (
          SELECT ev_class FROM pg_depend JOIN pg_rewrite ON classid = 'pg_rewrite'::regclass AND objid = pg_rewrite.oid
          WHERE refclassid = 'pg_class'::regclass AND refobjid = sampled.owner AND refobjsubid = sampled.attnum)
      LOOP
        EXECUTE format('CREATE OR REPLACE VIEW %s AS SELECT %s', reader.name, reader.nulls);
        restore := restore || (reader.head || reader.query);
      END LOOP;
      EXECUTE format('ALTER TABLE %s ALTER %I TYPE %s COLLATE %s', sampled.owner, sampled.attname, sampled.type, sampled.sorting);
    EXCEPTION WHEN feature_not_supported OR insufficient_privilege THEN
      RAISE 'cannot remove the sampled payloads of %.% from the statistics: %. Drop your object that uses this column during the upgrade, or first run as a superuser: DELETE FROM pg_statistic WHERE starelid = % AND staattnum = %',
        sampled.owner, sampled.attname, SQLERRM, sampled.owner::oid, sampled.attnum;
    END;
    FOREACH statement IN ARRAY restore LOOP
      EXECUTE statement;
    END LOOP;
  END LOOP;
END $$;
