-- The server's timeline, which changes with every promotion and point-in-time recovery. Until the next checkpoint, only the
-- end of the recovery names the new one.
CREATE OR REPLACE FUNCTION epoch_timeline() RETURNS integer LANGUAGE sql STABLE AS $$
  SELECT greatest((pg_control_recovery()).min_recovery_end_timeline, (pg_control_checkpoint()).timeline_id)
$$;
