CREATE INDEX actor_contact_value_search ON actor_contact_value
  USING gin (searchable_text((data::jsonb ->> 'name') || ' ' || coalesce(data::jsonb ->> 'mail', '')) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX person_name_search ON person
  USING gin (searchable_text(display_name) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX document_search ON document
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);

-- The planner has no statistics on a new expression index until its table is analysed.
ANALYZE actor_contact_value, person, document;
