-- The position at which to start looking for a subscription's ready rows. It returns a set, so that the planner inlines it.
CREATE OR REPLACE FUNCTION subscription_lowest(own bigint) RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
  SELECT least(
    coalesce((SELECT position FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1), 0),
    (SELECT position FROM subscription_bound WHERE subscription = own AND version = 0 ORDER BY position LIMIT 1))
$$;
