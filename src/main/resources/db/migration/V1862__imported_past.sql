-- An imported workbook that the council confirms. summary lists the earlier decisions that it brought, and is empty if it brought none.
CREATE TABLE creation_arrival_import (
  batch              uuid PRIMARY KEY REFERENCES import_batch,
  initiative         uuid NOT NULL REFERENCES initiative,
  position           bigint GENERATED ALWAYS AS IDENTITY,
  summary            text NOT NULL,
  confirmation       text NOT NULL CHECK (confirmation IN ('OPEN', 'ASKED', 'CONFIRMED', 'REFUSED')),
  item               uuid,
  annulment_item     uuid,
  annulment_grounds  text,
  annulment_asked_by uuid REFERENCES person
);
CREATE INDEX creation_arrival_import_initiative ON creation_arrival_import (initiative);
SELECT keep_past('creation_arrival_import');

-- The last gate that an imported project passed before it came to Hito.
ALTER TABLE project
  ADD COLUMN earlier_gate text, ADD COLUMN earlier_decided_on date, ADD COLUMN earlier_decided_by text, ADD COLUMN earlier_minutes text;
SELECT keep_past('project');

-- Who approved an imported plan.
ALTER TABLE operation_year ADD COLUMN approved_by text;
SELECT keep_past('operation_year');
