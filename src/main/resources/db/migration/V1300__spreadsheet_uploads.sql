-- Uploaded spreadsheets, until they are confirmed or expire. The answers and the summary are JSON.
CREATE TABLE spreadsheet_upload (
  id       uuid PRIMARY KEY,
  person   uuid NOT NULL REFERENCES person,
  importer text NOT NULL,
  scope    uuid,
  answers  text NOT NULL DEFAULT '{"values":{}}',
  summary  text,
  at       timestamptz NOT NULL
);
CREATE INDEX spreadsheet_upload_person ON spreadsheet_upload (person);

CREATE TABLE spreadsheet_upload_file (
  upload   uuid NOT NULL REFERENCES spreadsheet_upload ON DELETE CASCADE,
  position integer NOT NULL,
  name     text NOT NULL,
  content  bytea NOT NULL,
  PRIMARY KEY (upload, position)
);

-- How a user assigned the columns of a file, by the SHA-256 of its headings.
CREATE TABLE spreadsheet_layout (
  person   uuid NOT NULL REFERENCES person,
  importer text NOT NULL,
  headings text NOT NULL,
  answers  text NOT NULL,
  PRIMARY KEY (person, importer, headings)
);
