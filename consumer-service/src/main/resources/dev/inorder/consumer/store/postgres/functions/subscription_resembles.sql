-- Whether one kind looks like a misspelling of another. Case, separators, doubled letters and endings do not count, and one
-- letter may be missing, added, wrong or swapped with its neighbour. Kinds with other digits, or very short names, differ.
CREATE OR REPLACE FUNCTION subscription_resembles(kind text, other text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  WITH stem AS (
    SELECT array_agg(regexp_replace(regexp_replace(translate(lower(each), '_-', ''), E'([a-z])\\1+', E'\\1', 'g'),
      '(?<=[a-z]{2})(ed|ing|[des])(?=[.]|$)', '', 'g') ORDER BY place) AS pair
    FROM unnest(ARRAY[kind, other]) WITH ORDINALITY AS given (each, place)
  )
  SELECT regexp_replace(kind, '[^0-9]', '', 'g') = regexp_replace(other, '[^0-9]', '', 'g') AND (a = b
    OR kind ~ '[^.]{3}$' AND abs(length(a) - length(b)) <= 1 AND EXISTS (
      SELECT FROM generate_series(1, length(a) + 1) AS i WHERE left(a, i - 1) = left(b, i - 1) AND (
        substr(a, i + 1) IN (substr(b, i), substr(b, i + 1)) OR substr(a, i) = substr(b, i + 1)
        OR reverse(substr(a, i, 2)) || substr(a, i + 2) = substr(b, i))))
  FROM stem, LATERAL (SELECT pair[1] AS a, pair[2] AS b) AS stems
$$;
