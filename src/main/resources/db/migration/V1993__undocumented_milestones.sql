-- An initiative that arrives operating may have no record of its first three milestones. They then carry the date of the fourth.
ALTER TABLE initiative_milestone ADD COLUMN undocumented boolean NOT NULL DEFAULT false;
SELECT keep_past('initiative_milestone');

ALTER TABLE creation_arrival_milestone ADD COLUMN undocumented boolean NOT NULL DEFAULT false;
SELECT keep_past('creation_arrival_milestone');
