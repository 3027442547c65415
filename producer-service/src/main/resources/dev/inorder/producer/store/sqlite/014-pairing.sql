-- The consumer that this producer delivers to, and the others that relays have offered.
CREATE TABLE consumer_pairing (
  consumer   TEXT    NOT NULL PRIMARY KEY,
  address    TEXT    NOT NULL,
  status     TEXT    NOT NULL CONSTRAINT consumer_pairing_status_is_known CHECK (status IN ('paired', 'waiting', 'refused', 'displaced')),
  -- How long it has been offered since the paired consumer was last heard of, counted up to seen_at.
  silence_ms INTEGER NOT NULL,
  seen_at    INTEGER NOT NULL
) STRICT;
CREATE UNIQUE INDEX consumer_pairing_is_once ON consumer_pairing (status) WHERE status = 'paired';
