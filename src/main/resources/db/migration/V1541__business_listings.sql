-- Merging organisations can leave a firm with several rows in one initiative. The one changed last applies.
CREATE TABLE business_listing (
  id           uuid PRIMARY KEY,
  initiative   uuid NOT NULL REFERENCES initiative,
  organisation uuid NOT NULL REFERENCES organisation,
  offers       text NOT NULL,
  seeks        text,
  website      text,
  agreement    text NOT NULL,
  agreed_on    date NOT NULL,
  withdrawn    boolean NOT NULL,
  person       uuid NOT NULL REFERENCES person,
  at           timestamptz NOT NULL
);
CREATE INDEX business_listing_initiative ON business_listing (initiative);
CREATE INDEX business_listing_organisation ON business_listing (organisation);
CREATE TRIGGER business_listing_points BEFORE INSERT ON business_listing
  FOR EACH ROW EXECUTE FUNCTION actor_points_to_living();
CREATE INDEX business_listing_search ON business_listing
  USING gin (searchable_text(offers || ' ' || coalesce(seeks, '')) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('business_listing');
