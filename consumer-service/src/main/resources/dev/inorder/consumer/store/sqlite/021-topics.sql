-- Added in 0.5. Oldest release that can run on it: 0.4.

-- The Kafka topics that a subscription has written to, as they were then or when an operator last accepted a change.
-- Flows are spread over the first used_partitions. Only the first source's database has any rows.
CREATE TABLE subscription_topic (
  subscription    INTEGER NOT NULL,
  topic           TEXT    NOT NULL,
  cluster_id      TEXT    NOT NULL,
  topic_id        TEXT    NOT NULL,
  partitions      INTEGER NOT NULL,
  used_partitions INTEGER NOT NULL,
  PRIMARY KEY (subscription, topic),
  CONSTRAINT used_partitions_exist CHECK (used_partitions BETWEEN 1 AND partitions)
) STRICT;
