-- Remembers a purged queue, in case a restore has lost its subscription. Its events and cursors are gone by now, so
-- everything since its beginning counts as unfinished. A queue without a name is temporary, or has no known beginning.
CREATE OR REPLACE FUNCTION subscription_purge() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format($sql$
    INSERT INTO %1$I.purged_queue (subscription, position, named_at, subscription_name)
    SELECT $1, coalesce(min(after_position), $4), $2, $3 FROM %1$I.subscription_kind WHERE subscription = $1 AND $3 <> ''
    ON CONFLICT DO NOTHING
  $sql$, TG_TABLE_SCHEMA) USING OLD.subscription, OLD.named_at, OLD.subscription_name, OLD.position;
  RETURN NULL;
END $$;
