-- A deal has either an encounter, or an initiative and a channel. Existing rows and their history need no change.
ALTER TABLE encounter_deal
  ALTER COLUMN encounter DROP NOT NULL,
  ADD COLUMN initiative uuid REFERENCES initiative,
  ADD COLUMN channel text,
  ADD CHECK (num_nonnulls(encounter, initiative) = 1 AND num_nonnulls(encounter, channel) = 1);
CREATE INDEX encounter_deal_initiative ON encounter_deal (initiative);
CREATE INDEX encounter_deal_search ON encounter_deal
  USING gin (searchable_text(what || ' ' || buyer_name) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('encounter_deal');
