-- Raises a sequence that is behind the used position. Callers take no value from it before that, or setval could set it back.
-- The margin covers positions that the caller's snapshot lacks.
CREATE OR REPLACE FUNCTION position_raise(counter regclass, used bigint, margin integer) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  -- Of several sessions only the first may set it. The rollback of this block releases the lock.
  PERFORM pg_advisory_xact_lock(counter::integer, 0);
  IF coalesce(pg_sequence_last_value(counter), 0) < used THEN
    PERFORM setval(counter, used + margin);
  END IF;
  RAISE no_data_found;
EXCEPTION WHEN no_data_found THEN
END $$;
