-- What the records said when a gate was decided. Earlier decisions have none of these.
ALTER TABLE project_decision
  ADD COLUMN facts text,
  -- null if there is none
  ADD COLUMN warnings text[],
  -- the number of the assessment that the decider had
  ADD COLUMN assessment integer;
CREATE INDEX project_decision_by_time ON project_decision (at);
SELECT keep_past('project_decision');
