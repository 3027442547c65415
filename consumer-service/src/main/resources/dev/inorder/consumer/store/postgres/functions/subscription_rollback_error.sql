CREATE OR REPLACE FUNCTION subscription_rollback_error() RETURNS text LANGUAGE sql IMMUTABLE
AS $$ SELECT 'a worker took the event and did not commit or call fail' $$;
