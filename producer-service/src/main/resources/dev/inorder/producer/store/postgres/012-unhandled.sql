-- The flows that a subscription is not handling, as the consumer last reported them.
CREATE TABLE unhandled (
  flow_id      text COLLATE "C" NOT NULL PRIMARY KEY,
  seq          bigint NOT NULL,
  subscription text   NOT NULL,
  cause        text   NOT NULL,
  since        text COLLATE "C" NOT NULL,
  reason       text
);

-- An older producer kept the digest of that list in its position, but not the list. Without it, the list is sent again.
UPDATE consumer_position SET position = substr(position, 1, length(position) - 18)
WHERE position LIKE '%.u________________';
