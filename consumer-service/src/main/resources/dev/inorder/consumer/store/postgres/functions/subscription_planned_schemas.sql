-- The schemas of the additional sources, or NULL if they must be looked up for each call. The function is declared immutable
-- so that the catalog is searched once per plan. PostgreSQL discards all plans when any schema is created, altered or dropped.
CREATE OR REPLACE FUNCTION subscription_planned_schemas() RETURNS name[] LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN subscription_other_schemas(true);
END $$;
