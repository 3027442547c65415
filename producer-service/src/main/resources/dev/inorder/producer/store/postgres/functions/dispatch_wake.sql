CREATE OR REPLACE FUNCTION dispatch_wake() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('INSERT INTO %I.dispatch_wakeup (flow_id) VALUES ($1)', TG_TABLE_SCHEMA) USING OLD.flow_id;
  RETURN NULL;
END $$;
