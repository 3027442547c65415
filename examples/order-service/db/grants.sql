-- Run this after the producer's first start, which creates the functions.
GRANT USAGE ON SCHEMA outbox TO order_service;
GRANT EXECUTE ON FUNCTION outbox.append, outbox.append_validated TO order_service;
