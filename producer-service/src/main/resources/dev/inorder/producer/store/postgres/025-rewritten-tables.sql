-- Added in 0.6. Oldest release that can run on it: 0.5.

-- Only functions change: they notice a table that was rewritten after the caller's snapshot.
-- The bodies of these two are in functions/. They belong to the owner of the tables, whichever role runs this migration.
CREATE OR REPLACE FUNCTION snapshot_require(tables regclass[]) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  IF to_regprocedure('append_refuse_conflict(text, text, bigint, bigint, text)') IS NULL THEN
    CREATE FUNCTION append_refuse_conflict(id text, head text, expected_seq bigint, stored_seq bigint, stored_body text)
    RETURNS text LANGUAGE plpgsql AS 'BEGIN END';
  END IF;
  EXECUTE format('ALTER FUNCTION snapshot_require OWNER TO %s; ALTER FUNCTION append_refuse_conflict OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
