-- Their bodies are in functions/. They belong to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION position_raise(counter regclass, used bigint, margin integer) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION position_refresh() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION position_raise OWNER TO %s; ALTER FUNCTION position_refresh OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'effect'::regclass));
END $$;

-- Inserts into each of these tables take turns, so they need no margin. Rows that come through the view inbox have positions.
CREATE TRIGGER inbox_position BEFORE INSERT ON inbox_log WHEN (pg_trigger_depth() = 0) EXECUTE FUNCTION position_refresh(0);
CREATE TRIGGER effect_position BEFORE INSERT ON effect EXECUTE FUNCTION position_refresh(0);
CREATE TRIGGER stall_position BEFORE INSERT ON stall EXECUTE FUNCTION position_refresh(0);
CREATE TRIGGER act_position BEFORE INSERT ON act EXECUTE FUNCTION position_refresh(0);

DO $$ BEGIN
  IF (SELECT seqcache > 1 FROM pg_sequence WHERE seqrelid = pg_get_serial_sequence('effect', 'position')::regclass) THEN
    RAISE WARNING 'the sequence of %.effect is cached, so the previous release may not have queued some events; inorder check lists them', current_schema();
  END IF;
END $$;
