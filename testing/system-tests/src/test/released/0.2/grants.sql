GRANT USAGE ON SCHEMA outbox TO app;
GRANT EXECUTE ON FUNCTION outbox.append, outbox.append_validated TO app;  -- the second only for the Java library
GRANT USAGE ON SCHEMA inbox TO app;
GRANT EXECUTE ON FUNCTION inbox.take, inbox.fail TO app;
