-- sqlite/012-interventions.sql describes these columns and tables.
ALTER TABLE inbox ADD COLUMN voided smallint NOT NULL DEFAULT 0;
ALTER TABLE effect ADD COLUMN voided_to text;

ALTER TABLE act
  ADD COLUMN event_id text COLLATE "C",
  ADD COLUMN seq bigint,
  ADD COLUMN digest text,
  DROP CONSTRAINT act_is_a_word,
  ADD CONSTRAINT act_is_a_word CHECK (act IN ('apply', 'support_schema', 'end_schema_support', 'void', 'evict'));
CREATE INDEX act_on_event ON act (position) WHERE event_id IS NOT NULL;

CREATE TABLE evicted (
  position       bigint PRIMARY KEY,
  inbox_position bigint NOT NULL,
  state          text   NOT NULL,
  body           text   NOT NULL
);
CREATE INDEX evicted_from ON evicted (inbox_position);
