-- The keys of the gaps that a justification task asked about, in the order of its rows. The answers hold only their texts.
CREATE TABLE creation_justification (
  task       text PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  round      integer NOT NULL,
  gaps       text[] NOT NULL
);
CREATE INDEX creation_justification_initiative ON creation_justification (initiative);
SELECT keep_past('creation_justification');
