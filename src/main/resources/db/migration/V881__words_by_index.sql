-- Names of projects and conditions are kept as they were written, and found in small letters without accents.
CREATE INDEX project_words ON project
  USING gin (lower(regexp_replace(normalize(name, NFD), '[\u0300-\u036F]', '', 'g')) gin_trgm_ops);
CREATE INDEX council_condition_words ON council_condition
  USING gin (lower(regexp_replace(normalize(text, NFD), '[\u0300-\u036F]', '', 'g')) gin_trgm_ops);
