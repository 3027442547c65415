GRANT USAGE ON SCHEMA outbox TO app;
GRANT EXECUTE ON FUNCTION outbox.append, outbox.append_validated TO app;  -- the second only for the libraries
GRANT EXECUTE ON FUNCTION outbox.read_flow, outbox.read_events TO app;
GRANT EXECUTE ON FUNCTION outbox.erase TO app;
GRANT USAGE ON SCHEMA inbox TO app;
GRANT EXECUTE ON FUNCTION inbox.take, inbox.fail TO app;
GRANT EXECUTE ON FUNCTION inbox.subscribe TO app;
