-- The position of a new event. The feed needs it to be above every position that was given before, which a sequence
-- does not promise once an administrator has cached it or set it back. This does what position_refresh does for the services.
CREATE OR REPLACE FUNCTION append_position() RETURNS bigint LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  counter constant pg_catalog.regclass := append_sequence();
  -- A sequence that was restarted has no last value.
  given constant bigint := pg_sequence_last_value(counter);
  used bigint;
  taken bigint;
BEGIN
  IF current_setting('transaction_isolation') = 'serializable' THEN
    -- Reading the end of the outbox would make all concurrent appends conflict.
    used := greatest(0, (SELECT max(position) FROM typed_archive),
      (SELECT first_position + length - 1 FROM feed_run ORDER BY first_position DESC LIMIT 1));
  END IF;
  IF (given >= used) IS NOT TRUE THEN
    used := greatest(0, used, (SELECT position FROM outbox_log ORDER BY position DESC LIMIT 1));
  END IF;
  IF coalesce(pg_sequence_last_value(counter), 0) >= used THEN
    taken := nextval(counter);
    IF taken > greatest(given, used) THEN
      RETURN taken;
    END IF;
  END IF;

  PERFORM FROM pg_sequence
  WHERE seqrelid = counter AND seqcache <= 10000 AND seqincrement > 0 AND (NOT seqcycle OR seqmax >= 2 ^ 62);
  IF FOUND THEN
    IF taken IS NULL THEN
      PERFORM position_raise(counter, used);
    END IF;
    -- This uses up the session's cache. DISCARD SEQUENCES would also affect the application's own sequences.
    -- The cache may be larger than an old snapshot shows, so the loop allows for the largest.
    FOR i IN 1..10000 LOOP
      taken := nextval(counter);
      IF taken > greatest(given, used) THEN
        RETURN taken;
      END IF;
    END LOOP;
  END IF;
  RETURN append_refuse(503, format(
    'the sequence %1$s does not give ascending positions; run ALTER SEQUENCE %1$s INCREMENT 1 CACHE 1 NO CYCLE NO MAXVALUE',
    (pg_identify_object('pg_class'::regclass, counter, 0)).identity));
END $$;
