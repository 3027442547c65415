-- Refuses an append. The SQLSTATE is IN and the status with which the HTTP API refuses the same event.
CREATE OR REPLACE FUNCTION append_refuse(status integer, message text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
  RAISE USING ERRCODE = 'IN' || status, MESSAGE = message;
END $$;
