-- Added in 0.6. Oldest release that can run on it: 0.5.

-- Release 0.5 holds back typed events and erasures unless these are set. Later releases neither read nor set them.
UPDATE consumer_position SET typed_events = 1, deletion = 1;

-- Libraries now get a definition as it is stored, so the generated column untimed_digest becomes NULL. Release 0.5 still reads
-- the column, and then takes digest instead. A call of append that began before this migration may still use the function.
CREATE OR REPLACE FUNCTION append_untimed(definition text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT NULL::text';
UPDATE flow_type SET definition = definition WHERE untimed_digest IS NOT NULL;
