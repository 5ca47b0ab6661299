-- A text as the search compares it: in lower case, without accents, and with a space before its first word.
-- PL/pgSQL is never inlined, so the planner sees the cost and prefers an index to calling the function for every row.
CREATE FUNCTION searchable_text(text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE COST 500 AS $$
BEGIN
  RETURN ' ' || lower(regexp_replace(normalize($1, NFD), '[\u0300-\u036F]', '', 'g'));
END
$$;

-- Without fastupdate, an index has no pending list that every search would have to read.
CREATE INDEX actor_commitment_search ON actor_commitment
  USING gin (searchable_text(description) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX business_need_search ON business_need
  USING gin (searchable_text(what) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX business_network_search ON business_network
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX cluster_service_search ON cluster_service
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX contribution_search ON contribution
  USING gin (searchable_text(purpose) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX contribution_movement_search ON contribution_movement
  USING gin (searchable_text(concept || ' ' || payee) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX council_body_search ON council_body
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX council_condition_search ON council_condition
  USING gin (searchable_text(text) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX council_opinion_request_search ON council_opinion_request
  USING gin (searchable_text(title) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX council_session_search ON council_session
  USING gin (searchable_text(place) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX encounter_search ON encounter
  USING gin (searchable_text(name || ' ' || place) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX finding_search ON finding
  USING gin (searchable_text(title) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX operation_action_search ON operation_action
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX operation_backing_search ON operation_backing
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX operation_communication_search ON operation_communication
  USING gin (searchable_text(told) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX operation_representation_search ON operation_representation
  USING gin (searchable_text(topic || ' ' || forum) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX organisation_search ON organisation
  USING gin (searchable_text(name || ' ' || coalesce(tax_id, '')) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX person_search ON person
  USING gin (searchable_text(display_name || ' ' || username) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX project_search ON project
  USING gin (searchable_text(name || ' ' || reference) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX project_group_search ON project_group
  USING gin (searchable_text(theme) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX project_spending_search ON project_spending
  USING gin (searchable_text(concept || ' ' || payee) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX results_indicator_search ON results_indicator
  USING gin (searchable_text(name) gin_trgm_ops) WITH (fastupdate = off);

CREATE INDEX council_session_latest ON council_session (planned);
CREATE INDEX council_minutes_latest ON council_minutes (about);
CREATE INDEX council_session_seat_by_holder ON council_session_seat (holder);
CREATE INDEX council_session_seat_by_substitute ON council_session_seat (substitute);
