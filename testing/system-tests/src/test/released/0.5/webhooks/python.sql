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
INSERT INTO public.inorder_webhook VALUES ('mirror', 'msg_0ec56c3ddae87cbc8691ce35f9ab032ad4c25812', '2027-01-09 15:38:50.291474+00');
INSERT INTO public.inorder_webhook VALUES ('mirror', 'msg_9538499e58c897c37666a96bef7286f18c91462f', '2027-01-09 15:38:50.291474+00');
INSERT INTO public.inorder_webhook VALUES ('stock', 'msg_acc056f38ead694b8be02684424237e035bdc1af', '2027-01-09 15:38:50.390976+00');
INSERT INTO public.inorder_webhook VALUES ('stock', 'msg_a9681c928a7f01d727b1ea23474aa01fb193120f', '2027-01-09 15:38:50.47508+00');
ALTER TABLE ONLY public.inorder_webhook
    ADD CONSTRAINT inorder_webhook_pkey PRIMARY KEY (subscription, id);
