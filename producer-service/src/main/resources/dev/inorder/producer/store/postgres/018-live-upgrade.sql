-- Migration 10 rewrites the epoch's row, which invalidates its stamp. A call that began before the upgrade and has
-- waited for it still checks that stamp, so it is renewed. The first update gives the row this transaction's xmin.
DO $$ BEGIN
  UPDATE epoch SET stamp = NULL
  WHERE number = (SELECT max(number) FROM epoch) AND stamp <> epoch_stamp(xmin, tableoid) AND home = (
    SELECT concat_ws(' ', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), epoch.tableoid)
    FROM pg_control_system());
  IF FOUND THEN
    UPDATE epoch SET stamp = epoch_stamp(xmin, tableoid) WHERE number = (SELECT max(number) FROM epoch);
  END IF;
END $$;
