-- The position after which a new event needs no row in outbox_pending, if there is one. The caller must have a transaction
-- ID by now, because claims wait for those. xmax shows a change of the row even to an old snapshot.
CREATE OR REPLACE FUNCTION outbox_unqueued_after() RETURNS SETOF bigint LANGUAGE sql STABLE AS $$
  SELECT after_position FROM outbox_unqueued WHERE one = 1 AND xmax = '0' AND NOT is_closed
$$;
