SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA producer;
CREATE FUNCTION producer.json_each(list text) RETURNS TABLE(value text)
    LANGUAGE sql IMMUTABLE
    AS $$SELECT json_array_elements_text(list::json)$$;
CREATE FUNCTION producer.json_extract(element text, path text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> '{}'$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE producer.ahead (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    applied bigint NOT NULL,
    CONSTRAINT ahead_is_something CHECK ((applied >= 1))
);
CREATE TABLE producer.archive (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    committed_at bigint,
    accepted_at bigint
);
CREATE VIEW producer.archived AS
 SELECT archive."position",
    archive.event_id,
    archive.flow_id,
    archive.seq,
    archive.body,
    NULL::text AS traceparent,
    (1)::smallint AS accepted,
    archive.committed_at,
    archive.accepted_at
   FROM producer.archive;
CREATE TABLE producer.audit (
    "position" bigint NOT NULL,
    entry text NOT NULL,
    digest text NOT NULL
);
CREATE TABLE producer.consumer_position (
    one integer NOT NULL,
    "position" text NOT NULL,
    all_told smallint DEFAULT 1 NOT NULL,
    refill_after text COLLATE pg_catalog."C",
    CONSTRAINT consumer_position_all_told_is_a_flag CHECK ((all_told = ANY (ARRAY[0, 1]))),
    CONSTRAINT consumer_position_is_one_row CHECK ((one = 1))
);
CREATE TABLE producer.diverged (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    since bigint NOT NULL
);
CREATE TABLE producer.epoch (
    number bigint NOT NULL,
    incarnation text NOT NULL,
    opened_at bigint NOT NULL,
    actor text,
    reason text,
    restored_at bigint,
    restored text,
    CONSTRAINT epoch_restored_has_a_time CHECK (((restored_at IS NULL) = (restored IS NULL)))
);
CREATE TABLE producer.outbox (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    body text NOT NULL,
    traceparent text,
    accepted smallint DEFAULT 0 NOT NULL,
    committed_at bigint,
    accepted_at bigint,
    ready_at bigint DEFAULT ((EXTRACT(epoch FROM clock_timestamp()) * (1000)::numeric))::bigint NOT NULL,
    claim text,
    attempts integer DEFAULT 0 NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    lost_relays integer DEFAULT 0 NOT NULL,
    queue text GENERATED ALWAYS AS (
CASE
    WHEN ((lost_relays +
    CASE
        WHEN ((claim IS NULL) OR (claim = 'sent'::text)) THEN 0
        ELSE 1
    END) >= 2) THEN 'alone'::text
    WHEN (failures >= 2) THEN 'failing'::text
    ELSE 'ordinary'::text
END) STORED NOT NULL,
    CONSTRAINT outbox_accepted_is_a_flag CHECK ((accepted = ANY (ARRAY[0, 1]))),
    CONSTRAINT outbox_seq_counts_from_one CHECK ((seq >= 1))
);
ALTER TABLE ONLY producer.outbox ALTER COLUMN accepted SET STATISTICS 0;
CREATE TABLE producer.quarantine (
    event_id text NOT NULL COLLATE pg_catalog."C",
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    reason text NOT NULL,
    since text NOT NULL,
    last_at text,
    refusals bigint DEFAULT 1 NOT NULL,
    holds smallint DEFAULT 1 NOT NULL,
    CONSTRAINT quarantine_holds_is_a_flag CHECK ((holds = ANY (ARRAY[0, 1])))
);
CREATE VIEW producer.first_to_send AS
 SELECT outbox."position",
    outbox.event_id,
    outbox.flow_id,
    outbox.seq,
    outbox.body,
    outbox.traceparent,
    outbox.accepted,
    outbox.committed_at,
    outbox.accepted_at,
    outbox.ready_at,
    outbox.claim,
    outbox.attempts,
    outbox.failures,
    outbox.lost_relays,
    outbox.queue
   FROM producer.outbox
  WHERE ((outbox.accepted = 0) AND (NOT (EXISTS ( SELECT 1
           FROM producer.outbox before
          WHERE ((before.accepted = 0) AND (before.flow_id = outbox.flow_id) AND (before.seq < outbox.seq))))) AND (NOT (EXISTS ( SELECT 1
           FROM producer.quarantine
          WHERE ((quarantine.holds = 1) AND (quarantine.flow_id = outbox.flow_id))))));
CREATE TABLE producer.flow (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    state text NOT NULL,
    amount bigint NOT NULL,
    history text,
    applied bigint DEFAULT 0 NOT NULL,
    applied_at bigint,
    CONSTRAINT flow_applied_is_committed CHECK (((applied >= 0) AND (applied <= seq))),
    CONSTRAINT flow_has_a_step CHECK ((seq >= 1))
);
CREATE TABLE producer.identity (
    one integer NOT NULL,
    id text NOT NULL,
    cluster text NOT NULL,
    service integer NOT NULL,
    version integer NOT NULL,
    is_whole smallint NOT NULL,
    opening bigint,
    created_at text NOT NULL,
    CONSTRAINT identity_is_one_row CHECK ((one = 1)),
    CONSTRAINT identity_is_whole_is_a_flag CHECK ((is_whole = ANY (ARRAY[0, 1])))
);
ALTER TABLE producer.outbox ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME producer.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE producer.redelivery (
    "position" bigint NOT NULL,
    event_id text NOT NULL COLLATE pg_catalog."C",
    actor text NOT NULL,
    reason text NOT NULL,
    at text NOT NULL
);
ALTER TABLE producer.redelivery ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME producer.redelivery_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE producer.relay (
    one integer NOT NULL,
    asked_at bigint NOT NULL,
    failure text,
    CONSTRAINT relay_is_one_row CHECK ((one = 1))
);
CREATE TABLE producer.stall (
    flow_id text NOT NULL COLLATE pg_catalog."C",
    seq bigint NOT NULL,
    event_id text COLLATE pg_catalog."C",
    reason text,
    since text NOT NULL,
    lost smallint DEFAULT 0 NOT NULL,
    CONSTRAINT stall_lost_is_a_flag CHECK ((lost = ANY (ARRAY[0, 1]))),
    CONSTRAINT stall_reason_is_of_the_blocked CHECK (((event_id IS NULL) = (reason IS NULL))),
    CONSTRAINT stall_seq_counts_from_one CHECK ((seq >= 1))
);
INSERT INTO producer.archive VALUES (1, 'archived1', 'archived', 1, '{"event_id":"archived1","flow_id":"archived","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', 1797898197201, 1798157404498);
INSERT INTO producer.archive VALUES (2, 'archived2', 'archived', 2, '{"event_id":"archived2","flow_id":"archived","kind":"confirmed","payload":{"amount":3},"schema":1,"seq":2}', 1797898197297, 1798157404498);
INSERT INTO producer.archive VALUES (3, 'archived3', 'archived', 3, '{"event_id":"archived3","flow_id":"archived","kind":"released","payload":{"amount":3},"schema":1,"seq":3}', 1797898197335, 1798157404498);
INSERT INTO producer.audit VALUES (1, '{"at":"2026-12-25T00:10:17.652467168Z","act":"redeliver","subject":"event applied1","actor":"anna","reason":"drill"}', 'e34d47d86d12438ec893957701dc1ce245f6c64778d6274357f4adcf1f7eaa9b');
INSERT INTO producer.consumer_position VALUES (1, 'c3719b07-a3e9-4201-82e4-2f98f8a92cf3.757-8.d8635bc5.766-2', 1, NULL);
INSERT INTO producer.epoch VALUES (1, 'fe19df23-7a13-402a-bec1-6c26366d27c9', 1797898195767, NULL, NULL, NULL, NULL);
INSERT INTO producer.flow VALUES ('archived', 3, 'released', 3, 'sha256:d70f8b124a0c2324046d76dceaecc685ee9a484f90bbd0770644c19c6837fe51', 3, 1797898204582);
INSERT INTO producer.flow VALUES ('open', 1, 'reserved', 3, 'sha256:caab18d80fca8e741d6c4c29efc61a3020adba9e05ba34dc3bc2fa9545c160fd', 1, 1797898204582);
INSERT INTO producer.flow VALUES ('applied', 3, 'released', 3, 'sha256:04cd0088a20c87229f20bee5c0edbc005721d9d825d5d086d642db362a6b7337', 3, 1798157417031);
INSERT INTO producer.flow VALUES ('blocked', 3, 'released', 3, 'sha256:cd9a55353b0ec0e87459b69769e5c39f5242755a5c86707c8e025ff61b8760d6', 1, 1798157417275);
INSERT INTO producer.flow VALUES ('quarantined', 2, 'confirmed', 3, 'sha256:c53cd4f46606e17a9c7aeb991f075e0f968d5481b1e6a73e9921893b62bbdad3', 0, NULL);
INSERT INTO producer.flow VALUES ('gap', 2, 'confirmed', 3, 'sha256:23c1ae428aa265915b7a83e7244b879b9a91d2795b3581dd0faa3177047f2603', 0, NULL);
INSERT INTO producer.flow VALUES ('unsent', 2, 'confirmed', 3, 'sha256:6a7100b7b4ab7750de8167b06c8f501a6320cf2e3c5a0a08ce352b33eea666a6', 0, NULL);
INSERT INTO producer.identity VALUES (1, 'fe19df23-7a13-402a-bec1-6c26366d27c9', '7723027167380672968-5', 1229868880, 1, 1, NULL, '2026-12-22T00:09:55.477927333Z');
INSERT INTO producer.outbox VALUES (4, 'open1', 'open', 1, '{"event_id":"open1","flow_id":"open","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', NULL, 1, 1797898197392, 1798157404498, 1798157414119, '1798157414119-2c052b03-95ed-44cc-933d-35328fa31dcf', 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (6, 'applied2', 'applied', 2, '{"event_id":"applied2","flow_id":"applied","kind":"confirmed","payload":{"amount":3},"schema":1,"seq":2}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1, 1798157414188, 1798157416949, 1798157426714, '1798157426714-2dbd8767-4960-42f5-8de5-d7b4d9558952', 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (7, 'applied3', 'applied', 3, '{"event_id":"applied3","flow_id":"applied","kind":"released","payload":{"amount":3},"schema":1,"seq":3}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1, 1798157414208, 1798157416949, 1798157426714, '1798157426714-2dbd8767-4960-42f5-8de5-d7b4d9558952', 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (8, 'blocked1', 'blocked', 1, '{"event_id":"blocked1","flow_id":"blocked","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', NULL, 1, 1798157417128, 1798157417227, 1798157427143, '1798157427143-d8dfcced-267f-44d3-b973-43599bf8c35f', 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (9, 'blocked2', 'blocked', 2, '{"event_id":"blocked2","flow_id":"blocked","kind":"confirmed","payload":{"units":3},"schema":2,"seq":2}', NULL, 1, 1798157417151, 1798157417353, 1798157427269, '1798157427269-06fa07d8-c956-4efb-9528-fecc60403d31', 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (10, 'blocked3', 'blocked', 3, '{"event_id":"blocked3","flow_id":"blocked","kind":"released","payload":{"units":3},"schema":2,"seq":3}', NULL, 1, 1798157417196, 1798157417353, 1798157427269, '1798157427269-06fa07d8-c956-4efb-9528-fecc60403d31', 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (5, 'applied1', 'applied', 1, '{"event_id":"applied1","flow_id":"applied","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 1, 1798157414168, 1798157417724, 1798157427678, '1798157427678-1b46c37e-d696-46df-8371-cc3b4dfbcc8b', 2, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (11, 'quarantined1', 'quarantined', 1, '{"event_id":"quarantined1","flow_id":"quarantined","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', NULL, 0, 1798157424743, NULL, 1798157424822, NULL, 1, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (12, 'quarantined2', 'quarantined', 2, '{"event_id":"quarantined2","flow_id":"quarantined","kind":"confirmed","payload":{"amount":3},"schema":1,"seq":2}', NULL, 0, 1798157424895, NULL, 1798157424900, NULL, 0, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (13, 'gap1', 'gap', 1, '{"event_id":"gap1","flow_id":"gap","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', NULL, 0, 1798157424935, NULL, 1798157424937, NULL, 0, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (14, 'gap2', 'gap', 2, '{"event_id":"gap2","flow_id":"gap","kind":"confirmed","payload":{"amount":3},"schema":1,"seq":2}', NULL, 0, 1798157424971, NULL, 1798157424975, NULL, 0, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (15, 'unsent1', 'unsent', 1, '{"event_id":"unsent1","flow_id":"unsent","kind":"reserved","payload":{"amount":3},"schema":1,"seq":1}', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01', 0, 1798157424999, NULL, 1798157425003, NULL, 0, 0, 0, DEFAULT);
INSERT INTO producer.outbox VALUES (16, 'unsent2', 'unsent', 2, '{"event_id":"unsent2","flow_id":"unsent","kind":"confirmed","payload":{"amount":3},"schema":1,"seq":2}', NULL, 0, 1798157425030, NULL, 1798157425037, NULL, 0, 0, 0, DEFAULT);
INSERT INTO producer.quarantine VALUES ('quarantined1', 'quarantined', 1, 'invalid_event', '2026-12-25T00:10:24.822976466Z', '2026-12-25T00:10:24.822976466Z', 1, 1);
INSERT INTO producer.redelivery VALUES (1, 'applied1', 'anna', 'drill', '2026-12-25T00:10:17.652467168Z');
INSERT INTO producer.relay VALUES (1, 1798157424616, NULL);
INSERT INTO producer.stall VALUES ('blocked', 2, 'blocked2', 'unsupported_schema', '2026-12-25T00:10:17.345Z', 0);
INSERT INTO producer.stall VALUES ('gap', 1, NULL, NULL, '2026-12-25T00:10:17.541Z', 0);
SELECT pg_catalog.setval('producer.outbox_position_seq', 16, true);
SELECT pg_catalog.setval('producer.redelivery_position_seq', 1, true);
ALTER TABLE ONLY producer.ahead
    ADD CONSTRAINT ahead_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY producer.archive
    ADD CONSTRAINT archive_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY producer.archive
    ADD CONSTRAINT archive_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY producer.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY producer.consumer_position
    ADD CONSTRAINT consumer_position_pkey PRIMARY KEY (one);
ALTER TABLE ONLY producer.diverged
    ADD CONSTRAINT diverged_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY producer.epoch
    ADD CONSTRAINT epoch_pkey PRIMARY KEY (number);
ALTER TABLE ONLY producer.flow
    ADD CONSTRAINT flow_pkey PRIMARY KEY (flow_id);
ALTER TABLE ONLY producer.identity
    ADD CONSTRAINT identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY producer.outbox
    ADD CONSTRAINT outbox_event_is_once UNIQUE (event_id);
ALTER TABLE ONLY producer.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY producer.outbox
    ADD CONSTRAINT outbox_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY producer.quarantine
    ADD CONSTRAINT quarantine_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY producer.quarantine
    ADD CONSTRAINT quarantine_step_is_once UNIQUE (flow_id, seq);
ALTER TABLE ONLY producer.redelivery
    ADD CONSTRAINT redelivery_pkey PRIMARY KEY ("position");
ALTER TABLE ONLY producer.relay
    ADD CONSTRAINT relay_pkey PRIMARY KEY (one);
ALTER TABLE ONLY producer.stall
    ADD CONSTRAINT stall_pkey PRIMARY KEY (flow_id);
CREATE INDEX outbox_ready ON producer.outbox USING btree (queue, ready_at) WHERE (accepted = 0);
CREATE INDEX outbox_sent ON producer.outbox USING btree (ready_at) WHERE ((accepted = 0) AND (claim = 'sent'::text));
CREATE INDEX outbox_to_send ON producer.outbox USING btree ("position") WHERE (accepted = 0);
CREATE INDEX outbox_to_send_of_flow ON producer.outbox USING btree (flow_id, seq) WHERE (accepted = 0);
CREATE INDEX quarantine_longest ON producer.quarantine USING btree (since, flow_id) WHERE (holds = 1);
CREATE INDEX redelivery_of_event ON producer.redelivery USING btree (event_id, "position");
CREATE INDEX stall_longest_block ON producer.stall USING btree (since) WHERE (event_id IS NOT NULL);
CREATE INDEX stall_longest_gap ON producer.stall USING btree (since) WHERE (event_id IS NULL);
ALTER TABLE ONLY producer.quarantine
    ADD CONSTRAINT quarantine_event_id_fkey FOREIGN KEY (event_id) REFERENCES producer.outbox(event_id);
ALTER TABLE ONLY producer.redelivery
    ADD CONSTRAINT redelivery_event_id_fkey FOREIGN KEY (event_id) REFERENCES producer.outbox(event_id);
