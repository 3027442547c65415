-- Their bodies are in functions/. They belong to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION position_raise(counter regclass, used bigint) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION position_refresh() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION append_sequence() RETURNS regclass LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION append_position() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
REVOKE EXECUTE ON FUNCTION position_refresh FROM PUBLIC;
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION position_raise OWNER TO %s; ALTER FUNCTION position_refresh OWNER TO %1$s;'
    ' ALTER FUNCTION append_sequence OWNER TO %1$s; ALTER FUNCTION append_position OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
  -- The tables may have changed their owner without the functions.
  EXECUTE format('GRANT USAGE, UPDATE ON SEQUENCE %s TO %s; GRANT EXECUTE ON FUNCTION position_raise, append_sequence, append_position TO %2$s',
    pg_get_serial_sequence('outbox_log', 'position'), (SELECT proowner::regrole FROM pg_proc WHERE oid = 'append_validated'::regproc));
END $$;

-- Rows that come through the view outbox have positions. So have those of append, erase and an import, which say so in a setting.
CREATE TRIGGER outbox_position BEFORE INSERT ON outbox_log
WHEN (pg_trigger_depth() = 0 AND current_setting('inorder.has_position', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION position_refresh();
CREATE TRIGGER redelivery_position BEFORE INSERT ON redelivery
WHEN (current_setting('inorder.has_position', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION position_refresh();
