-- The chamber's own groups, which models name by key.
CREATE TABLE inbox_group (
  id      uuid PRIMARY KEY,
  key     text NOT NULL,
  name    text NOT NULL,
  members uuid[] NOT NULL,
  deleted boolean NOT NULL DEFAULT false
);
CREATE UNIQUE INDEX inbox_group_key ON inbox_group (key) WHERE NOT deleted;
SELECT keep_past('inbox_group');

-- routing: CUSTOM or FALLBACK if the chamber's model chooses who does the task, otherwise null.
-- working_days: the task's own term, or null if it follows the due date of its process.
-- part_of: the phase of a step between two phases, otherwise null.
ALTER TABLE inbox_task ADD COLUMN routing text, ADD COLUMN working_days integer, ADD COLUMN part_of text;
CREATE INDEX inbox_task_routed ON inbox_task (initiative) WHERE state = 'OPEN' AND routing IS NOT NULL;
SELECT keep_past('inbox_task');

ALTER TABLE inbox_entry ADD COLUMN part_of text;
SELECT keep_past('inbox_entry');
