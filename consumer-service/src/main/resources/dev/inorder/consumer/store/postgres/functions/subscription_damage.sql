-- The error of an event whose stored body cannot be read.
CREATE OR REPLACE FUNCTION subscription_damage(flow text, number bigint) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT format('the stored body of seq %s of flow %L is damaged; evict the event to replace it', number, flow)
$$;
