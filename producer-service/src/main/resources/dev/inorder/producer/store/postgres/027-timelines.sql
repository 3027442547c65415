-- Added in 0.6. Oldest release that can run on it: 0.5.

-- The server at the producer's last check for a restore; see functions/epoch_is_unbroken.sql.
ALTER TABLE epoch ADD timeline integer, ADD had_standby boolean;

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
