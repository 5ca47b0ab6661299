-- name_key: the message key of a name that is more specific than the model's label, otherwise null.
ALTER TABLE inbox_task ADD COLUMN name_key text;
SELECT keep_past('inbox_task');

-- A project stays at its gate while the decision is open. Completed tasks keep the model's label.
UPDATE inbox_task t SET name_key = 'project.gate.' || p.gate
FROM project p WHERE p.id = t.project AND t.state = 'OPEN' AND t.element = 'UserTask_DecideGate';
