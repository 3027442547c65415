-- The role that the session acts as. current_user would be the owner of the function that asks.
CREATE OR REPLACE FUNCTION subscription_caller() RETURNS oid LANGUAGE sql STABLE AS $$
  SELECT to_regrole(quote_ident(coalesce(nullif(current_setting('role'), 'none'), session_user::text)))::oid
$$;
