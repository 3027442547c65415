-- Run this after the consumer's first start, which creates the functions.
GRANT USAGE ON SCHEMA inbox TO stock_service;
GRANT EXECUTE ON FUNCTION inbox.take, inbox.fail TO stock_service;
