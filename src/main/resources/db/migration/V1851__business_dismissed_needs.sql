-- Rows of a phase form whose need was annulled or corrected. They are not taken over again while the form has them.
-- The organisation has no foreign key, so that such a row never prevents its annulment.
CREATE TABLE business_need_dismissal (
  id           uuid PRIMARY KEY,
  initiative   uuid NOT NULL REFERENCES initiative,
  form         text NOT NULL,
  organisation uuid,
  what         text NOT NULL,
  area         text
);
CREATE INDEX business_need_dismissal_form ON business_need_dismissal (initiative, form);
SELECT keep_past('business_need_dismissal');
