-- A record that was entered by mistake is annulled by a row here. Its own row stays as it was.
CREATE TABLE annulment (
  type        text NOT NULL,
  record      uuid NOT NULL,
  initiative  uuid REFERENCES initiative,
  grounds     text NOT NULL,
  replaced_by uuid,
  person      uuid NOT NULL REFERENCES person,
  at          timestamptz NOT NULL,
  PRIMARY KEY (record, type)
);
CREATE INDEX annulment_initiative ON annulment (initiative);
CREATE INDEX annulment_replaced_by ON annulment (replaced_by) WHERE replaced_by IS NOT NULL;
SELECT keep_past('annulment');
