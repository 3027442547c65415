-- 1 if the event is to be skipped when its turn comes. A CHECK here would scan the table.
ALTER TABLE inbox ADD COLUMN voided INTEGER NOT NULL DEFAULT 0;

-- The flow's state after a voided event; NULL for every other effect.
ALTER TABLE effect ADD COLUMN voided_to TEXT;

-- A void or an eviction names its event and the digest of the stored body.
CREATE TABLE new_act (
  position INTEGER PRIMARY KEY,
  at       INTEGER NOT NULL,
  act      TEXT    NOT NULL
           CONSTRAINT act_is_a_word CHECK (act IN ('apply', 'support_schema', 'end_schema_support', 'void', 'evict')),
  flow_id  TEXT,
  schema   INTEGER,
  actor    TEXT    NOT NULL,
  reason   TEXT    NOT NULL,
  event_id TEXT,
  seq      INTEGER,
  digest   TEXT,
  CONSTRAINT act_is_on_a_flow_or_a_schema CHECK ((flow_id IS NULL) <> (schema IS NULL))
) STRICT;
INSERT INTO new_act SELECT *, NULL, NULL, NULL FROM act;
DROP TABLE act;
ALTER TABLE new_act RENAME TO act;
CREATE INDEX act_on_flow ON act (flow_id, position) WHERE flow_id IS NOT NULL;
CREATE INDEX act_on_event ON act (position) WHERE event_id IS NOT NULL;

-- Evicted inbox rows, kept as evidence. position is that of the eviction in act.
-- An applied row also stays in the inbox, until its body is replaced.
CREATE TABLE evicted (
  position       INTEGER PRIMARY KEY,
  inbox_position INTEGER NOT NULL,
  state          TEXT    NOT NULL,
  body           TEXT    NOT NULL
) STRICT;
CREATE INDEX evicted_from ON evicted (inbox_position, state);

-- An eviction leaves a hole in the inbox's positions.
DROP VIEW ledgers;
CREATE VIEW ledgers AS
SELECT
  max(coalesce((SELECT max(position) FROM inbox), 0), coalesce((SELECT max(inbox_position) FROM evicted), 0))
    - (SELECT count(*) FROM evicted WHERE state <> 'applied') AS accepted,
  coalesce((SELECT max(position) FROM effect), 0) AS applied;
