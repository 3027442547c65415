-- The subscription of this name. The definition of a webhook has secrets, and is never loaded.
CREATE OR REPLACE FUNCTION subscription_for_workers(wanted text) RETURNS subscription LANGUAGE plpgsql STABLE AS $$
DECLARE
  found_one pg_catalog.record;
BEGIN
  SELECT * INTO found_one FROM subscription WHERE name = wanted COLLATE "C" AND definition::json -> 'webhook' IS NULL
    AND definition::json -> 'kafka' IS NULL;
  IF FOUND THEN
    RETURN found_one;
  ELSIF EXISTS (SELECT FROM subscription WHERE name = wanted COLLATE "C") THEN
    RAISE 'subscription % is delivered by webhook or to Kafka', quote_literal(wanted)
    USING ERRCODE = 'wrong_object_type', HINT = 'Create another subscription without "webhook" and "kafka".';
  END IF;
  RAISE 'subscription % does not exist', quote_nullable(wanted)
  USING ERRCODE = 'undefined_object', HINT = 'Create it at the consumer with PUT /subscriptions/{name}.';
END $$;
