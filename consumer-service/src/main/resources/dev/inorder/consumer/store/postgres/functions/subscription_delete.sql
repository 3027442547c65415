-- Remembers a deleted subscription, so that its queues are not taken for those of one that a restore has lost.
CREATE OR REPLACE FUNCTION subscription_delete() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('INSERT INTO %I.deleted_subscription (id) VALUES ($1) ON CONFLICT DO NOTHING', TG_TABLE_SCHEMA) USING OLD.id;
  RETURN NULL;
END $$;
