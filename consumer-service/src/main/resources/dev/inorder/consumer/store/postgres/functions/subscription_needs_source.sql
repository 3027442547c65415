-- Refuses a new subscription at a node without a source. The other conditions outlast the record after a rollback to a
-- release that does not withdraw it.
CREATE OR REPLACE FUNCTION subscription_needs_source() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  node constant pg_catalog.text := (SELECT name FROM own_name WHERE lacks_source = 1);
BEGIN
  IF node IS NOT NULL AND NOT EXISTS (SELECT FROM known_source)
    AND NOT EXISTS (SELECT FROM source AS own WHERE own.source IS NOT NULL) AND NOT EXISTS (SELECT FROM projection) THEN
    RAISE 'subscription % would get nothing: the node % has no source; for its own events, add upstreams: { %: { from: beginning } } to its file, and restart it',
      quote_literal(NEW.name), node, node USING ERRCODE = 'invalid_parameter_value';
  END IF;
  RETURN NEW;
END $$;
