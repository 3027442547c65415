-- The argument max_events as an integer.
CREATE OR REPLACE FUNCTION subscription_batch_size(given double precision) RETURNS integer LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF given NOT BETWEEN 1 AND 1000 THEN
    RAISE 'max_events is %, but must be from 1 to 1000', given USING ERRCODE = 'invalid_parameter_value';
  ELSIF given <> trunc(given) THEN
    RAISE 'max_events is %, but must be an integer', given USING ERRCODE = 'invalid_parameter_value';
  END IF;
  RETURN coalesce(given, 100);
END $$;
