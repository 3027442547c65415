-- The outbox's sequence. The function is declared immutable so that the catalog is searched once per plan, not per event.
-- PostgreSQL discards a plan when a relation that it names in a constant is altered or dropped.
CREATE OR REPLACE FUNCTION append_sequence() RETURNS regclass LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN pg_get_serial_sequence('outbox_log', 'position');
END $$;
