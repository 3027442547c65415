-- kinds is a digest of the name and of the kinds that subscription_kind has as current. has_work is 1 while the next
-- events cannot simply be compared with them, as during a replay.
ALTER TABLE subscription_feed ADD COLUMN kinds TEXT;
ALTER TABLE subscription_feed ADD COLUMN has_work INTEGER NOT NULL DEFAULT 0;

-- acknowledged_to is the time of the latest miss that an operator has acknowledged.
ALTER TABLE subscription_feed ADD COLUMN acknowledged_to INTEGER;

-- The name identifies a subscription after a restore has removed it from the first database. It is empty for a
-- temporary one.
ALTER TABLE subscription_feed ADD COLUMN subscription_name TEXT;

-- This is when the row first got a name. A backup that lacks the subscription has no later effect.
ALTER TABLE subscription_feed ADD COLUMN named_at INTEGER;

-- The incarnation in which the subscription ran before this migration. The restore that began it is an old one.
ALTER TABLE subscription_feed ADD COLUMN upgraded_in TEXT;
UPDATE subscription_feed SET upgraded_in = incarnation;

-- NULL in a row of an earlier release.
ALTER TABLE subscription ADD COLUMN created_at INTEGER;

-- When a replay queued the event.
ALTER TABLE subscription_event ADD COLUMN replayed_at INTEGER;

-- The effect positions for which a subscription has had each kind or prefix. A row with is_absence = 1 is a range in
-- which it lacked the kind, and whose events have yet to be recorded as missed.
CREATE TABLE subscription_kind (
  subscription   INTEGER NOT NULL,
  kind           TEXT    NOT NULL,
  is_absence     INTEGER NOT NULL,
  after_position INTEGER NOT NULL,
  last_position  INTEGER NOT NULL,
  PRIMARY KEY (subscription, kind, is_absence, after_position)
) STRICT, WITHOUT ROWID;

-- The events that a subscription has missed, until an operator replays or acknowledges them. An event that was stored
-- when its miss was recorded has a row of its own.
CREATE TABLE subscription_miss (
  subscription INTEGER NOT NULL,
  flow_id      TEXT    NOT NULL,
  last_seq     INTEGER NOT NULL,
  first_seq    INTEGER NOT NULL,
  cause        TEXT    NOT NULL,
  at           INTEGER NOT NULL,
  PRIMARY KEY (subscription, flow_id, last_seq)
) STRICT, WITHOUT ROWID;

-- A replay that is still queueing. It reads the effects backwards by flow and seq, and continues at flow_id and seq.
-- kinds is separated by spaces.
CREATE TABLE subscription_replay (
  subscription INTEGER PRIMARY KEY,
  only_flow    TEXT,
  only_missed  INTEGER NOT NULL,
  kinds        TEXT    NOT NULL,
  flow_id      TEXT    NOT NULL,
  seq          INTEGER NOT NULL,
  events       INTEGER NOT NULL,
  queued       INTEGER NOT NULL
) STRICT;

-- The events that a flow went past because the producer had already erased them.
CREATE TABLE erased_range (
  flow_id   TEXT    NOT NULL PRIMARY KEY,
  first_seq INTEGER NOT NULL,
  last_seq  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- For each restore of this database, the flow types that the backup had and its last effect position. The built-in
-- flow is called @built-in. at is when the consumer noticed the restore, or 0 if it came before the upgrade.
CREATE TABLE restored_type (
  type        TEXT    NOT NULL,
  incarnation TEXT    NOT NULL,
  position    INTEGER NOT NULL,
  at          INTEGER NOT NULL,
  PRIMARY KEY (type, incarnation)
) STRICT, WITHOUT ROWID;

-- The subscriptions that a restore of the first database has removed, and the position up to which each had finished this
-- source. noticed_at is 0 if the loss concerns only the subscription itself. awaited_name is kept until a subscription of
-- that name is created, whose ID and time then replace it.
CREATE TABLE lost_subscription (
  id           INTEGER PRIMARY KEY,
  position     INTEGER NOT NULL,
  existed_at   INTEGER NOT NULL,
  noticed_at   INTEGER NOT NULL,
  returned_as  INTEGER,
  returned_at  INTEGER,
  awaited_name TEXT
) STRICT;

-- When each subscription was created or its kinds changed. The producer keeps the latest time, so its absence here
-- reveals a rollback.
CREATE TABLE kind_change (at INTEGER PRIMARY KEY) STRICT;

-- In the first database, the identity of each additional source's database, by the source's name or ID.
CREATE TABLE known_source (
  source   TEXT NOT NULL PRIMARY KEY,
  identity TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- The latest commit time of the flow's deleted events. For an older base, this migration's time is an upper bound.
ALTER TABLE projection ADD COLUMN base_committed_at INTEGER;
UPDATE projection SET base_committed_at = unixepoch() * 1000 WHERE base_seq IS NOT NULL;

-- For each flow, the latest event that was dropped as a duplicate although it is newer than the deleted one at its seq.
CREATE TABLE doubtful_duplicate (
  flow_id TEXT    NOT NULL PRIMARY KEY,
  seq     INTEGER NOT NULL,
  at      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- This equals cursor while the producer is known to send the erasures of every type that is stored here. Release
-- 5c62a616 moves only cursor.
ALTER TABLE upstream ADD COLUMN erasure_cursor TEXT NOT NULL DEFAULT '';

-- A subscription that has a queue, but is neither defined nor listed here, was lost in a restore of the first database.
CREATE TABLE deleted_subscription (id INTEGER PRIMARY KEY) STRICT;
CREATE TRIGGER subscription_delete AFTER DELETE ON subscription BEGIN
  INSERT INTO deleted_subscription (id) VALUES (OLD.id) ON CONFLICT DO NOTHING;
END;
