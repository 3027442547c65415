-- Like a foreign key with ON DELETE CASCADE, but without a check for every insert.
CREATE OR REPLACE FUNCTION outbox_delete() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('DELETE FROM %I.outbox_pending WHERE position IN (SELECT position FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
