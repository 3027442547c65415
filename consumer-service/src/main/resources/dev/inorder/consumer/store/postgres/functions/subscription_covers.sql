-- Whether these kinds include a kind or a whole prefix. It is the rule of Definition.matches.
CREATE OR REPLACE FUNCTION subscription_covers(kinds text[], kind text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT EXISTS (
    SELECT FROM unnest(kinds) AS listed
    WHERE listed = kind OR (listed LIKE '%*' AND kind NOT LIKE '%@%' AND starts_with(kind, left(listed, -1))))
$$;
