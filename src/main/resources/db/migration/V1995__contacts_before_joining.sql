-- The initiative that recorded a contact of an organisation outside it, and the name that the consent text gave its team.
ALTER TABLE actor_contact
  ADD COLUMN recorded_for uuid REFERENCES initiative,
  ADD COLUMN team_name text,
  ADD CHECK ((recorded_for IS NULL) = (team_name IS NULL));
CREATE INDEX actor_contact_recorded_for ON actor_contact (recorded_for);

CREATE INDEX actor_contact_value_phone_search ON actor_contact_value
  USING gin (searchable_text(regexp_replace(data::jsonb ->> 'phone', '[^0-9]', '', 'g')) gin_trgm_ops) WITH (fastupdate = off);
ANALYZE actor_contact_value;
