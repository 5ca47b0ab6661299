-- enrolment: the initiative in which the list's firms are enrolled, and the values that the file lacks.
-- batch: the latest confirmed import that came from this file.
ALTER TABLE actor_import ADD COLUMN enrolment jsonb, ADD COLUMN batch uuid;

-- Each valid row with the organisation that it names, which a new row registers only when the import is confirmed.
CREATE TABLE actor_import_organisation (
  import       uuid NOT NULL REFERENCES actor_import ON DELETE CASCADE,
  line         integer NOT NULL,
  organisation uuid NOT NULL,
  codes        jsonb,
  PRIMARY KEY (import, line)
);

-- The people that a file names. They have not consented yet, so they are deleted with the file at the latest.
CREATE TABLE actor_import_contact (
  import       uuid NOT NULL REFERENCES actor_import ON DELETE CASCADE,
  line         integer NOT NULL,
  upload       uuid NOT NULL REFERENCES spreadsheet_upload ON DELETE CASCADE,
  organisation uuid NOT NULL,
  person       jsonb NOT NULL,
  PRIMARY KEY (import, line)
);
CREATE INDEX actor_import_contact_upload ON actor_import_contact (upload);
