-- A list of one kind begins at its first row, however many of other kinds stand before it.
CREATE INDEX organisation_kind ON organisation (kind, name_key, id) WHERE merged_into IS NULL;
CREATE INDEX organisation_size ON organisation (size, name_key, id) WHERE merged_into IS NULL;
CREATE INDEX audit_word_event ON audit_word (event, at DESC, stream, seq DESC);

-- Each page that an auditor opens is an entry, and a search that leaves those out need not go past them.
CREATE INDEX audit_word_newest_done ON audit_word (at DESC, stream, seq DESC) WHERE event <> 'audit.read';

-- A word that few papers have is found without reading them all.
CREATE INDEX council_item_text_words ON council_item USING gin (search_text gin_trgm_ops);
