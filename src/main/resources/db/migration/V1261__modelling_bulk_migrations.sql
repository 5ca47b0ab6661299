-- The work queue of bulk migrations. A new rehearsal replaces the previous run of its release; the audit log is the record.
CREATE TABLE modelling_bulk_run (
  id       uuid PRIMARY KEY,
  source   uuid NOT NULL UNIQUE REFERENCES modelling_release,
  target   uuid NOT NULL REFERENCES modelling_release,
  person   uuid NOT NULL REFERENCES person,
  language text NOT NULL,
  skipped  text NOT NULL DEFAULT 'CATCH_UP',
  grounds  text NOT NULL DEFAULT ''
);

CREATE TABLE modelling_bulk_item (
  run        uuid NOT NULL REFERENCES modelling_bulk_run ON DELETE CASCADE,
  initiative uuid NOT NULL REFERENCES initiative ON DELETE CASCADE,
  state      text NOT NULL DEFAULT 'PENDING',
  changes    text NOT NULL DEFAULT '[]',
  failures   integer NOT NULL DEFAULT 0,
  PRIMARY KEY (run, initiative)
);
CREATE INDEX modelling_bulk_item_waiting ON modelling_bulk_item (failures, initiative) WHERE state IN ('PENDING', 'QUEUED');
