-- The letters that an initiative receives and sends.
CREATE TABLE operation_letter (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  direction  text NOT NULL CHECK (direction IN ('INCOMING', 'OUTGOING')),
  number     text NOT NULL,
  day        date NOT NULL,
  party      text NOT NULL,
  subject    text NOT NULL,
  files      text[] NOT NULL,
  annulled   boolean NOT NULL,
  person     uuid NOT NULL REFERENCES person
);
CREATE INDEX operation_letter_initiative ON operation_letter (initiative, day);
CREATE INDEX operation_letter_search ON operation_letter
  USING gin (searchable_text(number || ' ' || party || ' ' || subject) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('operation_letter');
