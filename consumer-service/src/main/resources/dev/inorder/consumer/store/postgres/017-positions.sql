-- Their bodies are in functions/. They belong to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION position_raise(counter regclass, used bigint) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION position_refresh() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION position_order() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
REVOKE EXECUTE ON FUNCTION position_refresh, position_order FROM PUBLIC;

-- The last positions that were used. Unlike a row, a sequence also shows its value to a transaction with an older snapshot.
CREATE SEQUENCE effect_high_water_mark;
CREATE SEQUENCE stall_high_water_mark;
DO $$
DECLARE
  stalls constant pg_catalog.regclass := pg_get_serial_sequence('stall', 'position');
BEGIN
  EXECUTE format('ALTER FUNCTION position_raise OWNER TO %s; ALTER FUNCTION position_refresh OWNER TO %1$s; ALTER FUNCTION position_order OWNER TO %1$s;'
    ' ALTER SEQUENCE effect_high_water_mark OWNER TO %1$s; ALTER SEQUENCE stall_high_water_mark OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'effect'::regclass));
  -- A backup reads the new sequences, and the service that of the stalls. Table statistics show such counts to every role anyway.
  EXECUTE format('GRANT SELECT ON SEQUENCE effect_high_water_mark, stall_high_water_mark, %s TO PUBLIC', stalls);
  PERFORM setval('effect_high_water_mark', max(position)) FROM effect;
  PERFORM setval('stall_high_water_mark', greatest(max(position), pg_sequence_last_value(stalls))) FROM stall;
END $$;

-- Rows that come through the view inbox have positions. So have those of an import, which says so in a setting.
CREATE TRIGGER inbox_position BEFORE INSERT ON inbox_log
WHEN (pg_trigger_depth() = 0 AND current_setting('inorder.has_position', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION position_refresh();
CREATE TRIGGER effect_position BEFORE INSERT ON effect
WHEN (current_setting('inorder.has_position', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION position_refresh();
CREATE TRIGGER effect_order AFTER INSERT ON effect REFERENCING NEW TABLE AS added EXECUTE FUNCTION position_order();
CREATE TRIGGER stall_position BEFORE INSERT ON stall
WHEN (current_setting('inorder.has_position', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION position_refresh();
CREATE TRIGGER stall_order AFTER INSERT ON stall REFERENCING NEW TABLE AS added EXECUTE FUNCTION position_order();
CREATE TRIGGER act_position BEFORE INSERT ON act
WHEN (current_setting('inorder.has_position', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION position_refresh();

DO $$ BEGIN
  IF (SELECT seqcache > 1 FROM pg_sequence WHERE seqrelid = pg_get_serial_sequence('effect', 'position')::regclass) THEN
    RAISE WARNING 'the sequence of %.effect is cached, so the previous release may have left events out of subscriptions; see Tuning in docs/deploy/postgresql.md', current_schema();
  END IF;
END $$;
