-- Added in 0.6. Oldest release that can run on it: 0.5.

-- Only functions change: they notice a table that was rewritten after the caller's snapshot.
-- The body of this one is in functions/. It belongs to the owner of the tables, whichever role runs this migration.
CREATE OR REPLACE FUNCTION snapshot_require(tables regclass[]) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION snapshot_require OWNER TO %s', (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
