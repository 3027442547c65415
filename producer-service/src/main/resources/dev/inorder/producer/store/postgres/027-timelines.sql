-- Added in 0.6. Oldest release that can run on it: 0.5.

-- The server at the producer's last check for a restore; see functions/epoch_is_unbroken.sql.
ALTER TABLE epoch ADD COLUMN IF NOT EXISTS timeline integer, ADD COLUMN IF NOT EXISTS had_standby boolean;

-- The bodies are in functions/.
CREATE OR REPLACE FUNCTION epoch_timeline() RETURNS integer LANGUAGE plpgsql AS 'BEGIN END';
CREATE OR REPLACE FUNCTION epoch_is_unbroken(timeline integer, had_standby boolean) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION epoch_timeline OWNER TO %s; ALTER FUNCTION epoch_is_unbroken OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;

-- The stamp now names the server's start. It is renewed for calls that began before the upgrade, and compare nothing else.
-- The first update gives the row this transaction's xmin.
DO $$ BEGIN
  UPDATE epoch SET stamp = NULL
  WHERE number = (SELECT max(number) FROM epoch) AND home = (
    SELECT concat_ws(' ', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), epoch.tableoid)
    FROM pg_control_system());
  IF FOUND THEN
    UPDATE epoch
    SET stamp = concat_ws(' ', xmin, tableoid, current_database(), (date_part('epoch', pg_postmaster_start_time()) * 1e6)::bigint)
    WHERE number = (SELECT max(number) FROM epoch);
  END IF;
END $$;
