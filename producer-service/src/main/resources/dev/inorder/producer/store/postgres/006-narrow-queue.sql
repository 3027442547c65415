-- An event is written once, to outbox_log. What changes afterwards is in narrow tables. The views flow and outbox
-- put the parts together again, with the columns that SQLite's tables have.
DROP VIEW first_to_send, unsent, paused_flow;
ALTER TABLE flow RENAME TO flow_state;
ALTER TABLE outbox RENAME TO outbox_log;
-- Leaves space for HOT updates, which write no index entries.
ALTER TABLE flow_state SET (fillfactor = 80);

-- Apart from flow_state, so that progress updates and advances never wait for each other.
CREATE TABLE flow_applied (
  flow_id    text COLLATE "C" NOT NULL,
  applied    bigint NOT NULL,
  applied_at bigint
) WITH (fillfactor = 80);
INSERT INTO flow_applied SELECT flow_id, applied, applied_at FROM flow_state WHERE applied > 0;
ALTER TABLE flow_applied ADD PRIMARY KEY (flow_id);

-- The events that are not accepted. Claims find new rows by the transaction that wrote them.
CREATE TABLE outbox_pending (
  position    bigint PRIMARY KEY,
  seq         bigint NOT NULL,
  transaction xid8 NOT NULL DEFAULT pg_current_xact_id(),
  is_resent   boolean NOT NULL DEFAULT false,
  flow_id     text COLLATE "C" NOT NULL
);
INSERT INTO outbox_pending (position, seq, flow_id)
SELECT position, seq, flow_id FROM outbox_log WHERE accepted = 0 ORDER BY position;
CREATE INDEX outbox_pending_of_flow ON outbox_pending (flow_id, seq);
-- This table is often empty when the planner looks, and then every index seems equally good. "+ 0" keeps it from
-- choosing this one for a lookup by position.
CREATE INDEX outbox_pending_by_transaction ON outbox_pending (transaction, (position + 0));

-- When a run of consecutive positions was first accepted. outbox_log.accepted_at takes precedence; it is set for
-- events that were resent or copied.
CREATE TABLE outbox_acceptance (
  last_position  bigint PRIMARY KEY,
  first_position bigint NOT NULL,
  accepted_at    bigint NOT NULL
);

-- Scalar subqueries instead of joins: they run only for the columns that a query uses, and always by index.
CREATE VIEW flow AS
SELECT flow_id, seq, state, amount, history,
  coalesce((SELECT applied FROM flow_applied WHERE flow_id = own.flow_id), 0) AS applied,
  (SELECT applied_at FROM flow_applied WHERE flow_id = own.flow_id) AS applied_at,
  type
FROM flow_state AS own;

CREATE VIEW outbox AS
SELECT position, event_id, flow_id, seq, body, traceparent,
  CAST(coalesce((SELECT 0 FROM outbox_pending WHERE position = own.position), 1) AS smallint) AS accepted,
  committed_at,
  CASE WHEN (SELECT 0 FROM outbox_pending WHERE position = own.position) IS NULL THEN coalesce(accepted_at, (
    SELECT CASE WHEN first_position <= own.position THEN accepted_at END FROM outbox_acceptance
    WHERE last_position >= own.position ORDER BY last_position LIMIT 1
  )) END AS accepted_at,
  history,
  -- The release's lease columns, so that users' views with SELECT * stay valid.
  CAST(NULL AS bigint) AS ready_at, CAST(NULL AS text) AS claim, CAST(NULL AS integer) AS attempts,
  CAST(NULL AS integer) AS failures, CAST(NULL AS integer) AS lost_relays, CAST(NULL AS text) AS queue
FROM outbox_log AS own;

-- The rows of outbox with accepted = 0, without reading the others.
CREATE VIEW outbox_unaccepted AS
SELECT position,
  (SELECT event_id FROM outbox_log WHERE position = own.position) AS event_id,
  flow_id, seq,
  (SELECT body FROM outbox_log WHERE position = own.position) AS body,
  (SELECT traceparent FROM outbox_log WHERE position = own.position) AS traceparent,
  CAST(0 AS smallint) AS accepted,
  (SELECT committed_at FROM outbox_log WHERE position = own.position) AS committed_at,
  CAST(NULL AS bigint) AS accepted_at
FROM outbox_pending AS own;

CREATE VIEW unsent AS
SELECT * FROM outbox_unaccepted WHERE position NOT IN (SELECT position FROM acknowledged);

-- Rows that come from SQLite or from the archive are inserted through the views.
CREATE FUNCTION flow_insert() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO flow_state (flow_id, seq, state, amount, history, type)
  VALUES (NEW.flow_id, NEW.seq, NEW.state, NEW.amount, NEW.history, NEW.type);
  IF NEW.applied > 0 THEN
    INSERT INTO flow_applied VALUES (NEW.flow_id, NEW.applied, NEW.applied_at);
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER flow_insert INSTEAD OF INSERT ON flow FOR EACH ROW EXECUTE FUNCTION flow_insert();

CREATE FUNCTION outbox_insert() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.position := coalesce(NEW.position, nextval(pg_get_serial_sequence('outbox_log', 'position')));
  INSERT INTO outbox_log (position, event_id, flow_id, seq, body, traceparent, committed_at, accepted_at, history)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.committed_at,
    NEW.accepted_at, NEW.history);
  IF NEW.accepted IS DISTINCT FROM 1 THEN
    INSERT INTO outbox_pending (position, seq, flow_id) VALUES (NEW.position, NEW.seq, NEW.flow_id);
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER outbox_insert INSTEAD OF INSERT ON outbox FOR EACH ROW EXECUTE FUNCTION outbox_insert();

-- Like a foreign key with ON DELETE CASCADE, but without a check for every insert.
CREATE FUNCTION outbox_delete() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('DELETE FROM %I.outbox_pending WHERE position IN (SELECT position FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
CREATE TRIGGER outbox_delete AFTER DELETE ON outbox_log REFERENCING OLD TABLE AS gone EXECUTE FUNCTION outbox_delete();

-- One row, which claims and reports change under an advisory lock. Each change raises the version, so the live row is
-- the last index entry however many dead ones an old snapshot keeps. DispatchState describes the columns.
CREATE TABLE dispatch_state (
  version      bigint PRIMARY KEY,
  -- Equal to the row's xmin, unless the row was restored from a dump.
  written_by   xid,
  holds_typed  boolean NOT NULL DEFAULT false,
  cursor       text NOT NULL DEFAULT '',
  leases       text[] NOT NULL DEFAULT '{}',
  ordinary_due bigint,
  failing_due  bigint,
  alone_due    bigint,
  asked_at     bigint NOT NULL DEFAULT 0,
  failure      text
);
INSERT INTO dispatch_state (version, failure) VALUES (1, (SELECT failure FROM relay));
DROP TABLE relay;

-- One row per claim that has not been reported, with an array element per event.
CREATE TABLE dispatch_lease (
  claim     text COLLATE "C" PRIMARY KEY,
  event_ids text[] NOT NULL,
  flow_ids  text[] NOT NULL,
  seqs      bigint[] NOT NULL,
  -- 1 where the consumer deferred the event before the relay reported it as sent.
  deferred  bigint[] NOT NULL
);

-- The flows that have unsent events behind the cursor, or failures to remember. Times are the server's, in ms.
CREATE TABLE dispatch_turn (
  ready_at     bigint NOT NULL,
  -- Of dispatch_state; orders the flows that became ready in the same millisecond.
  version      bigint NOT NULL,
  attempts     integer NOT NULL DEFAULT 0,
  failures     integer NOT NULL DEFAULT 0,
  lost_relays  integer NOT NULL DEFAULT 0,
  -- How many events up to the seq sent_through are in Kafka.
  in_flight    integer NOT NULL DEFAULT 0,
  sent_through bigint NOT NULL DEFAULT 0,
  flow_id      text COLLATE "C" PRIMARY KEY,
  queue        text NOT NULL DEFAULT 'ordinary'
);
CREATE INDEX dispatch_turn_ready ON dispatch_turn (queue, ready_at, version);
CREATE INDEX dispatch_turn_in_flight ON dispatch_turn ((ready_at + 0)) WHERE in_flight > 0;

-- Claims forget a quarantined flow and an acknowledged event. These triggers remind them, in the transaction that
-- ends that state. The next claim gives each flow here a turn.
CREATE TABLE dispatch_wakeup (
  position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  flow_id  text COLLATE "C" NOT NULL
);
CREATE FUNCTION dispatch_wake() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('INSERT INTO %I.dispatch_wakeup (flow_id) VALUES ($1)', TG_TABLE_SCHEMA) USING OLD.flow_id;
  RETURN NULL;
END $$;
CREATE TRIGGER quarantine_wake AFTER UPDATE OF holds OR DELETE ON quarantine
FOR EACH ROW WHEN (OLD.holds = 1) EXECUTE FUNCTION dispatch_wake();
CREATE TRIGGER acknowledged_wake AFTER DELETE ON acknowledged FOR EACH ROW EXECUTE FUNCTION dispatch_wake();
