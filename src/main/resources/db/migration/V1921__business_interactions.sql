-- Visits and calls to firms.
CREATE TABLE business_interaction (
  id           uuid PRIMARY KEY,
  initiative   uuid NOT NULL REFERENCES initiative,
  organisation uuid NOT NULL REFERENCES organisation,
  kind         text NOT NULL,
  day          date NOT NULL,
  subject      text NOT NULL,
  notes        text NOT NULL,
  person       uuid NOT NULL REFERENCES person
);
CREATE INDEX business_interaction_initiative ON business_interaction (initiative, day, id);
CREATE INDEX business_interaction_organisation ON business_interaction (organisation);
CREATE TRIGGER business_interaction_points BEFORE INSERT ON business_interaction
  FOR EACH ROW EXECUTE FUNCTION actor_points_to_living();
CREATE INDEX business_interaction_search ON business_interaction
  USING gin (searchable_text(subject || ' ' || notes) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('business_interaction');
