-- The server's timeline, which changes with every promotion and point-in-time recovery. Until the next checkpoint, only the
-- end of the recovery names the new one. It is NULL where a managed service withholds these functions.
CREATE OR REPLACE FUNCTION epoch_timeline() RETURNS integer LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN greatest((pg_control_recovery()).min_recovery_end_timeline, (pg_control_checkpoint()).timeline_id);
EXCEPTION WHEN feature_not_supported OR insufficient_privilege THEN
  RETURN NULL;
END $$;
