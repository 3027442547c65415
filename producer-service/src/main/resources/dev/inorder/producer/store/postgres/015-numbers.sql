-- The argument schema becomes double precision, the one type to which PostgreSQL converts every number implicitly.
-- An overload would break each GRANT that names a function without its argument types.
DO $$
DECLARE
  old record;
  kept regprocedure;
  fresh regprocedure;
  ddl text;
BEGIN
  FOR old IN
    SELECT oid, proname, proowner, pronargs, coalesce(proacl, acldefault('f', proowner)) AS acl,
      pg_get_function_arguments(oid) AS arguments, pg_get_function_result(oid) AS result
    FROM pg_proc WHERE oid = ANY (ARRAY['append(text, text, anycompatible, text, bigint, integer, text)']::regprocedure[])
  LOOP
    kept := old.oid;
    EXECUTE format('ALTER FUNCTION %s RENAME TO %I', kept, old.proname || '_with_integers');
    -- Its body is in functions/.
    EXECUTE format('CREATE FUNCTION %I(%s) RETURNS %s LANGUAGE plpgsql AS ''BEGIN END''', old.proname,
      replace(old.arguments, 'schema integer', 'schema double precision'), old.result);
    SELECT oid INTO fresh FROM pg_proc WHERE pronamespace = to_regnamespace(quote_ident(current_schema()))
    AND proname = old.proname AND 'float8'::regtype = ANY (proargtypes);
    EXECUTE format('ALTER FUNCTION %s OWNER TO %s', fresh, old.proowner::regrole);

    -- The same grants as before, whatever the default privileges are.
    FOR ddl IN
      SELECT format(command, fresh, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END) FROM (
        SELECT 1 AS step, 'REVOKE ALL ON FUNCTION %s FROM %s' AS command, grantee
        FROM pg_proc, aclexplode(coalesce(proacl, acldefault('f', proowner))) WHERE oid = fresh
        UNION ALL
        SELECT 2, 'GRANT EXECUTE ON FUNCTION %s TO %s' || CASE WHEN is_grantable THEN ' WITH GRANT OPTION' ELSE '' END, grantee
        FROM aclexplode(old.acl)
      ) AS commands ORDER BY step
    LOOP
      EXECUTE ddl;
    END LOOP;

    BEGIN
      EXECUTE format('DROP FUNCTION %s', kept);
    EXCEPTION WHEN dependent_objects_still_exist THEN
      -- A user's view or BEGIN ATOMIC function is bound to it, so it stays and passes each call on.
      EXECUTE format('CREATE OR REPLACE FUNCTION %I(%s) RETURNS %s LANGUAGE sql AS %L',
        old.proname || '_with_integers', old.arguments, old.result,
        format('SELECT * FROM %I.%I(%s)', current_schema(), old.proname,
          (SELECT string_agg('$' || n, ', ' ORDER BY n) FROM generate_series(1, old.pronargs) AS n)));
    END;
  END LOOP;
END $$;

-- Its body is in functions/. It belongs to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION append_schema(given double precision) RETURNS integer LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION append_schema OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
