-- Runs before an insert, so that its positions are above all earlier ones even if an administrator has cached the table's
-- sequence or set it back. As a trigger it also covers replicas of the previous release. It has its owner's rights, because
-- an insert needs no privilege on the sequence.
CREATE OR REPLACE FUNCTION position_refresh() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET enable_seqscan = off AS $$
DECLARE
  target constant pg_catalog.text := TG_RELID::regclass;
  counter constant pg_catalog.regclass := pg_get_serial_sequence(target, 'position');
  cached bigint;
  used bigint;
BEGIN
  -- Another role's table could make its code run as the owner. The catalog is read only if the schema was renamed.
  IF current_setting('search_path') <> format('%I, pg_temp', TG_TABLE_SCHEMA) THEN
    PERFORM FROM pg_proc WHERE oid = to_regproc(format('%I.position_refresh', TG_TABLE_SCHEMA)) AND pg_get_userbyid(proowner) = current_user;
    IF NOT FOUND THEN
      RAISE insufficient_privilege USING MESSAGE = 'position_refresh is only for Inorder''s own tables';
    END IF;
  END IF;
  SELECT seqcache INTO cached FROM pg_sequence WHERE seqrelid = counter AND seqincrement > 0 AND (NOT seqcycle OR seqmax >= 2 ^ 62);
  IF NOT FOUND THEN
    RAISE 'the sequence % must count upwards; run ALTER SEQUENCE % INCREMENT 1 NO CYCLE NO MAXVALUE', counter, counter;
  ELSIF cached > 1 THEN
    DISCARD SEQUENCES;
  END IF;
  -- This waits for a RESTART, and the rows must be read after that.
  used := pg_sequence_last_value(counter);
  -- Planning would cost more than the insert, so the busy tables have cached statements. target is qualified unless it is on the path.
  CASE target
    WHEN 'outbox_log' THEN SELECT max(position) INTO used FROM outbox_log;
    WHEN 'inbox_log' THEN SELECT max(position) INTO used FROM inbox_log;
    WHEN 'effect' THEN SELECT max(position) INTO used FROM effect;
    ELSE EXECUTE 'SELECT max(position) FROM ' || target INTO used;
  END CASE;
  IF used > coalesce(pg_sequence_last_value(counter), 0) THEN
    EXECUTE format('SELECT %I.position_raise($1, $2)', TG_TABLE_SCHEMA) USING counter, used;
  END IF;
  RETURN NULL;
END $$;
