-- Added in 0.6. Oldest release that can run on it: 0.5.

-- The kinds of which retention has deleted events. After a dump from 0.5 was restored over an upgraded database, the table may exist.
CREATE TABLE IF NOT EXISTS deleted_kind (kind text COLLATE "C" NOT NULL PRIMARY KEY);

DO $$ BEGIN
  EXECUTE format('ALTER TABLE deleted_kind OWNER TO %s', (SELECT relowner::regrole FROM pg_class WHERE oid = 'effect'::regclass));
END $$;
