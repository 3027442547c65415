-- Rolls back rows whose positions are not above all earlier ones, since a cursor may have passed them. position_refresh misses
-- a setval that comes during the insert, or that goes back only to the last row that the transaction sees, as after a delete.
CREATE OR REPLACE FUNCTION position_order() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  mark constant pg_catalog.regclass := format('%I.%I', TG_TABLE_SCHEMA, TG_TABLE_NAME || '_high_water_mark');
  counter pg_catalog.regclass;
  lowest bigint;
  highest bigint;
  is_ascending boolean;
BEGIN
  -- Another role's table could make its code run as the owner. The catalog is read only if the schema was renamed.
  IF current_setting('search_path') <> format('%I, pg_temp', TG_TABLE_SCHEMA) THEN
    PERFORM FROM pg_proc WHERE oid = to_regproc(format('%I.position_order', TG_TABLE_SCHEMA)) AND pg_get_userbyid(proowner) = current_user;
    IF NOT FOUND THEN
      RAISE insufficient_privilege USING MESSAGE = 'position_order is only for Inorder''s own tables';
    END IF;
  END IF;
  -- The rows come in the order of their insertion.
  SELECT min(position), max(position), bool_and(position > previous) INTO lowest, highest, is_ascending
  FROM (SELECT position, lag(position) OVER () AS previous FROM added) AS inserted;
  IF lowest <= pg_sequence_last_value(mark) OR NOT is_ascending THEN
    counter := pg_get_serial_sequence(TG_RELID::regclass::text, 'position');
    BEGIN
      IF currval(counter) IN (SELECT position FROM added) THEN
        EXECUTE format('SELECT %I.position_raise($1, $2)', TG_TABLE_SCHEMA) USING counter, pg_sequence_last_value(mark);
        RAISE serialization_failure USING MESSAGE = format('the sequence %s was set back during this transaction; retry it', counter);
      END IF;
    EXCEPTION WHEN object_not_in_prerequisite_state THEN
      -- This session has not used the sequence, so the rows are those of a data-only restore.
    END;
  END IF;
  highest := setval(mark, highest);
  RETURN NULL;
END $$;
