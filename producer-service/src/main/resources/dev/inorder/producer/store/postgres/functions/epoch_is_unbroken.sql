-- Whether the server has every commit since the producer's last check, as far as it can tell. On another timeline that is so
-- only if commits waited for a standby, and this server was one. A point-in-time recovery receives no WAL from a primary.
CREATE OR REPLACE FUNCTION epoch_is_unbroken(timeline integer, had_standby boolean) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT CASE WHEN timeline IS NULL OR timeline = epoch_timeline() THEN true
    WHEN had_standby THEN pg_last_wal_receive_lsn() IS NOT NULL ELSE false END
$$;
