-- A small project takes the short path, which has only the gates G2 and G4.
ALTER TABLE project ADD COLUMN path text NOT NULL DEFAULT 'FULL' CHECK (path IN ('FULL', 'SHORT'));
SELECT keep_past('project');
UPDATE hito_was.project SET path = 'FULL';
