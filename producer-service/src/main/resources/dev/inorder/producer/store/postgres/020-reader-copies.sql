-- sqlite/019-reader-copies.sql describes these columns.
ALTER TABLE reader
  ADD COLUMN past_types text, ADD COLUMN is_narrowed smallint NOT NULL DEFAULT 0,
  ADD COLUMN instance text, ADD COLUMN instance_since bigint, ADD COLUMN rolled_back_to text,
  ADD COLUMN furthest bigint NOT NULL DEFAULT 0,
  ADD COLUMN held_since bigint NOT NULL DEFAULT 0;
