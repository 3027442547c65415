-- sqlite/019-reader-copies.sql describes these columns.
ALTER TABLE reader
  ADD COLUMN past_types text, ADD COLUMN is_narrowed smallint NOT NULL DEFAULT 0,
  ADD COLUMN instance text, ADD COLUMN instance_since bigint, ADD COLUMN bookmark text NOT NULL DEFAULT 'none',
  ADD COLUMN held_since bigint NOT NULL DEFAULT 0;
ALTER TABLE consumer_position ADD COLUMN bookmark text NOT NULL DEFAULT 'none';
ALTER TABLE ahead ADD COLUMN history text, ADD COLUMN history_seq bigint;
