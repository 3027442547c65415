-- Added in 0.6. Oldest release that can run on it: 0.5.

-- sqlite/024-backfills.sql describes these columns.
ALTER TABLE subscription ADD COLUMN IF NOT EXISTS backfills text;
ALTER TABLE subscription_replay ADD COLUMN IF NOT EXISTS is_backfill smallint NOT NULL DEFAULT 0;

-- The bodies are in functions/. After a dump from 0.5 was restored over an upgraded database, the functions may exist.
CREATE OR REPLACE FUNCTION subscription_start(wanted text, own bigint, added text[], had text[], start text) RETURNS jsonb
LANGUAGE plpgsql AS 'BEGIN END';
CREATE OR REPLACE FUNCTION subscription_rename(former text, wanted text) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN END';
CREATE OR REPLACE FUNCTION subscription_resembles(kind text, other text) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN END';
CREATE OR REPLACE FUNCTION check_kinds(subscription text, kinds text[]) RETURNS text LANGUAGE plpgsql AS 'BEGIN END';
CREATE OR REPLACE FUNCTION snapshot_require(tables regclass[]) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
REVOKE ALL ON FUNCTION subscription_start, subscription_rename FROM PUBLIC;
GRANT EXECUTE ON FUNCTION check_kinds TO PUBLIC;

DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION subscription_start OWNER TO %s; ALTER FUNCTION subscription_rename OWNER TO %1$s;'
      ' ALTER FUNCTION subscription_resembles OWNER TO %1$s; ALTER FUNCTION check_kinds OWNER TO %1$s; ALTER FUNCTION snapshot_require OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
END $$;
