-- Like a foreign key with ON DELETE CASCADE, but without a check for every insert.
CREATE OR REPLACE FUNCTION inbox_delete() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format(
    'DELETE FROM %I.inbox_pending WHERE (flow_id, seq) IN (SELECT flow_id, seq FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
