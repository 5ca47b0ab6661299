-- What a questionnaire said when it was downloaded: the base for merging the file that comes back.
CREATE TABLE creation_word_export (
  initiative  uuid NOT NULL REFERENCES initiative ON DELETE CASCADE,
  code        text NOT NULL,
  content     text NOT NULL,
  exported_at timestamptz NOT NULL,
  PRIMARY KEY (initiative, code)
);

-- What was read from a returned file. Only its uploader sees it.
CREATE TABLE creation_word_import (
  id          uuid PRIMARY KEY,
  initiative  uuid NOT NULL,
  export      text NOT NULL,
  phase       text NOT NULL,
  person      uuid NOT NULL REFERENCES person ON DELETE CASCADE,
  file_name   text NOT NULL,
  content     text NOT NULL,
  result      text,
  uploaded_at timestamptz NOT NULL,
  FOREIGN KEY (initiative, export) REFERENCES creation_word_export ON DELETE CASCADE
);
CREATE INDEX creation_word_import_export ON creation_word_import (initiative, export);
CREATE INDEX creation_word_import_person ON creation_word_import (person);
