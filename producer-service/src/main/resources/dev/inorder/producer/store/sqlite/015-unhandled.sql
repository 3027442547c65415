-- The flows that a subscription is not handling, as the consumer last reported them.
CREATE TABLE unhandled (
  flow_id      TEXT    NOT NULL PRIMARY KEY,
  seq          INTEGER NOT NULL,
  subscription TEXT    NOT NULL,
  cause        TEXT    NOT NULL,
  since        TEXT    NOT NULL,
  reason       TEXT
) STRICT;

-- An older producer kept the digest of that list in its position, but not the list. Without it, the list is sent again.
UPDATE consumer_position SET position = substr(position, 1, length(position) - 18)
WHERE position LIKE '%.u________________';
