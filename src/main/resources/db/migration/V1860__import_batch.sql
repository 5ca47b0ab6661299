-- A confirmed import. It is annulled by a row in the table annulment.
CREATE TABLE import_batch (
  id         uuid PRIMARY KEY,
  kind       text NOT NULL,
  initiative uuid REFERENCES initiative,
  file_name  text NOT NULL,
  person     uuid NOT NULL REFERENCES person,
  at         timestamptz NOT NULL
);
CREATE INDEX import_batch_kind ON import_batch (kind, initiative, at);
SELECT keep_past('import_batch');

-- A record that an import created, or whose values it replaced. kept says why it stayed when the import was annulled.
CREATE TABLE import_item (
  batch    uuid NOT NULL REFERENCES import_batch,
  position bigint GENERATED ALWAYS AS IDENTITY,
  type     text NOT NULL,
  record   uuid NOT NULL,
  replaced text,
  kept     text CHECK (kept IN ('CHANGED', 'USED', 'REFUSED')),
  PRIMARY KEY (batch, position)
);
