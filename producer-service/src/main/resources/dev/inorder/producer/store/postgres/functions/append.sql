-- Not PL/pgSQL, which would check a payload of a domain type before the first statement, and so run the caller's code
-- with the owner's rights. A cast could be the caller's code too; concat calls only the type's output function.
-- Before PostgreSQL 18 this body is parsed and planned for every statement, so it does as little as possible.
CREATE OR REPLACE FUNCTION append(flow_id text, kind text, payload anycompatible DEFAULT '{}'::text,
  event_id text DEFAULT NULL, expected_seq bigint DEFAULT NULL, schema double precision DEFAULT 1,
  traceparent text DEFAULT NULL)
RETURNS bigint LANGUAGE sql SECURITY DEFINER SET search_path FROM CURRENT AS $$
  SELECT append_text(flow_id, kind, pg_typeof(payload), num_nulls(payload), concat(payload) COLLATE "C",
    event_id, expected_seq, schema, traceparent)
$$;
