-- Matches the stored stamp only in the very row that the producer wrote after it had checked for a restore, and only until
-- the server stops.
CREATE OR REPLACE FUNCTION epoch_stamp(written_by xid, own_table oid) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT written_by::text || ' ' || own_table::text || ' ' || current_database()::text
    || ' ' || (date_part('epoch', pg_postmaster_start_time()) * 1e6)::bigint::text
$$;
