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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.inorder_webhook (
    subscription text NOT NULL,
    id text NOT NULL,
    handled_at timestamp with time zone DEFAULT CURRENT_TIMESTAMP NOT NULL
);
INSERT INTO public.inorder_webhook VALUES ('report', 'msg_939ce08d14719172267209276fb251f4442c6b6b', '2025-11-27 10:43:33.431078+00');
INSERT INTO public.inorder_webhook VALUES ('stock', 'msg_3841f17047c0a812af29dbc3e263deb119c391a9', '2025-11-27 10:43:33.450016+00');
INSERT INTO public.inorder_webhook VALUES ('stock', 'msg_72435918a8fb37eae9a8359033ed36de0df798ef', '2025-11-27 10:43:33.471537+00');
ALTER TABLE ONLY public.inorder_webhook
    ADD CONSTRAINT inorder_webhook_pkey PRIMARY KEY (subscription, id);
