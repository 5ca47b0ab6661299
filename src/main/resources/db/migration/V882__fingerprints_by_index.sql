-- An entry is found by the first ten characters of its fingerprint, or of one that stands in its leaf: of its values and of its files.
CREATE FUNCTION audit_fingerprints(hash bytea, leaf text) RETURNS text[] LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT encode(substring(hash FOR 5), 'hex')
    || ARRAY(SELECT left(said, 10) FROM unnest(string_to_array(leaf, '":"')) said WHERE said ~ '^[0-9a-f]{10}')
$$;

-- without a list of what is pending, which whoever writes the entry that fills it would have to wait for
CREATE INDEX audit_entry_fingerprints ON audit_entry USING gin (audit_fingerprints(hash, leaf)) WITH (fastupdate = off);

-- Requests of one moment follow their ids, so a page of them is read without the others.
DROP INDEX council_opinion_request_body;
CREATE INDEX council_opinion_request_body ON council_opinion_request (body, asked_at DESC, id DESC);

-- The newest votes of an earlier day: the index alone tells which of their earlier rows held then.
CREATE INDEX council_round_was_newest ON hito_was.council_round (opened_at DESC, id DESC, row_since, row_until);
