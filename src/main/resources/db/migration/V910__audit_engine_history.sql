-- The member "engine" of a leaf holds what its transaction wrote to the engine's history. Such entries are found by the ids of the root
-- process instances. The leaf is read as text, so that a damaged one cannot make a statement fail.
CREATE FUNCTION audit_engine_roots(leaf text) RETURNS text[] LANGUAGE sql IMMUTABLE PARALLEL SAFE COST 1000 AS $$
  SELECT ARRAY(SELECT split_part(part, '"', 1) FROM unnest((string_to_array(leaf, '"root":"'))[2:]) part)
$$;

-- No pending list, which the writer that fills it would have to wait for.
CREATE INDEX audit_entry_engine_roots ON audit_entry USING gin (audit_engine_roots(leaf)) WITH (fastupdate = off)
  WHERE strpos(leaf, '"engine":[') > 0;
