CREATE TABLE business_referral (
  id          uuid PRIMARY KEY,
  initiative  uuid NOT NULL REFERENCES initiative,
  need        uuid NOT NULL REFERENCES business_need,
  institution text NOT NULL,
  referred_on date NOT NULL,
  notes       text,
  outcome     text NOT NULL,
  decided_on  date,
  amount      numeric CHECK (amount > 0),
  person      uuid NOT NULL REFERENCES person
);
CREATE INDEX business_referral_initiative ON business_referral (initiative);
CREATE INDEX business_referral_need ON business_referral (need);
CREATE INDEX business_referral_search ON business_referral
  USING gin (searchable_text(institution || ' ' || coalesce(notes, '')) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('business_referral');
