-- From this version on, the functions have their source in functions/.
DROP FUNCTION canonical_json(jsonb, integer);

-- Where the producer last checked for a restore; see functions/epoch_home.sql.
ALTER TABLE epoch ADD COLUMN home text;
UPDATE epoch SET home = (
  SELECT concat_ws(' ', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), epoch.tableoid)
  FROM pg_control_system()
) WHERE stamp = epoch_stamp(xmin, tableoid);
