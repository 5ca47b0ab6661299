-- Where an imported receipt or expense came from. The layout is the SHA-256 of the file's headings.
CREATE TABLE finance_entry_origin (
  entry    uuid PRIMARY KEY,
  layout   text NOT NULL,
  voucher  text NOT NULL,
  row_hash text NOT NULL
);
SELECT keep_past('finance_entry_origin');

-- A confirmed comparison of an accounting file with the ledger, and the answers for the next file of its layout.
-- It counts until its import is annulled. sources has the file's contributions and projects.
CREATE TABLE finance_comparison (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  number     integer NOT NULL,
  batch      uuid REFERENCES import_batch,
  layout     text NOT NULL,
  answers    text NOT NULL,
  sources    uuid[] NOT NULL,
  last_day   date,
  agreed     boolean NOT NULL,
  at         timestamptz NOT NULL,
  UNIQUE (initiative, number)
);
SELECT keep_past('finance_comparison');
