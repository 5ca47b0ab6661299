-- A team's draft of a step that has no task. Its data hold only the answers that somebody changed; null means "emptied".
CREATE TABLE inbox_step_draft (
  initiative         uuid NOT NULL REFERENCES initiative,
  part_of            text NOT NULL,
  form               text NOT NULL,
  process_definition text NOT NULL,
  data               text NOT NULL,
  merge_state        text,
  saved_by           uuid NOT NULL REFERENCES person,
  saved_at           timestamptz NOT NULL,
  PRIMARY KEY (initiative, part_of, form)
);

-- The form of the step for which a to-do makes its assignee responsible.
ALTER TABLE inbox_todo ADD COLUMN step text;
CREATE UNIQUE INDEX inbox_todo_step ON inbox_todo (initiative, step) WHERE step IS NOT NULL;
SELECT keep_past('inbox_todo');

-- The open tasks of the creation phases, which lead a person's task list.
CREATE INDEX inbox_task_of_phase ON inbox_task (due_order, id)
  WHERE state = 'OPEN' AND business_key = initiative::text;
