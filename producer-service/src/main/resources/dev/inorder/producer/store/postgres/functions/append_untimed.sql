-- It generates the column flow_type.untimed_digest, which release 0.5 reads. The two can be dropped together.
CREATE OR REPLACE FUNCTION append_untimed(definition text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT NULL::text';
