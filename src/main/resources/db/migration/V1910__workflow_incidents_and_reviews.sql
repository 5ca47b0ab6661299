-- per_member: one of several tasks that the members of a group each do.
-- reassigned_to: the person to whom an administrator gave a task with an incident.
ALTER TABLE inbox_task ADD COLUMN per_member boolean NOT NULL DEFAULT false, ADD COLUMN reassigned_to uuid;
SELECT keep_past('inbox_task');

ALTER TABLE inbox_entry ADD COLUMN per_member boolean NOT NULL DEFAULT false;
SELECT keep_past('inbox_entry');

-- The initiative, project, year or request whose step was waived.
ALTER TABLE inbox_waiver ADD COLUMN business_key text;
SELECT keep_past('inbox_waiver');
