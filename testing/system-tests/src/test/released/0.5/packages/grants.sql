GRANT USAGE ON SCHEMA outbox, inbox TO app;
GRANT EXECUTE ON FUNCTION outbox.append, outbox.append_validated, outbox.read_flow, outbox.read_events, inbox.take, inbox.fail, inbox.subscribe TO app;
