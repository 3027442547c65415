-- Their bodies are in functions/. They belong to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION append_sequence() RETURNS regclass LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION append_position() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION append_sequence OWNER TO %s; ALTER FUNCTION append_position OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
