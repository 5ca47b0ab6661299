-- The text of each uploaded file, page by page. A row is written before the attempt, so that no file is tried twice.
CREATE TABLE document_text (
  document uuid   PRIMARY KEY REFERENCES document ON DELETE CASCADE,
  state    text   NOT NULL,
  pages    text[] NOT NULL DEFAULT '{}'
);

-- The words of each text that the search can find. A word's positions are the numbers of its passages.
CREATE TABLE search_entry (
  source     text        NOT NULL,
  record     uuid        NOT NULL,
  part       integer     NOT NULL,
  owner      uuid        NOT NULL,
  initiative uuid,
  at         timestamptz NOT NULL,
  version    text        NOT NULL,
  words      tsvector    NOT NULL,
  PRIMARY KEY (source, record, part)
);
CREATE INDEX search_entry_by_owner ON search_entry (owner);
CREATE INDEX search_entry_by_word ON search_entry USING gin (words) WITH (fastupdate = off);

-- Each of those words once, to find them by a part or with a typo.
CREATE TABLE search_word (word text COLLATE "C" PRIMARY KEY);
CREATE INDEX search_word_by_part ON search_word USING gin ((' ' || word) gin_trgm_ops) WITH (fastupdate = off);

-- The last entry of each audit stream whose changes are in the index.
CREATE TABLE search_progress (
  stream text   PRIMARY KEY,
  seq    bigint NOT NULL
);

-- An erasure changes the sources, and the index follows them. A file and its text stay as they were uploaded.
DO $$ BEGIN
  EXECUTE replace(pg_get_functiondef('keeping_texts'::regproc), '''^(act_|', '''^(act_|search_|document_text|');
END $$;
