CREATE OR REPLACE FUNCTION subscription_now() RETURNS bigint LANGUAGE sql
AS 'SELECT CAST(date_part(''epoch'', clock_timestamp()) * 1000 AS bigint)';
