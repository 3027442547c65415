-- Refuses a caller that has none of a subscription's roles. A role that no longer exists admits nobody. pg_has_role is
-- true for every superuser, who takes another team's events by mistake as easily as anyone, so a superuser counts only
-- with the roles that it was granted.
CREATE OR REPLACE FUNCTION subscription_require_role(wanted text, definition text) RETURNS void LANGUAGE plpgsql STABLE AS $$
DECLARE
  roles constant pg_catalog.json := definition::json -> 'roles';
BEGIN
  IF roles IS NULL THEN
    RETURN;
  END IF;
  PERFORM FROM pg_roles AS caller, json_array_elements_text(roles) AS listed, to_regrole(quote_ident(listed)) AS admitted
  WHERE caller.oid = subscription_caller() AND (caller.oid = admitted OR CASE
    WHEN rolsuper THEN EXISTS (SELECT FROM pg_auth_members WHERE member = caller.oid AND pg_has_role(roleid, admitted, 'USAGE'))
    ELSE pg_has_role(caller.oid, admitted, 'USAGE') END);
  IF NOT FOUND THEN
    RAISE 'permission denied for subscription %: its roles are %, and you are %',
      quote_literal(wanted), roles, subscription_caller()::regrole
    USING ERRCODE = 'insufficient_privilege', HINT = 'Use SET ROLE, or add your role to "roles" in the subscription.';
  END IF;
END $$;
