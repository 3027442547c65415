-- Its body is in functions/. It belongs to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION append_position() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION append_position OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
