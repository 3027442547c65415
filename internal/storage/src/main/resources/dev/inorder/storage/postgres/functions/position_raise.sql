-- Raises a sequence that is behind the used position. Callers take no value from it before that, or setval could set it back.
CREATE OR REPLACE FUNCTION position_raise(counter regclass, used bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  -- ALTER SEQUENCE waits for everyone who has used the sequence, and gives it a new file. A snapshot that shows this file has their rows.
  IF pg_relation_filenode(counter) <> (SELECT relfilenode FROM pg_class WHERE oid = counter) THEN
    RAISE serialization_failure USING MESSAGE = format('the sequence %s was restarted during this transaction; retry it', counter);
  END IF;
  -- Of several sessions only the first may set it. The rollback of this block releases the lock.
  PERFORM pg_advisory_xact_lock(counter::integer, 0);
  IF coalesce(pg_sequence_last_value(counter), 0) < used THEN
    -- An administrator's setval waits for nobody, so a margin covers the positions that the caller's snapshot lacks.
    PERFORM setval(counter, used + 100000);
  END IF;
  RAISE no_data_found;
EXCEPTION WHEN no_data_found THEN
END $$;
