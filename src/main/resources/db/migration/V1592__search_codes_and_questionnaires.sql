CREATE INDEX organisation_activity_search ON organisation_activity
  USING gin (searchable_text(main_code || ' ' || other_codes) gin_trgm_ops) WITH (fastupdate = off);
CREATE INDEX assessment_questionnaire_search ON assessment_questionnaire
  USING gin (searchable_text(title || ' ' || title_en) gin_trgm_ops) WITH (fastupdate = off);
