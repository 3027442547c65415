-- Names the cluster, the database and the table. Rewriting a table changes none of them, and restoring a dump or copying
-- a database changes at least one. This reads the server's control file, so append first tries the cheaper epoch_stamp.
CREATE OR REPLACE FUNCTION epoch_home(own_table oid) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT concat_ws(' ', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), own_table)
  FROM pg_control_system()
$$;
