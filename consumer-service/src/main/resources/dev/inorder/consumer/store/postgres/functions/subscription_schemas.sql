-- The schema of each source that has these functions. Another role could create a schema with such a name, so the
-- owner must match too.
CREATE OR REPLACE FUNCTION subscription_schemas() RETURNS SETOF name LANGUAGE sql STABLE AS $$
  SELECT nspname FROM pg_proc JOIN pg_namespace ON pg_namespace.oid = pronamespace
  WHERE proname = 'subscription_take' AND proowner = to_regrole(quote_ident(current_user))
  AND EXISTS (SELECT FROM pg_class WHERE relname = 'subscription_bound' AND relnamespace = pronamespace)
  AND starts_with(nspname, current_schema())
  AND (substr(nspname, length(current_schema()) + 1) ~ '^(_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12})?$'
    OR substr(nspname, length(current_schema()) + 1) IN (SELECT '_' || replace(name, '-', '_') FROM named_source))
$$;
