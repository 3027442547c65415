-- When to retry after so many attempts: the same backoff as for webhooks.
CREATE OR REPLACE FUNCTION subscription_retry_at(attempts integer) RETURNS bigint LANGUAGE sql
AS 'SELECT subscription_now() + CAST(least(1000 * 2 ^ least(attempts - 1, 8), 180000) * (1 - random() / 4) AS bigint)';
