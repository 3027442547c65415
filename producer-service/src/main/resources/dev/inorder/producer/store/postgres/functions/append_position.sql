-- The position of a new event. The feed needs it to be above every position that was given before, which a sequence
-- does not promise once an administrator has cached it or set it back.
CREATE OR REPLACE FUNCTION append_position() RETURNS bigint LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  counter constant pg_catalog.regclass := append_sequence();
  bound bigint := pg_sequence_last_value(counter);
  taken bigint;
  cached bigint;
BEGIN
  -- A sequence that was restarted has no last value.
  IF bound IS NULL OR current_setting('transaction_isolation') <> 'serializable' THEN
    bound := greatest(bound, (SELECT position FROM outbox_log ORDER BY position DESC LIMIT 1), 0);
  ELSE
    -- Reading the end of the outbox would make all concurrent appends conflict.
    bound := greatest(bound, (SELECT max(position) FROM typed_archive),
      (SELECT first_position + length - 1 FROM feed_run ORDER BY first_position DESC LIMIT 1));
  END IF;
  taken := nextval(counter);
  IF taken > bound THEN
    RETURN taken;
  END IF;

  SELECT seqcache INTO cached FROM pg_sequence
  WHERE seqrelid = counter AND seqcache <= 10000 AND seqincrement > 0 AND (NOT seqcycle OR seqmax >= 2 ^ 62);
  IF FOUND THEN
    IF pg_sequence_last_value(counter) < bound THEN
      -- Of several sessions only the first may set it, since it then takes a position. The rollback releases the lock.
      BEGIN
        PERFORM pg_advisory_xact_lock(counter::integer, 0);
        IF pg_sequence_last_value(counter) < bound THEN
          PERFORM setval(counter, greatest(bound, max(position))) FROM outbox_log;
        END IF;
        RAISE no_data_found;
      EXCEPTION WHEN no_data_found THEN
      END;
    END IF;
    -- This uses up the session's cache. DISCARD SEQUENCES would also affect the application's own sequences.
    FOR i IN 1..cached LOOP
      taken := nextval(counter);
      IF taken > bound THEN
        RETURN taken;
      END IF;
    END LOOP;
  END IF;
  RETURN append_refuse(503, format(
    'the sequence %1$s does not give ascending positions; run ALTER SEQUENCE %1$s INCREMENT 1 CACHE 1 NO CYCLE NO MAXVALUE',
    (pg_identify_object('pg_class'::regclass, counter, 0)).identity));
END $$;
