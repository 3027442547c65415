-- The schemas of the additional sources. With must_last it is NULL unless a further source would need a new schema: an old
-- snapshot may lack one, and a schema that has a fitting name may get its tables later. It is volatile, to take a new snapshot.
CREATE OR REPLACE FUNCTION subscription_other_schemas(must_last boolean) RETURNS name[] LANGUAGE plpgsql AS $$
BEGIN
  RETURN (
    SELECT coalesce(array_agg(place), '{}') FROM subscription_schemas() AS place WHERE place <> current_schema()
    HAVING NOT must_last OR current_setting('transaction_isolation') = 'read committed'
      AND count(*) = (SELECT count(*) FROM pg_namespace WHERE starts_with(nspname, current_schema() || '_')));
END $$;
