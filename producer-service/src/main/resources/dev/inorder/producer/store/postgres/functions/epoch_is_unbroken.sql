-- Whether the server has every commit since the producer's last check, as far as it can tell. On another timeline that is so
-- only if commits waited for a standby, and this server has streamed its last WAL from a primary. One that has merely tried to
-- reports the start of a segment as received, and one that has only read an archive reports nothing.
CREATE OR REPLACE FUNCTION epoch_is_unbroken(timeline integer, had_standby boolean) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT CASE WHEN timeline IS NULL OR timeline = epoch_timeline() THEN true
    WHEN had_standby THEN (pg_last_wal_receive_lsn() >= pg_last_wal_replay_lsn() AND (pg_last_wal_receive_lsn() - '0/0') % 1048576 <> 0) IS TRUE
    ELSE false END
$$;
