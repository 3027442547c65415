-- Added in 0.5. Oldest release that can run on it: 0.4.

-- sqlite/020-replay-control.sql describes these columns, unless they have a comment here.
ALTER TABLE act ADD COLUMN IF NOT EXISTS subscription_id bigint, ADD COLUMN IF NOT EXISTS replayed_at bigint,
  ADD COLUMN IF NOT EXISTS is_history smallint NOT NULL DEFAULT 0;
CREATE INDEX IF NOT EXISTS act_skip ON act (flow_id, seq) WHERE act = 'skip' AND replayed_at IS NULL;

ALTER TABLE subscription_event ADD COLUMN IF NOT EXISTS earlier_state text, ADD COLUMN IF NOT EXISTS earlier_cursor bigint;

ALTER TABLE subscription_replay ADD COLUMN IF NOT EXISTS only_skipped smallint NOT NULL DEFAULT 0,
  ADD COLUMN IF NOT EXISTS first_seq bigint, ADD COLUMN IF NOT EXISTS last_seq bigint,
  ADD COLUMN IF NOT EXISTS first_at bigint, ADD COLUMN IF NOT EXISTS last_at bigint, ADD COLUMN IF NOT EXISTS started_at bigint,
  ADD COLUMN IF NOT EXISTS is_resend smallint NOT NULL DEFAULT 0;

-- What a sender reported when it last renewed its lease, and when the last lease ended that was not released.
ALTER TABLE subscription ADD COLUMN IF NOT EXISTS reported_by text, ADD COLUMN IF NOT EXISTS reported_pause bigint,
  ADD COLUMN IF NOT EXISTS in_flight integer, ADD COLUMN IF NOT EXISTS lost_lease_until timestamptz;
