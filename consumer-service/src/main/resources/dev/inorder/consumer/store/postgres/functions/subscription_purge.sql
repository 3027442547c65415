-- Remembers how far a purged queue was finished, in case a restore has lost its subscription. It runs for each purged event,
-- and then for the row in subscription_feed.
CREATE OR REPLACE FUNCTION subscription_purge() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format($sql$
    INSERT INTO %1$I.purged_queue AS purged (subscription, position, named_at, subscription_name)
    SELECT subscription, $2, named_at, subscription_name FROM %1$I.subscription_feed WHERE subscription = $1
    ON CONFLICT (subscription) DO UPDATE SET position = $2 WHERE purged.position > $2
  $sql$, TG_TABLE_SCHEMA)
  USING OLD.subscription, CASE TG_TABLE_NAME WHEN 'subscription_event' THEN OLD.position - 1 ELSE OLD.position END;
  RETURN OLD;
END $$;
