-- A statement as it was issued to a funder. It covers the contributions to the initiatives, or only the chosen ones.
-- figures has its amounts and reported has the differences that it listed, both as JSON.
CREATE TABLE finance_statement (
  id           uuid PRIMARY KEY,
  number       integer NOT NULL UNIQUE,
  organisation uuid NOT NULL REFERENCES organisation,
  first_day    date,
  last_day     date NOT NULL,
  initiatives  uuid[] NOT NULL,
  chosen       uuid[] NOT NULL,
  figures      text NOT NULL,
  reported     text NOT NULL,
  pdf_sha256   text NOT NULL,
  xlsx_sha256  text NOT NULL,
  json_sha256  text NOT NULL,
  person       uuid NOT NULL REFERENCES person,
  at           timestamptz NOT NULL
);
CREATE INDEX finance_statement_organisation ON finance_statement (organisation, number);
CREATE INDEX finance_statement_initiatives ON finance_statement USING gin (initiatives);
CREATE TRIGGER finance_statement_points BEFORE INSERT ON finance_statement
  FOR EACH ROW EXECUTE FUNCTION actor_points_to_living();
SELECT keep_past('finance_statement');

CREATE TABLE finance_statement_file (
  id        uuid PRIMARY KEY,
  statement uuid NOT NULL REFERENCES finance_statement,
  format    text NOT NULL CHECK (format IN ('PDF', 'XLSX', 'JSON')),
  content   bytea NOT NULL,
  UNIQUE (statement, format)
);
ALTER TABLE finance_statement_file ALTER content SET STORAGE EXTERNAL;
SELECT keep_past('finance_statement_file');

-- Only a merge of organisations changes an issued statement.
REVOKE UPDATE, DELETE, TRUNCATE ON finance_statement, finance_statement_file FROM "${appRole}";
GRANT UPDATE (organisation) ON finance_statement TO "${appRole}";
