-- The director's comment for the management report. "day" selects the report's period.
CREATE TABLE operation_report_comment (
  id         uuid PRIMARY KEY,
  initiative uuid NOT NULL REFERENCES initiative,
  day        date NOT NULL,
  text       text NOT NULL,
  written_on date NOT NULL,
  person     uuid NOT NULL REFERENCES person,
  UNIQUE (initiative, day)
);
CREATE INDEX operation_report_comment_search ON operation_report_comment
  USING gin (searchable_text(text) gin_trgm_ops) WITH (fastupdate = off);
SELECT keep_past('operation_report_comment');
