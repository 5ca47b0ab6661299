-- A return to the stage that has just ended is a marked RECYCLE.
ALTER TABLE project_decision ADD COLUMN rework boolean NOT NULL DEFAULT false;
SELECT keep_past('project_decision');
UPDATE hito_was.project_decision SET rework = false;

-- A small project is not asked how it reaches the firms.
ALTER TABLE project ALTER COLUMN intervention DROP NOT NULL;
